package minos.node.storage;

import java.io.IOException;

/**
 * A file of the log is damaged; the server does not start unless other servers can restore what was
 * lost.
 */
public final class LogCorruptedException extends IOException {
  private final String finding;

  LogCorruptedException(String file, long offset, String what) {
    this(file + ": corrupted at offset " + offset + " (" + what + ")");
  }

  private LogCorruptedException(String finding) {
    super(
        finding
            + "; restore this file from a copy, or start the server with a new name and an empty"
            + " folder");
    this.finding = finding;
  }

  /** Describes the damage and its position, without advice. */
  String finding() {
    return finding;
  }
}
