/**
 * Shrinks failing runs: reduces a recorded schedule of operations and faults as long as it still
 * fails. Imports {@code hunt}, {@code run} and the packages below them. Read {@link
 * minos.shrink.RunSchedule} first; then {@link minos.shrink.Shrinker}. Simulated failures reproduce
 * exactly. {@link minos.shrink.RealTrials} handles the flaky failures of real programs.
 */
@NullMarked
package minos.shrink;

import org.jspecify.annotations.NullMarked;
