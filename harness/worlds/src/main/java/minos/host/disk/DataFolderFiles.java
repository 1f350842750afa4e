package minos.host.disk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;

/**
 * The files in all of a node's data folders.
 *
 * @param foldersByPrefix the local folders, keyed by the prefix added to their file names; one
 *     prefix is empty
 * @param layout tests whether a file name is of a kind, such as a log or a snapshot
 * @param areLoopDisks whether the folders are {@link LoopDisk}s, which need a temporary mount while
 *     the node is down
 */
public record DataFolderFiles(
    SequencedMap<String, Path> foldersByPrefix,
    BiPredicate<StoredFiles.Kind, String> layout,
    boolean areLoopDisks)
    implements StoredFiles {
  private interface FolderAction<T> {
    T apply(VolumeFiles files, String nameInFolder) throws FaultNotInjected;
  }

  /**
   * Runs an action in the folder that a name belongs to.
   *
   * @param name a file name, or the prefix of a folder
   */
  private <T> T inFolderOf(String name, FolderAction<T> action) throws FaultNotInjected {
    String prefix =
        foldersByPrefix.keySet().stream()
            .filter(name::startsWith)
            .max(Comparator.comparingInt(String::length))
            .orElseThrow();
    LoopDisk.MountedAction<T> access =
        folder -> {
          VolumeFiles files =
              new VolumeFiles(folder, (kind, file) -> layout.test(kind, prefix + file));
          return action.apply(files, name.substring(prefix.length()));
        };
    LoopDisk disk = new LoopDisk(Objects.requireNonNull(foldersByPrefix.get(prefix)));
    return areLoopDisks && !disk.isMounted()
        ? disk.withTemporaryMount(access)
        : access.apply(disk.folder());
  }

  @Override
  public List<String> list(Kind kind) throws FaultNotInjected {
    List<String> names = new ArrayList<>();
    for (String prefix : foldersByPrefix.keySet()) {
      inFolderOf(prefix, (files, unusedName) -> files.list(kind))
          .forEach(name -> names.add(prefix + name));
    }
    return names;
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    return inFolderOf(name, VolumeFiles::read);
  }

  @Override
  public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
    inFolderOf(
        name,
        (files, file) -> {
          files.write(file, position, bytes);
          return file; // ignored, but an action must return a value
        });
  }

  @Override
  public void truncate(String name, long size) throws FaultNotInjected {
    inFolderOf(
        name,
        (files, file) -> {
          files.truncate(file, size);
          return file; // ignored, as in write
        });
  }

  @Override
  public int wipe() throws FaultNotInjected {
    int removed = 0;
    for (String prefix : foldersByPrefix.keySet()) {
      removed += inFolderOf(prefix, (files, unusedName) -> files.wipe());
    }
    return removed;
  }
}
