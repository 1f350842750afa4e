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

  /** {@code STATX_TYPE | STATX_INO | STATX_SIZE | STATX_BLOCKS | STATX_BTIME}. */
  private static final int STATX_FIELD_MASK = 0xF01;

  private static final int S_IFMT = 0xF000;
  private static final int S_IFREG = 0x8000;

  // The size of struct statx, and the offsets of its fields.
  private static final int STATX_BYTES = 256;
  private static final int STX_MODE = 28;
  private static final int STX_INO = 32;
  private static final int STX_SIZE = 40;
  private static final int STX_BLOCKS = 48;
  private static final int STX_BTIME_SEC = 80;
  private static final int STX_BTIME_NSEC = 88;
  private static final int STX_DEV = 136;

  /**
   * Identifies a file.
   *
   * @param birthNanos the creation time, needed because inode numbers are reused
   */
  record Inode(long device, long number, long birthNanos) {}

  /** Empty if there is no file with this absolute name. */
  static Optional<FileStatus> of(Path file) {
    byte[] result = new byte[STATX_BYTES];
    byte[] name = NativeFiles.toCString(file);
    long directoryFd = 0; // ignored, since the name is absolute
    if (NativeFiles.syscall(SYS_STATX, directoryFd, name, /* flags= */ 0, STATX_FIELD_MASK, result)
        != 0) {
      return Optional.empty();
    }
    ByteBuffer fields = ByteBuffer.wrap(result).order(ByteOrder.nativeOrder());
    long birthNanos = fields.getLong(STX_BTIME_SEC) * 1_000_000_000 + fields.getInt(STX_BTIME_NSEC);
    Inode inode = new Inode(fields.getLong(STX_DEV), fields.getLong(STX_INO), birthNanos);
    boolean isRegular = (fields.getShort(STX_MODE) & S_IFMT) == S_IFREG;
    return Optional.of(
        new FileStatus(inode, fields.getLong(STX_SIZE), fields.getLong(STX_BLOCKS), isRegular));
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
