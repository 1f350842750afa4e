/**
 * Checks sets, and lists that only grow. Read {@link
 * minos.check.special.collection.GrowingCollectionAlgorithm} first.
 */
@NullMarked
package minos.check.special.collection;

import org.jspecify.annotations.NullMarked;
