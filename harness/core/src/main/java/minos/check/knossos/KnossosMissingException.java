package minos.check.knossos;

/** Knossos is not on the given class path, or cannot be installed. */
public final class KnossosMissingException extends Exception {
  KnossosMissingException(String message) {
    super(message);
  }
}
