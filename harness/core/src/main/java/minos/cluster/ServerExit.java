package minos.cluster;

import java.util.Map;
import java.util.OptionalLong;

/**
 * A server that exited without an injected fault, or violated its protocol.
 *
 * @param message a description that begins with the node name
 * @param status the exit status, such as {@code exited with code 1}
 * @param exitTimeNanos the exit time, from {@link minos.time.RealTime#systemNanos}. In a run's
 *     results, it is relative to the run's start
 * @param output the server's last output
 * @param coreDumpStack the stack in the core dump; empty if there is no dump
 */
public record ServerExit(
    String node,
    String message,
    String status,
    OptionalLong exitTimeNanos,
    String output,
    String coreDumpStack) {
  /** Shells and Java report a signal as 128 plus its number. */
  private static final Map<String, String> SIGNALS_BY_EXIT_CODE =
      Map.of(
          "132", "SIGILL", "133", "SIGTRAP", "134", "SIGABRT", "135", "SIGBUS", "136", "SIGFPE",
          "137", "SIGKILL", "139", "SIGSEGV", "141", "SIGPIPE");

  /** Creates an exit from a message alone, if the cluster has no details. */
  public static ServerExit fromMessage(String message) {
    String node = message.split("\\W", 2)[0]; // the first word
    return new ServerExit(
        node,
        message,
        /* status= */ "",
        /* exitTimeNanos= */ OptionalLong.empty(),
        /* output= */ message,
        /* coreDumpStack= */ "");
  }

  /** The exit status, or the name of the signal that ended the server. */
  public String cause() {
    String exitCode = status.substring(status.lastIndexOf(' ') + 1);
    return SIGNALS_BY_EXIT_CODE.getOrDefault(exitCode, status);
  }

  public ServerExit withMessage(String newMessage) {
    return new ServerExit(node, newMessage, status, exitTimeNanos, output, coreDumpStack);
  }

  public ServerExit withCoreStack(String stack) {
    return new ServerExit(node, message, status, exitTimeNanos, output, stack);
  }

  /** A copy whose time is relative to the given origin. */
  public ServerExit relativeTo(long originNanos) {
    return new ServerExit(
        node,
        message,
        status,
        exitTimeNanos.stream().map(it -> it - originNanos).findFirst(),
        output,
        coreDumpStack);
  }
}
