/**
 * Generates histories that are hard to check and whose verdict is known, from a seed, to test and
 * measure checkers. Read {@link minos.check.hard.HardHistoryGenerator} first.
 */
@NullMarked
package minos.check.hard;

import org.jspecify.annotations.NullMarked;
