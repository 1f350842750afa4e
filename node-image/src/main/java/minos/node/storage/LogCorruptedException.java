package minos.node.storage;

import java.io.IOException;

/**
 * A file of the log is damaged; the server does not start unless other servers can restore what was
 * lost.
 */
public final class LogCorruptedException extends IOException {
  private final String description;

  LogCorruptedException(String file, long offset, String reason) {
    this(file + ": corrupted at offset " + offset + " (" + reason + ")");
  }

  private LogCorruptedException(String description) {
    super(
        description
            + "; restore this file from a copy, or start the server with a new name and an empty"
            + " folder");
    this.description = description;
  }

  /** Describes the damage and its position, without advice. */
  String description() {
    return description;
  }
}
