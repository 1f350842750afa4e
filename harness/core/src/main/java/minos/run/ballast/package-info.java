/**
 * Ballast: background writes to many extra keys, with values of all sizes. It drives a store to
 * snapshot and compact. Start with {@link minos.run.ballast.BallastLoad}.
 */
@NullMarked
package minos.run.ballast;

import org.jspecify.annotations.NullMarked;
