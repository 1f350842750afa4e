/**
 * The operations on one object, and the steps of its model, as arrays of numbers. Internal to the
 * checkers. Read {@link minos.check.calls.Calls} and {@link minos.check.calls.StateTransitions}
 * first.
 */
@NullMarked
package minos.check.calls;

import org.jspecify.annotations.NullMarked;
