package minos.check.anomaly.checker;

import org.jspecify.annotations.Nullable;

/** A value with a number that distinguishes several writes of it. Formatted like the value. */
record NumberedValue(@Nullable Object value, int number) {
  @Override
  public String toString() {
    return value == null ? "nil" : value.toString();
  }
}
