package minos.cluster;

import java.util.Map;
import java.util.OptionalLong;

/**
 * A server that has ended, or violated its protocol, although no fault had ended it.
 *
 * @param sentence begins with the name of the node
 * @param status such as {@code exited with code 1}
 * @param nanos when, by {@link minos.time.RealTime#systemNanos}; in the result of a run, since that
 *     began
 * @param output the end of what it has printed
 * @param coreStack the stack in its core dump; empty without one
 */
public record ServerExit(
    String node,
    String sentence,
    String status,
    OptionalLong nanos,
    String output,
    String coreStack) {
  /** A shell and Java report a signal as 128 and its number. */
  private static final Map<String, String> SIGNALS =
      Map.of(
          "132", "SIGILL", "133", "SIGTRAP", "134", "SIGABRT", "135", "SIGBUS", "136", "SIGFPE",
          "137", "SIGKILL", "139", "SIGSEGV", "141", "SIGPIPE");

  /** For a cluster that describes its exits only in words. */
  public static ServerExit described(String sentence) {
    return new ServerExit(
        sentence.split("\\W", 2)[0], sentence, "", OptionalLong.empty(), sentence, "");
  }

  /** Its status, or the name of the signal that ended it. */
  public String cause() {
    return SIGNALS.getOrDefault(status.substring(status.lastIndexOf(' ') + 1), status);
  }

  public ServerExit describedAs(String other) {
    return new ServerExit(node, other, status, nanos, output, coreStack);
  }

  public ServerExit withCoreStack(String stack) {
    return new ServerExit(node, sentence, status, nanos, output, stack);
  }

  /** A copy whose time counts from another moment. */
  public ServerExit since(long originNanos) {
    return new ServerExit(
        node,
        sentence,
        status,
        nanos.stream().map(it -> it - originNanos).findFirst(),
        output,
        coreStack);
  }
}
