package minos.report.statistics;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.time.Durations;

/**
 * How a fault affected clients, and how long the system took to recover.
 *
 * @param okDuring operations that began and succeeded during the fault
 * @param nanosToFirstOk from the end of the fault to the first success of an operation that began
 *     after it, not counting time under other faults; empty if none succeeded
 * @param availability during the fault, see {@link Availability#fraction}
 */
public record FaultImpact(long okDuring, OptionalLong nanosToFirstOk, OptionalDouble availability) {

  /** Formats the time until the first success; {@code at once} if clients never waited for it. */
  public String recoveryLabel() {
    if (nanosToFirstOk.isEmpty()) {
      return "never";
    }
    long nanos = nanosToFirstOk.getAsLong();
    return nanos == 0 ? "at once" : Durations.readable(nanos);
  }

  /** Formats a fraction: {@code 98 %}. Never rounds up to 100 %. */
  public static String percent(OptionalDouble share) {
    if (share.isEmpty()) {
      return "";
    }
    double percent = share.getAsDouble() * 100;
    return percent > 99 && percent < 100
        ? "> 99 %"
        : String.format(Locale.ROOT, "%.0f %%", percent);
  }
}
