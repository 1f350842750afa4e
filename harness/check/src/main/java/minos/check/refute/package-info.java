/**
 * Explains why no order exists: reduces the history to a few calls that contradict each other, and
 * names the rule that they break. Internal to the checkers. Read {@link
 * minos.check.refute.RefutationFinder} first.
 */
@NullMarked
package minos.check.refute;

import org.jspecify.annotations.NullMarked;
