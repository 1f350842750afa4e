package minos.recorded;

/** A history was read, but no check fits it; the message says what to do. */
public final class UncheckableHistoryException extends Exception {
  UncheckableHistoryException(String why) {
    super(why);
  }
}
