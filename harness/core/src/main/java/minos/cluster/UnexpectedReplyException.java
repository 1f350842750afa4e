package minos.cluster;

/**
 * Thrown if a server's reply does not fit the request, such as the value of a queue in reply to a
 * read of a register. This is a bug of the store, and ends the run as a violation.
 */
public final class UnexpectedReplyException extends RuntimeException {
  public UnexpectedReplyException(String message) {
    super(message);
  }
}
