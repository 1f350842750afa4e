package minos.host.syscall;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Opens data files on a server's behalf and gives them high descriptor numbers. A seccomp filter
 * sees only a descriptor's number, and can then tell data files from sockets. So Minos need not
 * intercept the frequent writes to sockets.
 */
final class HighDescriptors {
  /**
   * The lowest high descriptor. The range ends at 1023, the limit of {@code select} and of the
   * usual RLIMIT_NOFILE.
   */
  static final int FIRST = 768;

  private static final int LAST = 1023;

  /**
   * Whether the kernel is Linux 5.19 or newer. On older kernels, a signal can restart the open
   * after Minos has already created the file.
   */
  static final boolean ARE_SUPPORTED =
      System.getProperty("os.version").matches("(5\\.19|[6-9]|\\d\\d)\\b.*");

  private static final int O_CLOEXEC = 0x80000;
  private static final Path OWN_PROCESS = Path.of("/proc/self");

  private HighDescriptors() {}

  /**
   * Whether Minos can open files for the caller with the same effect (credentials, umask, mounts).
   */
  static boolean canOpenFor(CallListener.Call call) throws IOException {
    List<String> callerStatus = status(call.procFile(""));
    List<String> minosStatus = status(OWN_PROCESS);
    return call.syscall != SystemCall.OPENAT2
        && credentials(callerStatus).equals(credentials(minosStatus))
        && !isStricter(umask(minosStatus), umask(callerStatus))
        && Files.isSameFile(call.procFile("ns/mnt"), OWN_PROCESS.resolve("ns/mnt"))
        && Files.isSameFile(call.procFile("root"), OWN_PROCESS.resolve("root"));
  }

  /**
   * Answers an intercepted system call that opens a file for writing.
   *
   * @return whether the caller was kept from getting a low descriptor: either it gets a high one,
   *     or the file cannot be opened
   */
  static boolean openFor(CallListener.Call call, FileCall openCall) throws IOException {
    OptionalInt fd = findFreeFd(call);
    // Only regular files: opening a pipe would block.
    if (fd.isEmpty() || !opensRegularFile(openCall)) {
      call.proceed();
      return false;
    }
    int flags = (int) openCall.sizeOrFlags();

    int requestedMode = (int) call.argument(modeArgumentIndex(call.syscall));
    int mode = requestedMode & ~umask(status(call.procFile("")));
    int localDescriptor = Libc.open(FileCall.rawPath(call), flags | O_CLOEXEC, mode);
    if (localDescriptor < 0) {
      call.proceed(); // let the kernel report the error
      return true;
    }
    return call.completeWithFd(localDescriptor, fd.getAsInt(), flags & O_CLOEXEC);
  }

  private static int modeArgumentIndex(SystemCall syscall) {
    if (syscall == SystemCall.CREAT) {
      return 1;
    }
    return syscall == SystemCall.OPEN ? 2 : 3;
  }

  private static boolean opensRegularFile(FileCall openCall) {
    return openCall.createsFile()
        || openCall.hasOpenFlag(FileCall.O_TMPFILE)
        || Files.isRegularFile(openCall.file(), LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Finds a free high descriptor. Empty if the caller relies on getting the lowest free number, as
   * after {@code close(1)}. Also empty if so many are open that the kernel could give the same
   * number to another thread.
   */
  private static OptionalInt findFreeFd(CallListener.Call call) {
    boolean areStandardFdsOpen = IntStream.of(0, 1, 2).allMatch(fd -> isOpen(call, fd));
    return areStandardFdsOpen && hasFewDescriptors(call)
        ? IntStream.rangeClosed(FIRST, LAST).filter(fd -> !isOpen(call, fd)).findFirst()
        : OptionalInt.empty();
  }

  /**
   * Whether Minos assigned the call's descriptor. The kernel would not pick a high number while
   * lower numbers are free.
   */
  static boolean wasAssignedByMinos(CallListener.Call call) {
    return (int) call.argument(0) >= FIRST && hasFewDescriptors(call);
  }

  /** Whether the caller's own descriptors stay well below {@link #FIRST}; checks three samples. */
  private static boolean hasFewDescriptors(CallListener.Call call) {
    return IntStream.of(FIRST - 256, FIRST - 128, FIRST - 1).noneMatch(fd -> isOpen(call, fd));
  }

  private static boolean isOpen(CallListener.Call call, int fd) {
    // Faster than Files.exists, which creates an exception for each missing file.
    return call.procFile("fd/" + fd).toFile().exists();
  }

  private static List<String> status(Path process) throws IOException {
    return Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1);
  }

  private static List<String> credentials(List<String> status) {
    return List.of(
        field(status, "Uid:"),
        field(status, "Gid:"),
        field(status, "Groups:"),
        field(status, "CapEff:"));
  }

  private static int umask(List<String> status) {
    return Integer.parseInt(field(status, "Umask:"), 8);
  }

  private static boolean isStricter(int umask, int otherUmask) {
    return (umask & ~otherUmask) != 0;
  }

  private static String field(List<String> status, String name) {
    return status.stream()
        .filter(line -> line.startsWith(name))
        .findFirst()
        .orElseThrow()
        .substring(name.length())
        .strip();
  }
}
