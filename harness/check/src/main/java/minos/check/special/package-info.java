/**
 * Fast algorithms with preconditions on the calls. Each kind of object has a subpackage; this
 * package has the shared code. Internal to the checkers; {@code linear.SpecializedAlgorithms}
 * chooses among them. Read {@link minos.check.special.SpecializedAlgorithm} first.
 */
@NullMarked
package minos.check.special;

import org.jspecify.annotations.NullMarked;
