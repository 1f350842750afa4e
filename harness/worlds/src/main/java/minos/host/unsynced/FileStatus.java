package minos.host.unsynced;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A {@code statx} result without mtime and ctime. Java's file API always requests those, which has
 * a side effect since Linux 6.13: the next write updates them, so the server has more to sync.
 */
record FileStatus(Inode inode, long size, long blocks, boolean isRegular) {
  private static final int SYS_STATX = System.getProperty("os.arch").equals("aarch64") ? 291 : 332;
  private static final int STATX_FIELD_MASK = 0xF01;

  /**
   * Identifies a file.
   *
   * @param birthNanos the creation time, needed because inode numbers are reused
   */
  record Inode(long device, long number, long birthNanos) {}

  /** Empty if there is no file with this absolute name. */
  static Optional<FileStatus> of(Path file) {
    byte[] result = new byte[256];
    if (NativeFiles.syscall(SYS_STATX, 0, NativeFiles.toCString(file), 0, STATX_FIELD_MASK, result)
        != 0) {
      return Optional.empty();
    }
    ByteBuffer fields = ByteBuffer.wrap(result).order(ByteOrder.nativeOrder());
    long birthNanos = fields.getLong(80) * 1_000_000_000 + fields.getInt(88);
    Inode inode = new Inode(fields.getLong(136), fields.getLong(32), birthNanos);
    boolean isRegular = (fields.getShort(28) & 0xF000) == 0x8000;
    return Optional.of(new FileStatus(inode, fields.getLong(40), fields.getLong(48), isRegular));
  }

  static Optional<FileStatus> ofRegular(Path file) {
    return of(file).filter(FileStatus::isRegular);
  }

  /** The regular files below a folder, by name. */
  static SortedMap<Path, FileStatus> filesUnder(Path folder) throws IOException {
    SortedMap<Path, FileStatus> files = new TreeMap<>();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes file) {
            if (file.isRegularFile()) {
              ofRegular(path).ifPresent(status -> files.put(path, status));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException removedMeanwhile) {
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }
}
