package minos.check.anomaly.checker;

import org.jspecify.annotations.Nullable;

/**
 * A written value plus a serial number that tells repeated writes apart. Prints as the value alone.
 */
record NumberedValue(@Nullable Object value, int number) {
  @Override
  public String toString() {
    return value == null ? "nil" : value.toString();
  }
}
