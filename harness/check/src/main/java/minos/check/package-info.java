/**
 * Checks whether a history conforms to a model. Checkers are pure functions from a history to a
 * verdict, within a budget. Imports {@code model}, {@code history} and {@code local}. Read {@link
 * minos.check.Checker} and {@link minos.check.Verdict} first, then the main checker: {@link
 * minos.check.linear.Linearizability}.
 *
 * <p>The subpackages build on each other in this order: {@code proof}, {@code calls}, {@code
 * search}, {@code refute}, {@code special}, {@code linear}, {@code online} (checks while operations
 * still arrive), {@code weaker}.
 */
@NullMarked
package minos.check;

import org.jspecify.annotations.NullMarked;
