package minos.history.convert;

import minos.history.Op;

/** Thrown if a format cannot express an op that affects the verdict. */
public final class NotRepresentableException extends Exception {
  NotRepresentableException(Op op, String why) {
    super("index " + op.index() + ": " + why);
  }
}
