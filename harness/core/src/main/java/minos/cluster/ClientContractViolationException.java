package minos.cluster;

/**
 * Thrown if a client breaks its contract, which makes its results unreliable. Ends the run with a
 * one-line message for the user.
 */
public final class ClientContractViolationException extends RuntimeException {
  public ClientContractViolationException(String message) {
    super(message);
  }
}
