package minos.node.storage;

import java.io.IOException;

/**
 * Thrown if a log file is damaged. The server then starts only if peers can restore the lost
 * entries.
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
