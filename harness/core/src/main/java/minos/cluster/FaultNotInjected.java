package minos.cluster;

/** Thrown if injecting or healing a fault fails, which makes the run inconclusive. */
public class FaultNotInjected extends Exception {
  public FaultNotInjected(String message) {
    super(message);
  }

  public FaultNotInjected(String message, Throwable cause) {
    super(message, cause);
  }
}
