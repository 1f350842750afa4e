package minos.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.disk.Disk;
import minos.disk.FileRole;

/**
 * The files of a simulated node; faults change them both on the disk and in the page cache.
 *
 * @param roles tells from a file's name what it holds, such as the log or a snapshot
 */
record SimStoredFiles(Disk disk, Function<String, FileRole> roles, Runnable onFilesChanged)
    implements StoredFiles {
  private interface FileAction<T> {
    T apply(Disk.File file) throws IOException;
  }

  /** Opens a file, applies an action, and fsyncs. Actions with no result return a dummy value. */
  private <T> T withFile(String name, FileAction<T> action) throws FaultNotInjected {
    try (Disk.File file = disk.open(name)) {
      T result = action.apply(file);
      file.fsync();
      return result;
    } catch (IOException e) {
      throw new FaultNotInjected(name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public List<String> list(Kind kind) {
    try {
      return disk.names().stream().filter(name -> roles.apply(name) == roleOfKind(kind)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected I/O error of a simulated disk", e);
    }
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    return withFile(name, file -> file.read(0, (int) file.size()));
  }

  @Override
  public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
    onFilesChanged.run();
    withFile(
        name,
        file -> {
          file.write(position, bytes);
          return file;
        });
  }

  @Override
  public void truncate(String name, long size) throws FaultNotInjected {
    onFilesChanged.run();
    withFile(
        name,
        file -> {
          file.truncate(size);
          return file;
        });
  }

  @Override
  public int wipe() throws FaultNotInjected {
    onFilesChanged.run();
    try {
      int fileCount = disk.names().size();
      for (String name : disk.names()) {
        disk.delete(name);
      }
      disk.fsyncFolder();
      return fileCount;
    } catch (IOException e) {
      throw new FaultNotInjected("could not wipe the disk: " + e.getMessage(), e);
    }
  }

  private static FileRole roleOfKind(Kind kind) {
    return switch (kind) {
      case LOG -> FileRole.LOG;
      case SNAPSHOT -> FileRole.SNAPSHOT;
    };
  }
}
