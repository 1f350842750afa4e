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
 * Opens data files on behalf of a server, and gives the server high descriptor numbers for them. A
 * filter sees only the number of a descriptor; so it can let the many writes to sockets pass, each
 * of which would otherwise wait for the supervisor.
 */
final class HighDescriptors {
  /**
   * The start of the range, which ends at the highest number that {@code select} and the usual
   * limit of open files allow.
   */
  static final int FIRST = 768;

  private static final int LAST = 1023;

  /**
   * Before Linux 5.19 a signal restarts the call, which then finds that the file to create exists
   * already.
   */
  static final boolean ARE_SUPPORTED =
      System.getProperty("os.version").matches("(5\\.19|[6-9]|\\d\\d)\\b.*");

  private static final int CLOSE_ON_EXEC = 0x80000;
  private static final Path SELF = Path.of("/proc/self");

  private HighDescriptors() {}

  /** Whether an open by Minos has the same effect as one by the caller. */
  static boolean canOpenFor(CallListener.Call call) throws IOException {
    List<String> theirs = status(call.proc(""));
    List<String> ours = status(SELF);
    return call.syscall != SystemCall.OPENAT2
        && credentials(theirs).equals(credentials(ours))
        && (umask(ours) & ~umask(theirs)) == 0
        && Files.isSameFile(call.proc("ns/mnt"), SELF.resolve("ns/mnt"))
        && Files.isSameFile(call.proc("root"), SELF.resolve("root"));
  }

  /**
   * Answers a call that opens a file for writing.
   *
   * @return false if the caller gets a low descriptor after all
   */
  static boolean open(CallListener.Call call, FileCall opening) throws IOException {
    OptionalInt number = freeNumber(call);
    // The open of a pipe would block.
    if (number.isEmpty()
        || !(opening.creates()
            || opening.hasOpenFlag(FileCall.UNNAMED)
            || Files.isRegularFile(opening.file(), LinkOption.NOFOLLOW_LINKS))) {
      call.proceed();
      return false;
    }
    int flags = (int) opening.amount();
    int position = call.syscall == SystemCall.CREAT ? 1 : call.syscall == SystemCall.OPEN ? 2 : 3;
    int mode = (int) call.argument(position) & ~umask(status(call.proc("")));
    int localDescriptor = Libc.open(FileCall.exactName(call), flags | CLOSE_ON_EXEC, mode);
    if (localDescriptor < 0) {
      call.proceed(); // so that the kernel gives the error
      return true;
    }
    return call.endWithCopyOf(localDescriptor, number.getAsInt(), flags & CLOSE_ON_EXEC);
  }

  /**
   * Empty if the caller relies on the lowest free number, as after {@code close(1)}, or has so many
   * descriptors that another of its threads could get the same number meanwhile.
   */
  private static OptionalInt freeNumber(CallListener.Call call) {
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

  private static boolean isOpen(CallListener.Call call, int number) {
    // Files.exists would create an exception for each free number, while the server waits.
    return call.proc("fd/" + number).toFile().exists();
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
