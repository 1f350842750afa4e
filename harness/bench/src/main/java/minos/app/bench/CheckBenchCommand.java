package minos.app.bench;

import static minos.app.bench.BenchHistories.displayName;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import minos.app.bench.WideBenchmark.Row;
import minos.app.bench.WideBenchmark.Timing;
import minos.app.bench.stores.SubjectTable;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.hard.HardTransactionGenerator;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.history.Columns;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.local.Folders;
import minos.model.CasRegister;
import minos.time.CpuTime;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench check}: measures how fast every model and check is with one thread. */
@Command(
    name = "check",
    description =
        "Times every model, level and check on one thread: small and large histories, unique and"
            + " repeated values, with and without timeouts and a wrong result. Prints the worst"
            + " rows first. Then checks some histories online.",
    mixinStandardHelpOptions = true)
final class CheckBenchCommand implements Callable<Integer> {

  private static final int DEFAULT_OPS = 10_000;
  private static final int PEER_OPS = 1_000_000;
  private static final int MIN_OPS = 100;
  private static final int ELLE_ROUNDS = 5;
  private static final int TRANSACTION_CLIENTS = 20;
  private static final long SEED = 1;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final Duration CHECK_TIME_LIMIT = Duration.ofSeconds(20);

  private final BenchOutput out;
  private final RealTime clock = new RealTime();

  @Option(
      names = "--logs",
      paramLabel = "DIR",
      description = "Also check all of Jepsen's logs (.log) of cas-registers in this folder.")
  private @Nullable Path logFolder;

  @Option(
      names = "--ops",
      description =
          "Number of operations in the large histories (default: 10000; with --peer, 1000000).")
  private @Nullable Integer ops;

  @Option(
      names = "--seeds",
      defaultValue = "1",
      description =
          "Number of histories for each row; the worst is reported (default: ${DEFAULT-VALUE}).")
  private int seeds = 1;

  @Option(
      names = "--peer",
      paramLabel = "COMMAND",
      description =
          "Only check some of the histories, with Minos and with this shell command, and compare"
              + " the times. In it, {} is a file of JSON lines and {model} the name of its model;"
              + " it exits with 0 if the history is linearizable, and with 1 if not.")
  private @Nullable String peerCommand;

  @Option(
      names = "--elle-cp",
      paramLabel = "PATH",
      description =
          "Class path with Elle and Clojure, which are not part of Minos: also measures Elle on the"
              + " same transactions, in elapsed time.")
  private String elleClassPath = "";

  CheckBenchCommand(Console console) {
    this.out = new BenchOutput(console);
  }

  @Override
  public Integer call() throws IOException, BadArguments {
    if (peerCommand != null) {
      new PeerBenchmark(out.console(), peerCommand).measure(ops == null ? PEER_OPS : ops);
      return ExitCode.VALID;
    }
    int operations = ops == null ? DEFAULT_OPS : ops;
    if (operations < MIN_OPS || seeds < 1) {
      throw new BadArguments(
          "--ops must be at least %d, and --seeds at least 1".formatted(MIN_OPS));
    }
    Runtime runtime = Runtime.getRuntime();
    out.printLine(
        "heap limit %,d MB, %d processors; milliseconds of processor time, at most %,d for a check",
        runtime.maxMemory() >> 20,
        runtime.availableProcessors(),
        WideBenchmark.timeLimit(operations).toMillis());
    if (logFolder != null) {
      measureLogs(logFolder);
    }
    WideBenchmark benchmark = new WideBenchmark(operations, seeds, CpuTime::nanos);
    List<Row> rows = benchmark.measure(SubjectTable.all());
    print(rows, operations);
    if (!elleClassPath.isEmpty()) {
      compareWithElle(benchmark);
    }
    new OnlineCheckBenchmark(out).measure(operations);
    return rows.stream().anyMatch(Row::isFalseAlarm) ? ExitCode.INVALID : ExitCode.VALID;
  }

  private void print(List<Row> rows, int operations) {
    out.printLine(
        "%-80s %-8s %,9d %,9d %7s", "history", "verdict", operations / 10, operations, "growth");
    for (Row row : rows) {
      out.printLine(
          "%-80s %-8s %9.1f %9s %7s%s",
          row.name(),
          row.last().validity(),
          row.small().millis(),
          row.large().map(it -> String.format(Locale.ROOT, "%.1f", it.millis())).orElse("-"),
          row.isUnknown() ? "-" : Math.round(row.growth()),
          row.isFalseAlarm() ? "  a correct store was called invalid" : "");
    }
    out.printLine(
        "%d rows: %d unknown, %d with more than %d times the time for ten times the operations",
        rows.size(),
        rows.stream().filter(Row::isUnknown).count(),
        rows.stream().filter(row -> row.growth() > WideBenchmark.GROWTH_GOAL).count(),
        WideBenchmark.GROWTH_GOAL);
  }

  private void compareWithElle(WideBenchmark benchmark) throws IOException {
    Checker checker = new IsolationChecker(Isolation.STRICT_SERIALIZABLE);
    for (HardTransactionGenerator.Kind kind : HardTransactionGenerator.Kind.values()) {
      for (boolean hasStaleReads : List.of(false, true)) {
        Columns history =
            HardTransactionGenerator.of(
                kind, benchmark.operations(), TRANSACTION_CLIENTS, hasStaleReads, SEED);
        Timing timing = benchmark.time(checker, history, CHECK_TIME_LIMIT);
        out.printLine(
            "transactions on %s%s: %s, %.1f ms",
            displayName(kind.name()),
            hasStaleReads ? ", early reads" : "",
            timing.validity(),
            timing.millis());
        new ElleBenchmark(elleClassPath, out).measure(kind, history, ELLE_ROUNDS);
      }
    }
  }

  /**
   * Measures the check of Jepsen's logs. Reads them all first, so that only checking is measured.
   */
  private void measureLogs(Path folder) throws IOException, BadArguments {
    List<Columns> histories = new ArrayList<>();
    try {
      for (Path file : Folders.children(folder)) {
        if (file.toString().endsWith(".log")) {
          histories.add(HistoryReader.load(file).columns());
        }
      }
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
    Linearizability checker = Linearizability.ofRecorded(new CasRegister());
    measureAll("the first time", histories, checker.brief());
    measureAll("again", histories, checker.brief());
    measureAll("with explanations, the first time", histories, checker);
    measureAll("with explanations, again", histories, checker);
  }

  private void measureAll(String label, List<Columns> histories, Linearizability checker) {
    long startNanos = clock.nanos();
    for (Columns history : histories) {
      Verdict unused = checker.check(history, new Budget(CHECK_TIME_LIMIT, clock::nanos));
    }
    double millis = (clock.nanos() - startNanos) / NANOS_PER_MILLI;
    out.printLine("%d recorded logs, %s: %.1f ms", histories.size(), label, millis);
  }
}
