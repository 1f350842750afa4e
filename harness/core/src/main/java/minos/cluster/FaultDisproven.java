package minos.cluster;

/**
 * Thrown if healing reveals that a fault never took effect. Unlike other healing errors, this one
 * is not cleared by a successful retry.
 */
public final class FaultDisproven extends FaultNotInjected {

  public FaultDisproven(String why) {
    super("disproven: " + why);
  }

  /** Whether a failure or any of its causes is a {@code FaultDisproven}. */
  public static boolean isCauseOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof FaultDisproven || (cause != null && isCauseOf(cause));
  }
}
