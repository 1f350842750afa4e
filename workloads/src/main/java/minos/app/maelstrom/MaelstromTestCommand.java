package minos.app.maelstrom;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.InstalledExtensions;
import minos.local.ShellText;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.text.MinosCommandName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code minos maelstrom test}: converts Maelstrom's options to a command of Minos, prints that
 * command and runs it.
 */
@Command(
    name = "test",
    header = "Test a program with Maelstrom's options.",
    description = {
      "",
      "Prints the 'minos run' command that does the same, and runs it. Defaults are those of"
          + " Maelstrom.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:valid, and every fault took effect and was healed",
      "1:a requirement of the workload is violated",
      "2:unknown: something could not be checked or verified",
      "254:bad arguments",
      "255:Minos itself failed, or the servers did not start"
    },
    footer = {
      "  minos maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10",
      "  minos maelstrom test -w broadcast --bin ./node --node-count 25 \\",
      "      --time-limit 20 --rate 100 --latency 100",
      "  minos maelstrom test -w txn-rw-register --bin ./node --node-count 2 \\",
      "      --concurrency 2n --rate 1000 --consistency-models read-committed \\",
      "      --availability total --nemesis partition"
    })
public final class MaelstromTestCommand implements Callable<Integer> {
  private static final int DEFAULT_NODE_COUNT = 5;
  private static final String UNICODE_DASHES = "\u2012-\u2015\u2212";

  private final Console console;

  @SuppressWarnings("NullAway.Init") // set by picocli
  @Spec
  private CommandSpec spec;

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      defaultValue = "lin-kv",
      description = "Workload (default: ${DEFAULT-VALUE}).")
  private String workload = "";

  @Option(
      names = "--bin",
      paramLabel = "FILE",
      required = true,
      description = "Program that runs a node.")
  private String bin = "";

  @Parameters(
      arity = "0..*",
      paramLabel = "ARG",
      description = "Arguments of the program, after --.")
  private List<String> arguments = new ArrayList<>();

  @Option(names = "--node-count", paramLabel = "N", description = "Number of nodes (default: 5).")
  private @Nullable Integer nodeCount;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long clients send requests (default: ${DEFAULT-VALUE}).")
  private double timeLimit;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "5",
      description = "Requests per second, over all clients (default: ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--concurrency",
      paramLabel = "N|Nn",
      defaultValue = "1n",
      description =
          "Number of clients: 10, or 2n for two for each node (default: ${DEFAULT-VALUE}).")
  private String concurrency = "";

  @Option(
      names = "--latency",
      paramLabel = "MILLIS",
      defaultValue = "0",
      description = "Mean latency between nodes (default: ${DEFAULT-VALUE}).")
  private double latency;

  @Option(
      names = "--latency-dist",
      paramLabel = "TYPE",
      defaultValue = "constant",
      description = "constant, uniform or exponential (default: ${DEFAULT-VALUE}).")
  private String latencyDistribution = "";

  @Option(
      names = "--nemesis",
      paramLabel = "FAULTS",
      defaultValue = "none",
      description = "partition, or any fault of minos list (default: ${DEFAULT-VALUE}).")
  private String nemesis = "";

  @Option(
      names = "--nemesis-interval",
      paramLabel = "SECONDS",
      description = "Average time from one fault to the next (default: 8, less in short tests).")
  private @Nullable Double nemesisInterval;

  @Option(
      names = "--key-count",
      paramLabel = "N",
      description = "Number of keys in use at the same time (default: 5).")
  private @Nullable Integer keyCount;

  @Option(
      names = "--test-count",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of tests (default: ${DEFAULT-VALUE}).")
  private int testCount;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed of the first test (default: new each run).")
  private @Nullable Long seed;

  @Option(
      names = "--results",
      paramLabel = "DIR",
      description = "Folder of recorded runs (default: that of minos run).")
  private @Nullable String results;

  @Mixin private MaelstromWorkloadOptions workloadOptions = new MaelstromWorkloadOptions();

  @Mixin private IgnoredMaelstromOptions ignoredOptions = new IgnoredMaelstromOptions();

  public MaelstromTestCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments {
    List<String> notes = new ArrayList<>();
    List<String> runArguments = runArguments(notes);
    notes.addAll(ignoredOptions.notes());
    notes.forEach(note -> console.complain("note: " + note));
    console.say(MinosCommandName.get() + " " + ShellText.quoteAll(runArguments));
    return spec.root().commandLine().execute(runArguments.toArray(String[]::new));
  }

  private List<String> runArguments(List<String> notes) throws BadArguments {
    rejectUnicodeDashes();
    int nodes =
        nodeCount == null ? ignoredOptions.nodeCount().orElse(DEFAULT_NODE_COUNT) : nodeCount;
    List<String> runArguments = new ArrayList<>(List.of("run", "--system", "maelstrom"));
    addOption(runArguments, "--workload", workload);
    addOption(runArguments, "--program", programArgument());
    addOption(runArguments, "--nodes", nodes);
    addOption(runArguments, "--time", formatMillis("--time-limit", 1000 * timeLimit));
    BadArguments.unless(rate > 0, "--rate " + rate + ": must be greater than 0");
    String rateWithoutPointZero = Double.toString(rate).replaceFirst("\\.0$", "");
    addOption(runArguments, "--rate", rateWithoutPointZero);
    addOption(runArguments, "--concurrency", clientCount(nodes));
    addOption(runArguments, "--latency", latencyArgument());
    addOption(runArguments, "--faults", nemesis);
    if (nemesisInterval != null && !nemesis.equals("none")) {
      addOption(
          runArguments,
          "--fault-interval",
          formatMillis("--nemesis-interval", 1000 * nemesisInterval));
    }
    addOption(runArguments, "--keys", keyCount);
    String settings = workloadOptions.settings(workload, notes);
    if (!settings.isEmpty()) {
      addOption(runArguments, "--set", settings);
    }
    if (testCount != 1) {
      addOption(runArguments, "--runs", testCount);
    }
    addOption(runArguments, "--seed", seed);
    addOption(runArguments, "--results", results);
    return runArguments;
  }

  /**
   * Rejects options that start with a Unicode dash, typically pasted from a web page. They would
   * otherwise be silently passed to the program.
   */
  private void rejectUnicodeDashes() throws BadArguments {
    for (String argument : arguments) {
      BadArguments.unless(
          !argument.matches("-?[" + UNICODE_DASHES + "].*"),
          "%s: begins with a dash instead of hyphens, as copied from a web page; type --%s"
              .formatted(argument, argument.replaceFirst("^[-" + UNICODE_DASHES + "]+", "")));
    }
  }

  /** Adds an option, unless it has no value. */
  private static void addOption(List<String> runArguments, String option, @Nullable Object value) {
    if (value != null) {
      runArguments.add(option);
      runArguments.add(value.toString());
    }
  }

  /**
   * Returns the value of {@code --latency}. Passes 0 explicitly, because Minos's default network
   * reorders messages and Maelstrom's does not.
   */
  private String latencyArgument() throws BadArguments {
    if (latency == 0) {
      return "0s";
    }
    String mean = formatMillis("--latency", latency);
    return latencyDistribution.equals("constant") ? mean : latencyDistribution + ":" + mean;
  }

  /**
   * Returns the value of {@code --program}. A bare file name gets {@code ./}, since Maelstrom's
   * {@code --bin} does not search the PATH.
   */
  private String programArgument() throws BadArguments {
    Path program = Path.of(bin);
    BadArguments.unless(Files.isRegularFile(program), "--bin " + bin + ": there is no such file");
    BadArguments.unless(
        Files.isExecutable(program),
        "--bin %s: the file is not executable; run: chmod +x %s".formatted(bin, bin));
    String executable = program.getParent() == null ? "./" + bin : bin;
    return ShellText.quoteAll(Stream.concat(Stream.of(executable), arguments.stream()).toList());
  }

  /** Parses {@code --concurrency}: {@code 10} means 10 clients, and {@code 2n} means 2 per node. */
  private int clientCount(int nodes) throws BadArguments {
    BadArguments.unless(
        concurrency.matches("[1-9][0-9]{0,4}n?"),
        "--concurrency "
            + concurrency
            + ": must be a number of clients such as 10, or 2n for two"
            + " for each node");
    int number = Integer.parseInt(concurrency.replace("n", ""));
    return concurrency.endsWith("n") ? number * nodes : number;
  }

  /** Formats a duration for {@code minos run}: {@code 1500ms} for 1500, {@code 2s} for 2000. */
  private static String formatMillis(String option, double millis) throws BadArguments {
    BadArguments.unless(millis >= 1 && Double.isFinite(millis), option + ": must be at least 1 ms");
    return String.format(Locale.ROOT, "%dms", Math.round(millis)).replaceFirst("000ms$", "s");
  }

  /** The options of Maelstrom that only some workloads use. */
  private static final class MaelstromWorkloadOptions {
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

    private static void putIfSet(
        Map<String, String> settings, String name, @Nullable String value) {
      if (value != null) {
        settings.put(name, value);
      }
    }
  }

  /**
   * Options of Maelstrom that Minos ignores, or uses only in part. They are accepted, with a note.
   */
  private static final class IgnoredMaelstromOptions {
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
}
