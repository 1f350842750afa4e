package minos.check;

import minos.history.Columns;
import minos.history.History;

/**
 * Checks whether a history is valid. Pure: the same history gives the same verdict, unless the
 * budget runs out.
 */
public interface Checker {
  String name();

  /** Checks a history. Returns unknown instead of throwing if it cannot be checked. */
  Verdict check(Columns history, Budget budget);

  /** A faster copy whose verdicts contain no counterexamples. */
  default Checker brief() {
    return this;
  }

  /** Converts the history to {@link Columns} and checks it. */
  default Verdict check(History history, Budget budget) {
    return check(Columns.of(history), budget);
  }
}
