/**
 * The check of a store with revisions and watches. Read {@link
 * minos.check.aggregate.revision.WatchCheck} first.
 */
@NullMarked
package minos.check.aggregate.revision;

import org.jspecify.annotations.NullMarked;
