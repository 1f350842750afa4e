package minos.host.syscall;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system calls that a {@link Supervisor} may intercept, with their x86-64 and arm64 numbers; -1
 * if arm64 lacks the call. arm64 is untested. A constant's fifth argument, if any, is the {@link
 * #targetArgument}.
 */
enum SystemCall {
  WRITE(Effect.WRITE, 1, 64, Target.DESCRIPTOR),
  WRITEV(Effect.WRITE, 20, 66, Target.DESCRIPTOR),
  PWRITE(Effect.WRITE, 18, 68, Target.DESCRIPTOR),
  PWRITEV(Effect.WRITE, 296, 70, Target.DESCRIPTOR),
  PWRITEV2(Effect.WRITE, 328, 287, Target.DESCRIPTOR),
  SENDFILE(Effect.WRITE, 40, 71, Target.DESCRIPTOR),
  SPLICE(Effect.WRITE, 275, 76, Target.DESCRIPTOR, 2),
  COPY_FILE_RANGE(Effect.WRITE, 326, 285, Target.DESCRIPTOR, 2),
  MMAP(Effect.MAP, 9, 222, Target.DESCRIPTOR, 4),
  DUP(Effect.DUPLICATE, 32, 23, Target.DESCRIPTOR),
  DUP2(Effect.DUPLICATE, 33, -1, Target.DESCRIPTOR),
  DUP3(Effect.DUPLICATE, 292, 24, Target.DESCRIPTOR),
  FCNTL(Effect.DUPLICATE, 72, 25, Target.DESCRIPTOR),
  FALLOCATE(Effect.ALLOCATE, 285, 47, Target.DESCRIPTOR),
  OPEN(Effect.OPEN, 2, -1, Target.PATH),
  CREAT(Effect.OPEN, 85, -1, Target.PATH),
  OPENAT(Effect.OPEN, 257, 56, Target.PATH_AT),
  OPENAT2(Effect.OPEN, 437, 437, Target.PATH_AT),
  FSYNC(Effect.FSYNC, 74, 82, Target.DESCRIPTOR),
  FDATASYNC(Effect.FSYNC, 75, 83, Target.DESCRIPTOR),
  MSYNC(Effect.SYNC_RANGE, 26, 227, Target.NONE),
  SYNC(Effect.SYNC_ALL, 162, 81, Target.NONE),
  SYNCFS(Effect.SYNC_ALL, 306, 267, Target.NONE),
  TRUNCATE(Effect.TRUNCATE, 76, 45, Target.PATH),
  FTRUNCATE(Effect.TRUNCATE, 77, 46, Target.DESCRIPTOR),
  RENAME(Effect.RENAME, 82, -1, Target.PATH),
  RENAMEAT(Effect.RENAME, 264, 38, Target.PATH_AT),
  RENAMEAT2(Effect.RENAME, 316, 276, Target.PATH_AT),
  LINK(Effect.LINK, 86, -1, Target.PATH),
  LINKAT(Effect.LINK, 265, 37, Target.PATH_AT),
  UNLINK(Effect.UNLINK, 87, -1, Target.PATH),
  UNLINKAT(Effect.UNLINK, 263, 35, Target.PATH_AT),
  RMDIR(Effect.UNLINK, 84, -1, Target.PATH),
  MKDIR(Effect.MKDIR, 83, -1, Target.PATH),
  MKDIRAT(Effect.MKDIR, 258, 34, Target.PATH_AT),
  SYMLINK(Effect.SYMLINK, 88, -1, Target.PATH, 1),
  SYMLINKAT(Effect.SYMLINK, 266, 36, Target.PATH_AT, 1),
  IO_SETUP(Effect.ASYNCHRONOUS, 206, 0, Target.NONE),
  IO_URING_SETUP(Effect.ASYNCHRONOUS, 425, 425, Target.NONE),
  CONNECT(Effect.CONNECT, 42, 203, Target.NONE),
  EXIT_GROUP(Effect.EXIT, 231, 94, Target.NONE);

  static final boolean IS_X86 = System.getProperty("os.arch").matches("amd64|x86_64");
  static final boolean IS_ARM = System.getProperty("os.arch").equals("aarch64");

  /** The numbers of prctl, seccomp and sendmsg, for {@code filter.pl}, which launches servers. */
  static final String LAUNCHER_CALL_NUMBERS = IS_X86 ? "157,317,46" : "167,277,211";

  private static final Map<Integer, SystemCall> BY_NUMBER =
      Stream.of(values())
          .filter(call -> call.number >= 0)
          .collect(Collectors.toMap(call -> call.number, call -> call));

  /** What a call does. */
  enum Effect {
    WRITE,
    /** A write with O_DSYNC, O_SYNC or RWF_DSYNC. */
    SYNCHRONOUS_WRITE,
    MAP,
    DUPLICATE,
    MKDIR,
    SYMLINK,
    ALLOCATE,
    OPEN,
    FSYNC,
    SYNC_RANGE,
    SYNC_ALL,
    TRUNCATE,
    RENAME,
    LINK,
    UNLINK,
    /** Sets up AIO or io_uring, whose I/O bypasses seccomp. */
    ASYNCHRONOUS,
    CONNECT,
    EXIT
  }

  /** How the arguments name a file; a rename and a link name their second file in the same way. */
  enum Target {
    NONE,
    DESCRIPTOR,
    PATH,
    /** A dirfd and a path. */
    PATH_AT
  }

  final Effect effect;
  final int number;
  final Target target;

  /** The index of the first argument that names the target. */
  final int targetArgument;

  SystemCall(Effect effect, int x86Number, int armNumber, Target target) {
    this(effect, x86Number, armNumber, target, /* targetArgument= */ 0);
  }

  SystemCall(Effect effect, int x86Number, int armNumber, Target target, int targetArgument) {
    this.targetArgument = targetArgument;
    this.effect = effect;
    // IS_ARM is not yet initialized while the constants are built.
    this.number = System.getProperty("os.arch").equals("aarch64") ? armNumber : x86Number;
    this.target = target;
  }

  /** Whether the call writes data from the caller's memory, and not from another file. */
  boolean writesFromMemory() {
    return Set.of(WRITE, PWRITE, WRITEV, PWRITEV, PWRITEV2).contains(this);
  }

  static SystemCall of(int number) {
    return Objects.requireNonNull(BY_NUMBER.get(number));
  }
}
