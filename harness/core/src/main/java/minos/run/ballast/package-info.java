/**
 * Ballast: many keys with values of all sizes, in addition to the workload's keys, which drive a
 * store to take snapshots and to compact. Start with {@link minos.run.ballast.BallastLoad}.
 */
@NullMarked
package minos.run.ballast;

import org.jspecify.annotations.NullMarked;
