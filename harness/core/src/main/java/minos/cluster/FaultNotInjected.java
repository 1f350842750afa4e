package minos.cluster;

/** Thrown if a fault did not take effect, or was not healed, so that the run proves nothing. */
public class FaultNotInjected extends Exception {
  public FaultNotInjected(String message) {
    super(message);
  }

  public FaultNotInjected(String message, Throwable cause) {
    super(message, cause);
  }
}
