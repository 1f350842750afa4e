/**
 * Shrinks failing runs: reduces a recorded schedule of operations and faults as long as it still
 * fails. Imports {@code hunt}, {@code run} and what stands below them. Read {@link
 * minos.shrink.RunSchedule} first; then {@link minos.shrink.Shrinker} for simulated runs, which
 * fail again exactly, or {@link minos.shrink.FlakyRunShrinker} for the user's programs, which may
 * not.
 */
@NullMarked
package minos.shrink;

import org.jspecify.annotations.NullMarked;
