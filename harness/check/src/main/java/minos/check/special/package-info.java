/**
 * Fast algorithms, each for one kind of object, that require calls to meet their conditions: what
 * they share is here, and each kind has a package below. Internal to the checkers; {@code
 * linear.SpecializedAlgorithms} chooses among them. Read {@link
 * minos.check.special.SpecializedAlgorithm} first.
 */
@NullMarked
package minos.check.special;

import org.jspecify.annotations.NullMarked;
