package minos.cluster;

/**
 * Thrown if a reply does not match its request: for example, a register read returns a queue. This
 * is a store bug, and ends the run as a violation.
 */
public final class UnexpectedReplyException extends RuntimeException {
  public UnexpectedReplyException(String message) {
    super(message);
  }
}
