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
   * Translates these options to a value for Minos's {@code --set}; empty if no option was given.
   *
   * @param notes receives a line for each option that the workload does not use
   */
  String settings(String workload, List<String> notes) throws BadArguments {
    BadArguments.unless(
        consistency == null || !consistency.contains(","),
        "--consistency-models %s: choose one, since the strongest includes the others"
            .formatted(consistency));
    Map<String, String> settings = new TreeMap<>();
    putIfSet(settings, "consistency", consistency);
    putIfSet(settings, "max-txn-length", transactionLength);
    putIfSet(settings, "max-writes-per-key", writesPerKey);
    putIfSet(settings, "topology", topology);
    for (Workload each : InstalledExtensions.fromClassPath().workloads()) {
      if (each.name().equals(workload)) {
        settings.keySet().stream()
            .filter(name -> !each.settings().containsKey(name))
            .map(MaelstromWorkloadOptions::optionName)
            .forEach(name -> notes.add("--" + name + " has no effect on workload " + workload));
        settings.keySet().retainAll(each.settings().keySet());
      }
    }
    putIfSet(settings, WorkloadSettings.AVAILABILITY, availability); // applies to every workload
    return settings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(","));
  }

  private static String optionName(String setting) {
    return setting.equals("consistency") ? "consistency-models" : setting;
  }

  private static void putIfSet(Map<String, String> settings, String name, @Nullable String value) {
    if (value != null) {
      settings.put(name, value);
    }
  }
}
