/**
 * Ballast: many keys with values of all sizes beside those of the workload, which take a store into
 * its snapshots and compactions. Start with {@link minos.run.ballast.BallastLoad}.
 */
@NullMarked
package minos.run.ballast;

import org.jspecify.annotations.NullMarked;
