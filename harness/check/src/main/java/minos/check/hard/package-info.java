/**
 * Generates seeded, hard-to-check histories with known verdicts, for testing and benchmarking
 * checkers. Read {@link minos.check.hard.HardHistoryGenerator} first.
 */
@NullMarked
package minos.check.hard;

import org.jspecify.annotations.NullMarked;
