package minos.cluster;

import java.util.Map;
import java.util.OptionalLong;

/**
 * A server that exited without an injected fault, or violated its protocol.
 *
 * @param sentence a description that begins with the node name
 * @param status the exit status, such as {@code exited with code 1}
 * @param nanos the time of the exit, by {@link minos.time.RealTime#systemNanos}; in the result of a
 *     run, relative to the run's start
 * @param output the server's last output
 * @param coreStack the stack in the core dump; empty if there is no dump
 */
public record ServerExit(
    String node,
    String sentence,
    String status,
    OptionalLong nanos,
    String output,
    String coreStack) {
  /** Shells and Java report a signal as 128 plus its number. */
  private static final Map<String, String> SIGNALS =
      Map.of(
          "132", "SIGILL", "133", "SIGTRAP", "134", "SIGABRT", "135", "SIGBUS", "136", "SIGFPE",
          "137", "SIGKILL", "139", "SIGSEGV", "141", "SIGPIPE");

  /** Creates an exit from a sentence, for a cluster that reports no further details. */
  public static ServerExit fromSentence(String sentence) {
    return new ServerExit(
        sentence.split("\\W", 2)[0], sentence, "", OptionalLong.empty(), sentence, "");
  }

  /** The exit status, or the name of the signal that ended the server. */
  public String cause() {
    return SIGNALS.getOrDefault(status.substring(status.lastIndexOf(' ') + 1), status);
  }

  public ServerExit withSentence(String other) {
    return new ServerExit(node, other, status, nanos, output, coreStack);
  }

  public ServerExit withCoreStack(String stack) {
    return new ServerExit(node, sentence, status, nanos, output, stack);
  }

  /** A copy whose time is relative to the given origin. */
  public ServerExit relativeTo(long originNanos) {
    return new ServerExit(
        node,
        sentence,
        status,
        nanos.stream().map(it -> it - originNanos).findFirst(),
        output,
        coreStack);
  }
}
