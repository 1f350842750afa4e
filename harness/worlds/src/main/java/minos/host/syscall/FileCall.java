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
 * A system call with its files.
 *
 * @param file its name; the root if the call has none
 * @param other the new name, for a rename or a link; for a descriptor, a name that is valid even if
 *     the file was renamed or removed; else the same
 * @param amount the flags of an open, the new size of a truncation, or the bytes of a write
 * @param root in which Minos finds these names
 */
record FileCall(Effect effect, Path file, Path other, long amount, Path root) {
  static final int WRITE_MODES = 3;
  static final int CREATE = 0x40;
  static final int EXCLUSIVE = 0x80;
  static final int TRUNCATE = 0x200;

  /** O_DSYNC, which is a part of O_SYNC. */
  static final int SYNCHRONOUS = 0x1000;

  /** A part of O_TMPFILE. */
  static final int UNNAMED = 0x400000;

  private static final int WRITE_ONLY = 1;
  private static final int AT_FDCWD = -100;
  private static final int PATH_MAX = 4096;
  private static final int IOV_MAX = 1024;
  private static final int MS_SYNC = 4;
  private static final Path ROOT = Path.of("/");
  private static final Pattern OWN_PROCESS =
      Pattern.compile("^/(proc/(thread-)?self/|dev/(?=fd/))");

  /**
   * Empty if the call touches nothing in the folder.
   *
   * @throws IOException if the caller is gone, or may not be looked at
   */
  static Optional<FileCall> of(CallListener.Call call, Path folder, boolean isInContainer)
      throws IOException {
    SystemCall which = call.which;
    Path root = isInContainer ? call.proc("root") : ROOT;
    if (which == SystemCall.MSYNC) {
      // Without MS_SYNC it only begins to write.
      return (call.argument(2) & MS_SYNC) == 0
          ? Optional.empty()
          : MappedRange.of(call, folder).stream()
              .findFirst()
              .map(range -> new FileCall(which.effect, range.file(), range.file(), 0, root));
    }
    if (which.target == SystemCall.Target.NONE) {
      return Optional.of(new FileCall(which.effect, ROOT, ROOT, 0, root));
    }
    try {
      boolean isOpen = which.target == SystemCall.Target.DESCRIPTOR;
      Path open = call.proc("fd/" + call.descriptor());
      Path file = isOpen ? Files.readSymbolicLink(open) : path(call, 0, isInContainer);
      boolean hasTwo = which.effect == Effect.RENAME || which.effect == Effect.LINK;
      Path other = hasTwo ? path(call, 1, isInContainer) : isOpen ? open : file;
      if (!file.startsWith(folder) && !other.startsWith(folder)) {
        return Optional.empty();
      }
      boolean syncs =
          which.effect == Effect.WRITE && !isInContainer && OpenDescriptor.of(call).isSynchronous();
      return Optional.of(
          new FileCall(
              syncs ? Effect.SYNCHRONOUS_WRITE : which.effect, file, other, amount(call), root));
    } catch (FileSystemException e) {
      if (e instanceof AccessDeniedException && !Files.isReadable(call.proc("root"))) {
        throw e;
      }
      return Optional.empty(); // a bad path or descriptor: the call will fail, too
    }
  }

  /** A name in the arguments, in which {@code /proc/self} still means the caller. */
  private static String name(CallListener.Call call, int position, Charset charset)
      throws IOException {
    String text = new String(call.memory(position, PATH_MAX), charset);
    return OWN_PROCESS
        .matcher(text.substring(0, Math.max(0, text.indexOf(0))))
        .replaceFirst(call.proc("") + "/");
  }

  /**
   * The first or the second name in the arguments, without links in its folders. Those of a
   * container stay, since they would lead to files of this machine.
   */
  private static Path path(CallListener.Call call, int ordinal, boolean isInContainer)
      throws IOException {
    boolean hasFolder = call.which.target == SystemCall.Target.PATH_AT;
    int position = call.which.first + (hasFolder ? 2 * ordinal + 1 : ordinal);
    Path from = base(call, position);
    Path name = Path.of(name(call, position, StandardCharsets.UTF_8));
    if (isInContainer) {
      return (name.isAbsolute() ? name : Files.readSymbolicLink(from).resolve(name)).normalize();
    }
    Path named = from.resolve(name);
    if (call.which.effect == Effect.OPEN && Files.isSymbolicLink(named)) {
      return named.toRealPath();
    }
    Path parent = named.getParent();
    return parent == null ? named : parent.toRealPath().resolve(named.getFileName());
  }

  /** The folder in which a relative name begins. */
  private static Path base(CallListener.Call call, int position) {
    int base =
        call.which.target == SystemCall.Target.PATH_AT
            ? (int) call.argument(position - 1)
            : AT_FDCWD;
    return call.proc(base == AT_FDCWD ? "cwd" : "fd/" + base);
  }

  /** The first name for a call of Minos, byte for byte: it need not be UTF-8. */
  static byte[] exactName(CallListener.Call call) throws IOException {
    int position = call.which.target == SystemCall.Target.PATH_AT ? 1 : 0;
    String name = name(call, position, StandardCharsets.ISO_8859_1) + '\0';
    return (name.startsWith("/") ? name : base(call, position) + "/" + name)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private static long amount(CallListener.Call call) throws IOException {
    return switch (call.which) {
      case OPEN, TRUNCATE, FTRUNCATE -> call.argument(1);
      case OPENAT, WRITE, PWRITE -> call.argument(2);
      case OPENAT2 -> call.numbers(2, 1)[0];
      case CREAT -> WRITE_ONLY | CREATE | TRUNCATE;
      case WRITEV, PWRITEV, PWRITEV2 -> bufferBytes(call);
      // Programs ask for more than there is, to copy a whole file.
      case SENDFILE -> Math.clamp(call.argument(3), 0, sourceBytes(call, 1));
      case COPY_FILE_RANGE -> Math.clamp(call.argument(4), 0, sourceBytes(call, 0));
      case SPLICE -> Math.clamp(call.argument(4), 0, Integer.MAX_VALUE);
      default -> 0;
    };
  }

  private static long bufferBytes(CallListener.Call call) throws IOException {
    int buffers = Math.clamp(call.argument(2), 0, IOV_MAX);
    long[] addressesAndLengths = call.numbers(1, 2 * buffers);
    return IntStream.range(0, buffers).mapToLong(at -> addressesAndLengths[2 * at + 1]).sum();
  }

  private static long sourceBytes(CallListener.Call call, int position) throws IOException {
    return Files.size(call.proc("fd/" + (int) call.argument(position)));
  }

  /** Whether a call opens with O_DSYNC, as far as that is known without the caller's memory. */
  static boolean mayOpenSynchronously(CallListener.Call call) {
    if (call.which == SystemCall.OPEN || call.which == SystemCall.OPENAT) {
      return (call.argument(call.which == SystemCall.OPEN ? 1 : 2) & SYNCHRONOUS) != 0;
    }
    return call.which == SystemCall.OPENAT2;
  }

  /** As in kinds of calls; empty if it is no crash point. */
  String name() {
    return switch (effect) {
      case OPEN -> creates() ? "create" : has(TRUNCATE) ? "truncate" : "";
      case SYNC_ALL, ASYNCHRONOUS, CONNECT, MAP, DUPLICATE, MKDIR, SYMLINK -> "";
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

  boolean has(int flag) {
    return effect == Effect.OPEN && (amount & flag) != 0;
  }

  boolean creates() {
    return has(CREATE)
        && !Files.exists(root.resolve(ROOT.relativize(file)), LinkOption.NOFOLLOW_LINKS);
  }
}
