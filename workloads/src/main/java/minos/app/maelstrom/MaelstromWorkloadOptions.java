package minos.app.maelstrom;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of Maelstrom that only some workloads use. */
final class MaelstromWorkloadOptions {
  @Option(
      names = "--availability",
      paramLabel = "SHARE",
      description =
          "Share of requests that must succeed: total, or a number from 0 to 1 (default: any).")
  private @Nullable String availability;

  @Option(
      names = "--consistency-models",
      paramLabel = "MODEL",
      description =
          "Consistency model of transactions, such as read-committed (default:"
              + " strict-serializable).")
  private @Nullable String consistency;

  @Option(
      names = "--max-txn-length",
      paramLabel = "N",
      description = "Greatest number of operations in a transaction (default: 4).")
  private @Nullable String transactionLength;

  @Option(
      names = "--max-writes-per-key",
      paramLabel = "N",
      description = "Number of writes to a key before a new one replaces it (default: 16).")
  private @Nullable String writesPerKey;

  @Option(
      names = "--topology",
      paramLabel = "NAME",
      description =
          "Neighbors suggested to each node: grid, line, tree, tree2, tree3, tree4 or total"
              + " (default: grid).")
  private @Nullable String topology;

  /**
   * Returns the value of {@code --set}; empty if no option was given.
   *
   * @param notes receives a line for each option that the workload does not use
   */
  String settings(String workload, List<String> notes) throws BadArguments {
    BadArguments.unless(
        consistency == null || !consistency.contains(","),
        "--consistency-models %s: choose one, since the strongest includes the others"
            .formatted(consistency));
    Map<String, String> given = new TreeMap<>();
    put(given, "consistency", consistency);
    put(given, "max-txn-length", transactionLength);
    put(given, "max-writes-per-key", writesPerKey);
    put(given, "topology", topology);
    for (Workload each : InstalledExtensions.installed().workloads()) {
      if (each.name().equals(workload)) {
        given.keySet().stream()
            .filter(name -> !each.settings().containsKey(name))
            .map(name -> name.equals("consistency") ? "consistency-models" : name)
            .forEach(name -> notes.add("--" + name + " has no effect on workload " + workload));
        given.keySet().retainAll(each.settings().keySet());
      }
    }
    put(given, WorkloadSettings.AVAILABILITY, availability);
    return given.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(","));
  }

  private static void put(Map<String, String> given, String name, @Nullable String value) {
    if (value != null) {
      given.put(name, value);
    }
  }
}
