package minos.check.knossos;

/** Knossos does not support a model or an operation; the message says which. */
final class UnsupportedByKnossosException extends Exception {
  UnsupportedByKnossosException(String why) {
    super(why);
  }
}
