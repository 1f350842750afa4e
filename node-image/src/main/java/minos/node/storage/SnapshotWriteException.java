package minos.node.storage;

import java.io.IOException;

/** A snapshot could not be written; the previous one is still there. */
public final class SnapshotWriteException extends IOException {
  SnapshotWriteException(IOException cause) {
    super(String.valueOf(cause.getMessage()), cause);
  }
}
