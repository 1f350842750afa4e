package minos.app.maelstrom;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import picocli.CommandLine.Option;

/**
 * Options of Maelstrom that Minos ignores, or uses only in part. They are accepted, with a note.
 */
final class IgnoredMaelstromOptions {
  @Option(
      names = "--nodes",
      paramLabel = "NAME,...",
      split = ",",
      hidden = true,
      description = "Names of nodes; only their number counts.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--log-stderr", hidden = true, description = "Always in the run's folder.")
  private boolean logStderr;

  @Option(
      names = {"--log-net-send", "--log-net-recv"},
      hidden = true,
      description = "Always in the run's folder.")
  private boolean logMessages;

  /** The number of nodes, if they are listed by name. */
  OptionalInt nodeCount() {
    return names.isEmpty() ? OptionalInt.empty() : OptionalInt.of(names.size());
  }

  /** One line for each given option, saying what to use instead. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (!names.isEmpty()) {
      notes.add("--nodes: only the number of names counts; the nodes are n0, n1, ...");
    }
    if (logStderr) {
      notes.add("--log-stderr is not needed: see nodes/n0/stderr in the run's folder");
    }
    if (logMessages) {
      notes.add(
          "--log-net-send and --log-net-recv are not needed: minos trace latest shows all"
              + " messages");
    }
    return notes;
  }
}
