package minos.cluster;

/**
 * Thrown if healing a fault shows that it did not have its effect. Unlike other failures of a heal,
 * a later attempt does not make up for this one.
 */
public final class FaultDisproven extends FaultNotInjected {
  private static final String MARK = "disproven: ";

  public FaultDisproven(String why) {
    super(MARK + why);
  }

  /** Whether an error, as the record of a fault keeps it, is of this kind. */
  public static boolean isIn(String error) {
    return error.contains(MARK);
  }
}
