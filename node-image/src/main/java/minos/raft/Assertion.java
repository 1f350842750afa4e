package minos.raft;

/** Assertions that are always checked, in tests and in running servers. */
public final class Assertion {
  private Assertion() {}

  /**
   * Asserts a condition.
   *
   * @throws InvariantViolationException with this message, if the condition does not hold
   */
  public static void that(boolean condition, String message) {
    if (!condition) {
      throw new InvariantViolationException(message);
    }
  }

  /**
   * Asserts a condition that compares {@code actual} with {@code bound}.
   *
   * @throws InvariantViolationException with the message and both values, if the condition does not
   *     hold
   */
  public static void that(boolean condition, String message, long actual, long bound) {
    if (!condition) {
      throw new InvariantViolationException(message + ": " + actual + " against " + bound);
    }
  }

  /**
   * Asserts {@code value <= limit}.
   *
   * @throws InvariantViolationException with the message and both values, if the assertion fails
   */
  static void atMost(long value, long limit, String message) {
    that(value <= limit, message, value, limit);
  }

  /** Asserts {@code value >= limit}; fails like {@link #atMost}. */
  static void atLeast(long value, long limit, String message) {
    that(value >= limit, message, value, limit);
  }

  /** Asserts {@code value > limit}; fails like {@link #atMost}. */
  static void above(long value, long limit, String message) {
    that(value > limit, message, value, limit);
  }
}
