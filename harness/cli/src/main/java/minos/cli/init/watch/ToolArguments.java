package minos.cli.init.watch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.local.LocalProgram;

/** A cursor over the arguments of a {@code curl} or {@code grpcurl} command. */
final class ToolArguments {
  /**
   * Matches an unquoted URL with a port, such as {@code localhost:8001/set?k=1&v=2}, as is common
   * in READMEs. A shell would end the command at its {@code &}.
   */
  private static final Pattern UNQUOTED_URL = Pattern.compile(" [\\w:/.]+:\\d+/[^\\s'\"]*");

  private final Deque<String> arguments;

  ToolArguments(List<String> arguments) {
    this.arguments = new ArrayDeque<>(arguments);
  }

  /** Splits the command with bash, stubbing out curl and grpcurl so that nothing is sent. */
  static ToolArguments split(String command) {
    // In unquoted URLs, replace & and \& with '&'.
    String escaped =
        UNQUOTED_URL
            .matcher(command)
            .replaceAll(url -> Matcher.quoteReplacement(url.group().replaceAll("\\\\?&", "'&'")));
    // The stubs print their arguments, each ended by NUL. All other output is discarded.
    String script =
        """
        exec 3>&1 >/dev/null 2>&1
        curl() { printf '%s\\0' "$@" >&3; }
        grpcurl() { curl "$@"; }
        """
            + escaped;
    Duration timeout = WatchedCluster.QUIET_PERIOD;
    return new ToolArguments(
        List.of(LocalProgram.of("bash", "-c", script).run(timeout).output().split("\0")));
  }

  boolean hasNext() {
    return !arguments.isEmpty();
  }

  String next() {
    return arguments.removeFirst();
  }

  /** Pushes back the rest of an argument, such as {@code PUT} in {@code -XPUT}. */
  void pushBack(String rest) {
    arguments.addFirst(rest);
  }

  /**
   * Consumes an option's value and joins its lines. Returns "" at the end, because splitting drops
   * a trailing empty argument.
   */
  String nextValue() {
    return hasNext() ? next().replaceAll("\\s*\\n\\s*", " ") : "";
  }

  /** Like {@link #nextValue}, for a request body, which must not come from a file. */
  String nextBody(String option) {
    String data = nextValue();
    if (data.startsWith("@")) {
      throw new IllegalArgumentException(
          option + " " + data + " reads a file; put its content into the command");
    }
    return data;
  }

  static IllegalArgumentException unknownOption(String option) {
    return new IllegalArgumentException(
        "Minos does not understand the option "
            + option
            + "; drop it, or begin the command with 'env' to run it as it is");
  }
}
