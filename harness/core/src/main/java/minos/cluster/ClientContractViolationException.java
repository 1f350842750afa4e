package minos.cluster;

/**
 * Thrown if a client breaks its contract, so that its results cannot be trusted. The run ends with
 * this message, which is one clear line for the user.
 */
public final class ClientContractViolationException extends RuntimeException {
  public ClientContractViolationException(String message) {
    super(message);
  }
}
