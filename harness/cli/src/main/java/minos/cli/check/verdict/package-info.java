/**
 * Checks a history with Minos or Knossos, decides whether the verdict can be trusted, and finds the
 * option that would explain a violation. Read {@link minos.cli.check.verdict.HistoryChecker} first.
 */
@NullMarked
package minos.cli.check.verdict;

import org.jspecify.annotations.NullMarked;
