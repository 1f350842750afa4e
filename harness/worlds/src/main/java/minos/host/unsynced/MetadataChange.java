package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/** A change of names or of a file's size, which a power loss may undo. Its call may have failed. */
interface MetadataChange {
  /** What has changed. */
  enum Type {
    FILE_NAME,
    FOLDER_NAME,
    SIZE
  }

  Type type();

  Set<Path> paths();

  /** The folders whose entries it changes. */
  default Set<Path> folders() {
    return type() == Type.SIZE
        ? Set.of()
        : paths().stream().map(Path::getParent).collect(Collectors.toSet());
  }

  /**
   * Restores the state before this change; returns false if an unobserved change makes that
   * impossible.
   */
  boolean undo() throws IOException;

  /** Frees the resources kept for {@link #undo}. */
  default void releaseBackup() throws IOException {}
}
