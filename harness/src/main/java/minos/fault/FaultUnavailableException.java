package minos.fault;

/** Thrown if a selected fault exists, but the system cannot have it in its world. */
public final class FaultUnavailableException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  public FaultUnavailableException(String fault, String reason) {
    super("fault " + fault + " " + NamedFaults.UNAVAILABLE + reason);
  }
}
