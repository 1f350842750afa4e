package minos.cluster;

/**
 * Thrown if healing a fault reveals that the fault did not have its effect. Unlike other failures
 * to heal, a later successful attempt does not cancel this failure.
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
