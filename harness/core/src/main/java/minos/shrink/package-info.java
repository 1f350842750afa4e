/**
 * Shrinks failing runs: reduces a recorded schedule of operations and faults as long as it still
 * fails. Imports {@code hunt}, {@code run} and what stands below them. Read {@link
 * minos.shrink.RunSchedule} first; then {@link minos.shrink.Shrinker}. Simulated runs fail again
 * exactly; the user's programs may not, which {@link minos.shrink.RealTrials} allows for.
 */
@NullMarked
package minos.shrink;

import org.jspecify.annotations.NullMarked;
