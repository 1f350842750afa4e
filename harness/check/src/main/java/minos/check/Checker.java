package minos.check;

import minos.history.Columns;
import minos.history.History;

/**
 * Checks whether a history is valid. Pure: the same history and step budget give the same verdict.
 */
public interface Checker {
  String name();

  /**
   * Returns the verdict on a history; returns unknown, instead of throwing, if the history cannot
   * be checked.
   */
  Verdict check(Columns history, Budget budget);

  /** A faster copy whose verdicts contain no counterexamples. */
  default Checker brief() {
    return this;
  }

  /** Checks a history that is not in columns yet. */
  default Verdict check(History history, Budget budget) {
    return check(Columns.of(history), budget);
  }
}
