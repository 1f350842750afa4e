package minos.node.storage;

import java.io.IOException;

/**
 * A file is intact, but its format is unknown to this build. Another build of the server can read
 * the file, so recovery must not treat it as damaged or change it.
 */
public final class UnsupportedFormatException extends IOException {
  UnsupportedFormatException(String file, long version, long supported) {
    super(
        "%s: written in format version %d, but this build reads version %d; start this server with the %s build that wrote the file"
            .formatted(file, version, supported, version > supported ? "newer" : "older"));
  }

  /**
   * Reports unknown content in a file.
   *
   * @param description a clause that describes the unknown content
   */
  UnsupportedFormatException(String file, String description) {
    super(
        "%s: %s, which this build does not know; start this server with the newer build that wrote the file"
            .formatted(file, description));
  }
}
