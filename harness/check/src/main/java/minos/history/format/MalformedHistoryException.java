package minos.history.format;

/**
 * Thrown if a recorded history has an error; the message is one line: {@code file:line:column:
 * what}.
 */
public sealed class MalformedHistoryException extends Exception {
  /**
   * Creates the exception for a position in a file.
   *
   * @param line counted from 1
   * @param column counted from 1
   */
  public MalformedHistoryException(String file, long line, long column, String problem) {
    // No stack trace: it would say nothing about the file, and a file may have a million errors.
    super(
        file + ":" + line + ":" + column + ": " + problem,
        /* cause= */ null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
  }

  /** The input may be well-formed, but something in it is too long or too deeply nested. */
  public static final class LimitExceeded extends MalformedHistoryException {
    public LimitExceeded(String file, long line, long column, String problem) {
      super(file, line, column, problem);
    }
  }
}
