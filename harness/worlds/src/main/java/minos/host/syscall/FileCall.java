package minos.host.syscall;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.host.syscall.SystemCall.Effect;

/**
 * A decoded file system call.
 *
 * @param file the file's path; {@code /} if the call names no file
 * @param secondPath for a rename or link, the new name. For a call on a descriptor, the
 *     descriptor's {@code /proc} path, which survives renames and unlinks. Otherwise the same as
 *     {@code file}
 * @param sizeOrFlags the open flags, truncation size or write length
 * @param root the caller's root as Minos sees it; in {@code /proc} for a container
 */
record FileCall(Effect effect, Path file, Path secondPath, long sizeOrFlags, Path root) {
  static final int O_ACCMODE = 3;
  static final int O_CREAT = 0x40;
  static final int O_EXCL = 0x80;
  static final int O_TRUNC = 0x200;

  /** O_SYNC includes this bit. */
  static final int O_DSYNC = 0x1000;

  /** Only the bit that is specific to O_TMPFILE; the C constant also includes O_DIRECTORY. */
  static final int O_TMPFILE = 0x400000;

  private static final int O_WRONLY = 1;
  private static final int AT_FDCWD = -100;
  private static final int PATH_MAX = 4096;
  private static final int MS_SYNC = 4;
  private static final Path ROOT = Path.of("/");

  /**
   * Matches {@code /proc/self/}, {@code /proc/thread-self/}, and the {@code /dev/} of {@code
   * /dev/fd/}.
   */
  private static final Pattern PROC_SELF = Pattern.compile("^/(proc/(thread-)?self/|dev/(?=fd/))");

  /**
   * Decodes a call; empty if it touches nothing in the folder.
   *
   * @throws IOException if the caller is gone, or Minos may not inspect it
   */
  static Optional<FileCall> decode(CallListener.Call call, Path folder, boolean isInContainer)
      throws IOException {
    SystemCall syscall = call.syscall;
    Path root = isInContainer ? call.procFile("root") : ROOT;
    if (syscall == SystemCall.MSYNC) {
      long flags = call.argument(2);
      // Without MS_SYNC, msync only starts the write-back.
      if ((flags & MS_SYNC) == 0) {
        return Optional.empty();
      }
      return MappedRange.syncedBy(call, folder).stream()
          .findFirst()
          .map(range ->
              new FileCall(syscall.effect, range.file(), range.file(), /* sizeOrFlags= */ 0, root));
    }
    if (syscall.target == SystemCall.Target.NONE) {
      return Optional.of(new FileCall(syscall.effect, ROOT, ROOT, /* sizeOrFlags= */ 0, root));
    }
    try {
      boolean usesDescriptor = syscall.target == SystemCall.Target.DESCRIPTOR;
      Path descriptorPath = call.procFile("fd/" + call.descriptor());
      Path file =
          usesDescriptor
              ? Files.readSymbolicLink(descriptorPath)
              : pathArgument(call, /* ordinal= */ 0, isInContainer);
      boolean hasTwoPaths = syscall.effect == Effect.RENAME || syscall.effect == Effect.LINK;
      Path stablePath = usesDescriptor ? descriptorPath : file;
      Path secondPath =
          hasTwoPaths ? pathArgument(call, /* ordinal= */ 1, isInContainer) : stablePath;
      if (!file.startsWith(folder) && !secondPath.startsWith(folder)) {
        return Optional.empty();
      }
      boolean isSynchronous =
          syscall.effect == Effect.WRITE
              && !isInContainer
              && OpenDescriptor.of(call).isSynchronous();
      return Optional.of(
          new FileCall(
              isSynchronous ? Effect.SYNCHRONOUS_WRITE : syscall.effect,
              file,
              secondPath,
              sizeOrFlags(call),
              root));
    } catch (FileSystemException e) {
      boolean cannotInspectCaller =
          e instanceof AccessDeniedException && !Files.isReadable(call.procFile("root"));
      if (cannotInspectCaller) {
        throw e;
      }
      return Optional.empty(); // a bad path or descriptor: the call will fail, too
    }
  }

  /** Reads a path argument, and rewrites {@code /proc/self} so that it still means the caller. */
  private static String readPath(CallListener.Call call, int argIndex, Charset charset)
      throws IOException {
    String text = new String(call.readMemory(argIndex, PATH_MAX), charset);
    String beforeNul = text.substring(0, Math.max(0, text.indexOf('\0')));
    return PROC_SELF.matcher(beforeNul).replaceFirst(call.procFile("") + "/");
  }

  /**
   * Returns the first or second path argument, with symlinks in its parent folders resolved. Leaves
   * a container's symlinks unresolved, since they would resolve against the host.
   */
  private static Path pathArgument(CallListener.Call call, int ordinal, boolean isInContainer)
      throws IOException {
    boolean hasDirFd = call.syscall.target == SystemCall.Target.PATH_AT;
    // Each path may follow a folder: rename(old, new), but renameat(oldDirFd, old, newDirFd, new).
    int argIndex = call.syscall.targetArgument + (hasDirFd ? 2 * ordinal + 1 : ordinal);
    Path baseFolder = baseFolder(call, argIndex);
    Path name = Path.of(readPath(call, argIndex, StandardCharsets.UTF_8));
    if (isInContainer) {
      Path absolute = name.isAbsolute() ? name : Files.readSymbolicLink(baseFolder).resolve(name);
      return absolute.normalize();
    }
    Path resolved = baseFolder.resolve(name);
    if (call.syscall.effect == Effect.OPEN && Files.isSymbolicLink(resolved)) {
      return resolved.toRealPath();
    }
    Path parent = resolved.getParent();
    return parent == null ? resolved : parent.toRealPath().resolve(resolved.getFileName());
  }

  /** The folder against which a relative path is resolved. */
  private static Path baseFolder(CallListener.Call call, int argIndex) {
    int dirFd =
        call.syscall.target == SystemCall.Target.PATH_AT
            ? (int) call.argument(argIndex - 1)
            : AT_FDCWD;
    return call.procFile(dirFd == AT_FDCWD ? "cwd" : "fd/" + dirFd);
  }

  /**
   * The first path argument as raw bytes (not necessarily UTF-8), so that Minos can pass it to a
   * system call.
   */
  static byte[] rawPath(CallListener.Call call) throws IOException {
    int argIndex = call.syscall.target == SystemCall.Target.PATH_AT ? 1 : 0;
    String name = readPath(call, argIndex, StandardCharsets.ISO_8859_1) + '\0';
    String absolute = name.startsWith("/") ? name : baseFolder(call, argIndex) + "/" + name;
    return absolute.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static long sizeOrFlags(CallListener.Call call) throws IOException {
    return switch (call.syscall) {
      case OPEN, TRUNCATE, FTRUNCATE -> call.argument(1);
      case OPENAT, WRITE, PWRITE -> call.argument(2);
      case OPENAT2 -> call.readLongs(/* argIndex= */ 2, /* count= */ 1)[0]; // open_how.flags
      case CREAT -> O_WRONLY | O_CREAT | O_TRUNC;
      case WRITEV, PWRITEV, PWRITEV2 -> bufferBytes(call);
      // To copy a whole file, programs pass an oversized count, so cap it at the source's size.
      case SENDFILE -> Math.clamp(call.argument(3), 0, sourceFileSize(call, /* argIndex= */ 1));
      case COPY_FILE_RANGE ->
          Math.clamp(call.argument(4), 0, sourceFileSize(call, /* argIndex= */ 0));
      case SPLICE -> Math.clamp(call.argument(4), 0, Integer.MAX_VALUE);
      case MMAP,
          DUP,
          DUP2,
          DUP3,
          FCNTL,
          FALLOCATE,
          FSYNC,
          FDATASYNC,
          MSYNC,
          SYNC,
          SYNCFS,
          RENAME,
          RENAMEAT,
          RENAMEAT2,
          LINK,
          LINKAT,
          UNLINK,
          UNLINKAT,
          RMDIR,
          MKDIR,
          MKDIRAT,
          SYMLINK,
          SYMLINKAT,
          IO_SETUP,
          IO_URING_SETUP,
          CONNECT,
          EXIT_GROUP ->
          0;
    };
  }

  /** The total length of the buffers of {@code writev(fd, buffers, count)}. */
  private static long bufferBytes(CallListener.Call call) throws IOException {
    long[] buffers = call.writtenBuffers();
    return IntStream.range(0, buffers.length / 2).mapToLong(i -> buffers[2 * i + 1]).sum();
  }

  private static long sourceFileSize(CallListener.Call call, int argIndex) throws IOException {
    return Files.size(call.procFile("fd/" + (int) call.argument(argIndex)));
  }

  /** Whether a call may open with O_DSYNC, judged without reading the caller's memory. */
  static boolean mayOpenSynchronously(CallListener.Call call) {
    if (call.syscall == SystemCall.OPEN || call.syscall == SystemCall.OPENAT) {
      long flags = call.argument(call.syscall == SystemCall.OPEN ? 1 : 2);
      return (flags & O_DSYNC) != 0;
    }
    return call.syscall == SystemCall.OPENAT2; // its flags are in the caller's memory
  }

  /**
   * The call's name as it appears in a {@linkplain SyscallStatistics call kind}, such as {@code
   * fsync}; empty if faults never target this call.
   */
  String kindName() {
    return switch (effect) {
      case OPEN -> {
        if (createsFile()) {
          yield "create";
        }
        yield hasOpenFlag(O_TRUNC) ? "truncate" : "";
      }
      case SYNC_ALL, ASYNCHRONOUS, CONNECT, EXIT, MAP, DUPLICATE, MKDIR, SYMLINK -> "";
      case SYNCHRONOUS_WRITE -> "write";
      case SYNC_RANGE -> "fsync";
      case WRITE, ALLOCATE, FSYNC, TRUNCATE, RENAME, LINK, UNLINK ->
          effect.name().toLowerCase(Locale.ROOT);
    };
  }

  boolean isWrite() {
    return effect == Effect.WRITE || effect == Effect.SYNCHRONOUS_WRITE;
  }

  boolean isSync() {
    return effect == Effect.FSYNC
        || effect == Effect.SYNC_RANGE
        || effect == Effect.SYNC_ALL
        || effect == Effect.SYNCHRONOUS_WRITE;
  }

  boolean isOnDeletedFile() {
    return file.toString().endsWith(" (deleted)");
  }

  boolean hasOpenFlag(int flag) {
    return effect == Effect.OPEN && (sizeOrFlags & flag) != 0;
  }

  boolean opensForWriting() {
    return hasOpenFlag(O_ACCMODE); // any access mode but O_RDONLY, which is 0
  }

  boolean createsFile() {
    return hasOpenFlag(O_CREAT)
        && !Files.exists(root.resolve(ROOT.relativize(file)), LinkOption.NOFOLLOW_LINKS);
  }
}
