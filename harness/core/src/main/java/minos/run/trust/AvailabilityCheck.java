package minos.run.trust;

import java.util.Locale;
import minos.check.Counts;
import minos.check.Verdict;

/** Checks whether enough operations succeeded, if the test sets a minimum. */
public final class AvailabilityCheck {
  /** The name of this check in the verdict. */
  public static final String NAME = "availability";

  private static final double PERCENT = 100;

  private AvailabilityCheck() {}

  /**
   * Compares the share of successful operations with the minimum.
   *
   * @param requiredShare the share of operations that must succeed
   */
  public static Verdict check(Counts operations, double requiredShare) {
    if (operations.ok() >= requiredShare * operations.invoked()) {
      return Verdict.valid(NAME);
    }
    String reason =
        String.format(
            Locale.ROOT,
            "Only %,d of %,d operations succeeded (%.2f %%), but the test requires %s.",
            operations.ok(),
            operations.invoked(),
            PERCENT * operations.ok() / operations.invoked(),
            requiredShare == 1
                ? "all"
                : String.format(Locale.ROOT, "%.2f %%", PERCENT * requiredShare));
    return Verdict.invalid(NAME, reason);
  }
}
