/**
 * The results of a run: findings and doubts, as values. Begin with {@link minos.outcome.Outcome}.
 */
@NullMarked
package minos.outcome;

import org.jspecify.annotations.NullMarked;
