package minos.report.statistics;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.time.Durations;

/**
 * How a fault affected clients, and how long the system took to recover.
 *
 * @param okDuring the number of operations that began and succeeded during the fault
 * @param nanosToFirstOk the time from healing until a new operation succeeded, excluding time under
 *     other faults; empty if none did
 * @param availability the {@link Availability#servedFraction} during the fault
 */
public record FaultImpact(long okDuring, OptionalLong nanosToFirstOk, OptionalDouble availability) {

  /** Formats the time until the first success; {@code at once} if it is zero. */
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
