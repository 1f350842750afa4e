package minos.suite;

import java.util.Locale;
import minos.text.Labelled;

/** The final status of a suite's case. */
public enum CaseStatus implements Labelled {
  PASSED,
  /** The system violated its model; such a case is never retried. */
  VIOLATION,
  /** A bug that was put into the store on purpose was not caught. */
  MISSED,
  UNKNOWN,
  /** Minos or its Docker engine failed, even after retries. */
  ERROR,
  /** The case failed, but is quarantined until a given day. */
  QUARANTINED,
  /** The case is optional and cannot run here, for example without Docker. */
  UNAVAILABLE,
  /** The budget ended, or an earlier violation stopped the suite. */
  NOT_RUN;

  /** The label to follow a count, pluralized if needed: {@code not run}, {@code violations}. */
  String labelForCount(long count) {
    if (this == UNAVAILABLE) {
      return "skipped"; // "2 unavailable" reads as if the store had been down
    }
    boolean isPlural = count != 1 && (this == VIOLATION || this == ERROR);
    return label().replace('-', ' ') + (isPlural ? "s" : "");
  }

  public static CaseStatus fromLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Whether a case with this status makes the suite fail. */
  boolean failsSuite() {
    return switch (this) {
      case VIOLATION, MISSED, UNKNOWN, ERROR -> true;
      case PASSED, QUARANTINED, UNAVAILABLE, NOT_RUN -> false;
    };
  }

  /** Whether a case with this status did not run. */
  public boolean isSkipped() {
    return this == UNAVAILABLE || this == NOT_RUN;
  }
}
