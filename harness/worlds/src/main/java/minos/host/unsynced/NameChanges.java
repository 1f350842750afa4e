package minos.host.unsynced;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Creates undo records for system calls that create, remove or rename paths, so that a simulated
 * power loss can revert them. Backs up each affected file with a hard link.
 */
final class NameChanges {
  private final Path backupFolder;
  private final Consumer<Path> onLastLink;
  private long linkCount;

  /**
   * Creates the recorder for a data folder.
   *
   * @param backupFolder a folder for the hard links, in the same file system
   * @param onLastLink called with the last link to a file, just before it is deleted
   */
  NameChanges(Path backupFolder, Consumer<Path> onLastLink) {
    this.backupFolder = backupFolder;
    this.onLastLink = onLastLink;
  }

  static boolean isFolder(Path name) {
    return Files.isDirectory(name, LinkOption.NOFOLLOW_LINKS);
  }

  static boolean exists(Path name) {
    return Files.exists(name, LinkOption.NOFOLLOW_LINKS);
  }

  /** Captures the state before a file (not a folder) is created, removed or renamed. */
  MetadataChange captureFileChange(Collection<Path> names) throws IOException {
    Map<Path, Optional<Path>> backups = new HashMap<>();
    for (Path name : Set.copyOf(names)) {
      try {
        Path link = backupFolder.resolve(String.valueOf(linkCount++));
        backups.put(name, Optional.of(Files.createLink(link, name)));
      } catch (NoSuchFileException e) {
        backups.put(name, Optional.empty());
      }
    }
    return new FileNameChange(backups, onLastLink);
  }

  /** Maps each name to a hard link to its former file; empty if the name did not exist. */
  private record FileNameChange(Map<Path, Optional<Path>> backups, Consumer<Path> onLastLink)
      implements MetadataChange {
    @Override
    public Type type() {
      return Type.FILE_NAME;
    }

    @Override
    public Set<Path> paths() {
      return backups.keySet();
    }

    @Override
    public boolean undo() throws IOException {
      if (!folders().stream().allMatch(Files::isWritable)
          || paths().stream().anyMatch(NameChanges::isFolder)) {
        return false;
      }
      for (Map.Entry<Path, Optional<Path>> entry : backups.entrySet()) {
        Path name = entry.getKey();
        Optional<Path> backup = entry.getValue();
        Files.deleteIfExists(name);
        if (backup.isPresent()) {
          Files.createLink(name, backup.get());
        }
      }
      return true;
    }

    @Override
    public void releaseBackup() throws IOException {
      for (Path link : backups.values().stream().flatMap(Optional::stream).toList()) {
        boolean isLastLink =
            !Files.isSymbolicLink(link) && Files.getAttribute(link, "unix:nlink").equals(1);
        if (isLastLink) {
          onLastLink.accept(link);
        }
        Files.delete(link);
      }
    }
  }

  /** A change of folders; {@code undoAction} returns whether the former state is restored. */
  private record FolderNameChange(Set<Path> paths, BooleanSupplier undoAction)
      implements MetadataChange {
    @Override
    public Type type() {
      return Type.FOLDER_NAME;
    }

    @Override
    public boolean undo() {
      return undoAction.getAsBoolean();
    }
  }

  static MetadataChange folderCreation(Path name) {
    return new FolderNameChange(Set.of(name), () -> !isFolder(name) || name.toFile().delete());
  }

  static MetadataChange folderRemoval(Path name) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(name);
    return new FolderNameChange(Set.of(name), () -> isFolder(name) || recreate(name, mode));
  }

  private static boolean recreate(Path folder, Set<PosixFilePermission> mode) {
    try {
      Files.setPosixFilePermissions(Files.createDirectory(folder), mode);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** A folder rename whose target does not exist yet. */
  static MetadataChange folderRename(Path from, Path to) {
    return new FolderNameChange(Set.of(from, to), () -> undoRename(from, to));
  }

  private static boolean undoRename(Path from, Path to) {
    if (!exists(to)) {
      return true; // The rename never happened.
    }
    return !exists(from) && to.toFile().renameTo(from.toFile());
  }
}
