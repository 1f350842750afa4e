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
 * Opens data files on behalf of a server, with high descriptor numbers. A seccomp filter sees only
 * descriptor numbers, so this lets it pass the frequent socket writes without waiting for the
 * supervisor.
 */
final class HighDescriptors {
  /**
   * The lowest high descriptor. The range ends at 1023, the limit of {@code select} and of the
   * usual RLIMIT_NOFILE.
   */
  static final int FIRST = 768;

  private static final int LAST = 1023;

  /**
   * Before Linux 5.19 a signal restarts the call, which then finds that the file to create exists
   * already.
   */
  static final boolean ARE_SUPPORTED =
      System.getProperty("os.version").matches("(5\\.19|[6-9]|\\d\\d)\\b.*");

  private static final int O_CLOEXEC = 0x80000;
  private static final Path SELF = Path.of("/proc/self");

  private HighDescriptors() {}

  /** Whether an open by Minos has the same effect as one by the caller. */
  static boolean canOpenFor(CallListener.Call call) throws IOException {
    List<String> callerStatus = status(call.procFile(""));
    List<String> minosStatus = status(SELF);
    return call.syscall != SystemCall.OPENAT2
        && credentials(callerStatus).equals(credentials(minosStatus))
        && (umask(minosStatus) & ~umask(callerStatus)) == 0
        && Files.isSameFile(call.procFile("ns/mnt"), SELF.resolve("ns/mnt"))
        && Files.isSameFile(call.procFile("root"), SELF.resolve("root"));
  }

  /**
   * Answers a call that opens a file for writing.
   *
   * @return false if the caller gets a low descriptor instead
   */
  static boolean open(CallListener.Call call, FileCall openCall) throws IOException {
    OptionalInt fd = findFreeFd(call);
    // The open of a pipe would block.
    if (fd.isEmpty()
        || !(openCall.createsFile()
            || openCall.hasOpenFlag(FileCall.O_TMPFILE)
            || Files.isRegularFile(openCall.file(), LinkOption.NOFOLLOW_LINKS))) {
      call.proceed();
      return false;
    }
    int flags = (int) openCall.sizeOrFlags();
    int modeArgument =
        call.syscall == SystemCall.CREAT ? 1 : call.syscall == SystemCall.OPEN ? 2 : 3;
    int mode = (int) call.argument(modeArgument) & ~umask(status(call.procFile("")));
    int localDescriptor = Libc.open(FileCall.rawPath(call), flags | O_CLOEXEC, mode);
    if (localDescriptor < 0) {
      call.proceed(); // so that the kernel gives the error
      return true;
    }
    return call.completeWithFd(localDescriptor, fd.getAsInt(), flags & O_CLOEXEC);
  }

  /**
   * A free high descriptor. Empty if the caller relies on the lowest free one, as after {@code
   * close(1)}, or has so many that another thread could race for it.
   */
  private static OptionalInt findFreeFd(CallListener.Call call) {
    boolean isSafe =
        IntStream.of(0, 1, 2).allMatch(it -> isOpen(call, it)) && hasFewDescriptors(call);
    return isSafe
        ? IntStream.rangeClosed(FIRST, LAST).filter(it -> !isOpen(call, it)).findFirst()
        : OptionalInt.empty();
  }

  /**
   * Whether the call's descriptor must come from Minos: it is high, and the kernel still has lower
   * numbers to assign.
   */
  static boolean isFromMinos(CallListener.Call call) {
    return (int) call.argument(0) >= FIRST && hasFewDescriptors(call);
  }

  private static boolean hasFewDescriptors(CallListener.Call call) {
    return IntStream.of(FIRST - 256, FIRST - 128, FIRST - 1).noneMatch(it -> isOpen(call, it));
  }

  private static boolean isOpen(CallListener.Call call, int fd) {
    // Files.exists would create an exception for each free number, while the server waits.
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

  private static String field(List<String> status, String name) {
    return status.stream()
        .filter(line -> line.startsWith(name))
        .findFirst()
        .orElseThrow()
        .substring(name.length())
        .strip();
  }
}
