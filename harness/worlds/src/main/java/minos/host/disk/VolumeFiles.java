package minos.host.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.local.Folders;

/** The files in a node's data folder, accessed through the local file system. */
public final class VolumeFiles implements StoredFiles {
  private static final long MAX_FILE_BYTES = 256L << 20;

  private final Path folder;
  private final BiPredicate<StoredFiles.Kind, String> isFileOfKind;

  /**
   * Opens a data folder.
   *
   * @param layout whether the file with a given relative name is of a given kind
   */
  public VolumeFiles(Path folder, BiPredicate<StoredFiles.Kind, String> layout)
      throws FaultNotInjected {
    if (!Files.isReadable(folder) || !Files.isWritable(folder)) {
      throw new FaultNotInjected(
          folder + ": changing files of a node needs root on the Docker host");
    }
    this.folder = folder;
    this.isFileOfKind = layout;
  }

  private interface FileAction<T> {
    T apply(Path file) throws IOException;
  }

  private <T> T withFile(String name, FileAction<T> action) throws FaultNotInjected {
    try {
      return action.apply(folder.resolve(name));
    } catch (IOException | UncheckedIOException e) {
      // The unchecked exception occurs if a running node removes files while they are listed.
      throw new FaultNotInjected("file " + name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public List<String> list(Kind kind) throws FaultNotInjected {
    return fileNames().stream().filter(name -> isFileOfKind.test(kind, name)).toList();
  }

  /** Lists the files, except symbolic links, which may point to any file of this machine. */
  private List<String> fileNames() throws FaultNotInjected {
    return withFile(".", ignored -> Folders.files(folder)).stream()
        .filter(file -> !Files.isSymbolicLink(file))
        .map(file -> folder.relativize(file).toString())
        .sorted()
        .toList();
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    if (withFile(name, Files::size) > MAX_FILE_BYTES) {
      throw new FaultNotInjected("file " + name + " has more than 256 MB; leave it out of 'files'");
    }
    return withFile(name, Files::readAllBytes);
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

  /** Deletes all files and leaves an empty folder, which some stores need to start. */
  @Override
  public int wipe() throws FaultNotInjected {
    int fileCount = fileNames().size();
    withFile(
        ".",
        ignored -> {
          Folders.deleteUnless(folder, folder::equals);
          return fileCount;
        });
    return fileCount;
  }
}
