package minos.host.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.local.Folders;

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
  private static final long MAX_FILE_BYTES = 256L << 20;

  /** The files in one ordinary folder. */
  public static DataFolderFiles of(Path folder, BiPredicate<StoredFiles.Kind, String> layout) {
    return new DataFolderFiles(
        new TreeMap<>(Map.of("", folder)), layout, /* areLoopDisks= */ false);
  }

  private interface FileAction<T> {
    T apply(Path file) throws IOException, FaultNotInjected;
  }

  /**
   * Runs an action on a file, in the folder that its name belongs to.
   *
   * @param name a file name, or the prefix of a folder
   */
  private <T> T withFile(String name, FileAction<T> action) throws FaultNotInjected {
    String prefix =
        foldersByPrefix.keySet().stream()
            .filter(name::startsWith)
            .max(Comparator.comparingInt(String::length))
            .orElseThrow();
    String nameInFolder = name.substring(prefix.length());
    LoopDisk.MountedAction<T> access =
        folder -> {
          if (!Files.isReadable(folder) || !Files.isWritable(folder)) {
            throw new FaultNotInjected(
                folder + ": changing files of a node needs root on the Docker host");
          }
          try {
            return action.apply(folder.resolve(nameInFolder));
          } catch (IOException | UncheckedIOException e) {
            // The unchecked exception occurs if a running node removes files while they are listed.
            throw new FaultNotInjected(
                "file " + (nameInFolder.isEmpty() ? "." : nameInFolder) + ": " + e.getMessage(), e);
          }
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
      withFile(prefix, DataFolderFiles::fileNames).forEach(name -> names.add(prefix + name));
    }
    return names.stream().filter(name -> layout.test(kind, name)).toList();
  }

  /** Lists the files, except symbolic links, which may point to any file of this machine. */
  private static List<String> fileNames(Path folder) throws IOException {
    return Folders.files(folder).stream()
        .filter(file -> !Files.isSymbolicLink(file))
        .map(file -> folder.relativize(file).toString())
        .sorted()
        .toList();
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    return withFile(
        name,
        file -> {
          if (Files.size(file) > MAX_FILE_BYTES) {
            throw new FaultNotInjected(
                "file " + name + " has more than 256 MB; leave it out of 'files'");
          }
          return Files.readAllBytes(file);
        });
  }

  @Override
  public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
    withFile(
        name,
        path -> {
          try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(position);
            file.write(bytes);
            file.getFD().sync();
            return path;
          }
        });
  }

  @Override
  public void truncate(String name, long size) throws FaultNotInjected {
    withFile(
        name,
        path -> {
          try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(size);
            file.getFD().sync();
            return path;
          }
        });
  }

  /** Deletes all files and leaves empty folders, which some stores need to start. */
  @Override
  public int wipe() throws FaultNotInjected {
    int removed = 0;
    for (String prefix : foldersByPrefix.keySet()) {
      removed += withFile(prefix, DataFolderFiles::deleteContent);
    }
    return removed;
  }

  private static int deleteContent(Path folder) throws IOException {
    int fileCount = fileNames(folder).size();
    Folders.deleteUnless(folder, folder::equals);
    return fileCount;
  }
}
