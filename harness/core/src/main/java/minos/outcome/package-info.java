/** What a run ends in: findings and doubts, as values. Begin with {@link minos.outcome.Outcome}. */
@NullMarked
package minos.outcome;

import org.jspecify.annotations.NullMarked;
