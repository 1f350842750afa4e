package minos.history.convert;

import minos.history.Op;

/** Writes ops in one format. */
interface OpWriter {
  /** Returns the header of the file; may be empty. */
  default String header() {
    return "";
  }

  /** Formats an op with its newline; empty if the format omits it. */
  String line(Op op) throws NotRepresentableException;

  /** Returns what follows the last op; may be empty. */
  default String footer() throws NotRepresentableException {
    return "";
  }
}
