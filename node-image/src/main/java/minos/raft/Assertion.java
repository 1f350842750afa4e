package minos.raft;

/** Assertions that are always checked, in tests and in running servers. */
public final class Assertion {
  private Assertion() {}

  /**
   * @throws InvariantViolationException with this message, if the condition does not hold
   */
  public static void that(boolean condition, String message) {
    if (!condition) {
      throw new InvariantViolationException(message);
    }
  }

  /**
   * @param actual and {@code bound}: the two values that the condition compares
   * @throws InvariantViolationException with message and values, if the condition does not hold
   */
  public static void that(boolean condition, String message, long actual, long bound) {
    if (!condition) {
      throw new InvariantViolationException(message + ": " + actual + " against " + bound);
    }
  }

  /**
   * @throws InvariantViolationException with message and values, if the value is greater than the
   *     limit
   */
  static void atMost(long value, long limit, String message) {
    that(value <= limit, message, value, limit);
  }

  /** Like {@link #atMost}, if the value is less than the limit. */
  static void atLeast(long value, long limit, String message) {
    that(value >= limit, message, value, limit);
  }

  /** Like {@link #atMost}, unless the value is greater than the limit. */
  static void above(long value, long limit, String message) {
    that(value > limit, message, value, limit);
  }
}
