package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A change to a directory entry or file size, which a power loss may undo. It is recorded before
 * the system call runs, so it may never have happened.
 */
interface MetadataChange {
  /** What has changed. */
  enum Type {
    FILE_NAME,
    FOLDER_NAME,
    SIZE
  }

  Type type();

  Set<Path> paths();

  /** The folders whose entries are changed. */
  default Set<Path> folders() {
    return type() == Type.SIZE
        ? Set.of()
        : paths().stream().map(Path::getParent).collect(Collectors.toSet());
  }

  /**
   * Restores the state before this change; returns false if a change that Minos did not see makes
   * that impossible.
   */
  boolean undo() throws IOException;

  /** Frees the resources kept for {@link #undo}. */
  default void releaseBackup() throws IOException {}
}
