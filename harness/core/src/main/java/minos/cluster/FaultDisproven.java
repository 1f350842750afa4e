package minos.cluster;

/**
 * Thrown if healing a fault shows that it did not have its effect. Unlike other failures of a heal,
 * a later attempt does not make up for this one.
 */
public final class FaultDisproven extends FaultNotInjected {

  public FaultDisproven(String why) {
    super("disproven: " + why);
  }

  /** Whether a failure is of this kind, or was caused by one. */
  public static boolean isCauseOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof FaultDisproven || (cause != null && isCauseOf(cause));
  }
}
