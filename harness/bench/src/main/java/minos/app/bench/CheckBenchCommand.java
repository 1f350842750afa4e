package minos.app.bench;

import static minos.app.bench.BenchHistories.displayName;
import static minos.app.bench.BenchHistories.multiKeyShape;
import static minos.app.bench.BenchHistories.name;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.hard.CrashedWritesGenerator;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HardTransactionGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.check.linear.Linearizability;
import minos.check.weaker.SequentialConsistency;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.history.Columns;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.local.Folders;
import minos.model.CasRegister;
import minos.model.Register;
import minos.time.CpuTime;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench check}: measures how fast hard histories are checked with one thread. */
@Command(
    name = "check",
    description =
        "Checks hard histories, generated from one seed, with one thread: the first time in this"
            + " process, and the best of several. Then checks them online.",
    mixinStandardHelpOptions = true)
final class CheckBenchCommand implements Callable<Integer> {

  private static final int ROUNDS = 5;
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
      defaultValue = "1000000",
      description = "Number of operations in the longest histories (default: ${DEFAULT-VALUE}).")
  private int ops = 1_000_000;

  @Option(
      names = "--seeds",
      defaultValue = "20",
      description =
          "Number of register histories with repeated values; the slowest is"
              + " reported (default: ${DEFAULT-VALUE}).")
  private int seeds = 20;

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
      new PeerBenchmark(out.console(), peerCommand).measure(ops);
      return ExitCode.VALID;
    }
    Runtime runtime = Runtime.getRuntime();
    out.printLine(
        "heap limit %,d MB, %d processors; milliseconds of processor time for the first check in"
            + " this process, and for the best of several",
        runtime.maxMemory() >> 20, runtime.availableProcessors());
    if (logFolder != null) {
      measureLogs(logFolder);
    }
    for (CrashedWritesGenerator.Kind kind : CrashedWritesGenerator.Kind.values()) {
      for (int crashCount : new int[] {24, 1000}) {
        Columns history =
            Columns.of(CrashedWritesGenerator.of(crashCount, kind, /* isValid= */ false));
        String name = "writes of crashed clients: " + crashCount + " " + displayName(kind.name());
        measure(name, Linearizability.ofRecorded(new Register()), history);
      }
    }
    for (HistoryShape shape : shapes()) {
      Linearizability checker = Linearizability.ofRecorded(shape.kind().model());
      measure(name(shape), checker, HardHistoryGenerator.generate(shape));
    }
    measureSequentialConsistency();
    measureTransactions();
    new RepeatedValueBenchmark(out).measure(seeds);
    new OnlineCheckBenchmark(out).measure(ops);

    return ExitCode.VALID;
  }

  private List<HistoryShape> shapes() {
    int mediumOps = Math.min(ops, 100_000);
    int smallOps = Math.min(ops, 10_000);

    List<HistoryShape> shapes = new ArrayList<>();
    // Each shape takes the kind of object, the number of operations and the number of clients.
    shapes.add(multiKeyShape(Kind.REGISTER, ops, 5));
    shapes.add(multiKeyShape(Kind.REGISTER, ops, 20));
    shapes.add(multiKeyShape(Kind.REGISTER, ops, 20).withDistinctValues(5));
    shapes.add(HistoryShape.of(Kind.REGISTER, ops, 100).withCrashRate(0.01));
    shapes.add(HistoryShape.of(Kind.REGISTER, ops, 20).withFalsifiedResult());
    for (int processes : new int[] {5, 20, 100}) {
      HistoryShape fewValues =
          HistoryShape.of(Kind.REGISTER, smallOps, processes).withDistinctValues(5);
      shapes.add(fewValues);
      shapes.add(fewValues.withCrashRate(0.01));
      shapes.add(HistoryShape.of(Kind.REGISTER, mediumOps, processes).withDistinctValues(5));
    }
    HistoryShape repeating = HistoryShape.of(Kind.REGISTER, smallOps, 20).withDistinctValues(5);
    for (double crashRate : new double[] {0, 0.001, 0.01}) {
      shapes.add(repeating.withCrashRate(crashRate).withFalsifiedResult());
    }
    shapes.add(HistoryShape.of(Kind.LONG_QUEUE, ops, 20));
    shapes.add(HistoryShape.of(Kind.QUEUE, ops, 20).withCrashRate(0.01));
    shapes.add(HistoryShape.of(Kind.SET, ops, 20));
    shapes.add(HistoryShape.of(Kind.GROWING_SET, smallOps, 20).withCrashRate(0.01));
    shapes.add(HistoryShape.of(Kind.GROWING_SET, smallOps, 20).withFalsifiedResult());
    for (Kind kind : List.of(Kind.STACK, Kind.PRIORITY_QUEUE, Kind.LOCK, Kind.SET, Kind.MAP)) {
      HistoryShape plain = HistoryShape.of(kind, mediumOps, 10);
      shapes.addAll(List.of(plain, plain.withCrashRate(0.01), plain.withFalsifiedResult()));
    }

    shapes.add(multiKeyShape(Kind.GROWING_TEXT, mediumOps, 10));
    shapes.add(HistoryShape.of(Kind.GROWING_TEXT, smallOps, 10));
    shapes.add(HistoryShape.of(Kind.GROWING_TEXT, smallOps / 10, 10).withFalsifiedResult());
    shapes.add(HistoryShape.of(Kind.GROWING_TEXT, Math.min(ops, 300), 50));
    shapes.add(HistoryShape.of(Kind.GROWING_TEXT, smallOps, 500));
    shapes.add(HistoryShape.of(Kind.TEXT, smallOps, 50));
    return shapes;
  }

  private void measureSequentialConsistency() {
    HistoryShape valid = HistoryShape.of(Kind.REGISTER, Math.min(ops, 10_000), /* processes= */ 10);
    for (HistoryShape shape : List.of(valid, valid.withFalsifiedResult())) {
      measure(
          "sequential: " + name(shape),
          new SequentialConsistency(shape.kind().model()),
          HardHistoryGenerator.generate(shape));
    }
  }

  private void measureTransactions() throws IOException {
    for (HardTransactionGenerator.Kind kind : HardTransactionGenerator.Kind.values()) {
      measureTransactions(kind, Math.min(ops, 100_000), /* hasStaleReads= */ false);
      measureTransactions(kind, Math.min(ops, 100_000), /* hasStaleReads= */ true);
      if (ops > 100_000) {
        measureTransactions(kind, Math.min(ops, 1_000_000), /* hasStaleReads= */ false);
      }
    }
    for (HardTransactionGenerator.Kind kind : HardTransactionGenerator.Kind.values()) {
      Columns history =
          HardTransactionGenerator.withLostUpdates(kind, ops, TRANSACTION_CLIENTS, SEED);
      for (String level : List.of("read-atomic", "causal")) {
        measure(
            "%s, %,d transactions that lose updates, %s"
                .formatted(displayName(kind.name()), ops, level),
            new IsolationChecker(Isolation.named(level).orElseThrow()),
            history);
      }
    }
  }

  /**
   * Measures the check of one transaction history.
   *
   * @param hasStaleReads whether some transactions read old values, so that the history is not
   *     valid
   */
  private void measureTransactions(
      HardTransactionGenerator.Kind kind, int count, boolean hasStaleReads) throws IOException {
    Columns history =
        HardTransactionGenerator.of(kind, count, TRANSACTION_CLIENTS, hasStaleReads, SEED);
    String name = "transactions on %s, %,d, 20 clients".formatted(displayName(kind.name()), count);
    measure(
        hasStaleReads ? name + ", early reads" : name,
        new IsolationChecker(Isolation.STRICT_SERIALIZABLE),
        history);
    if (!elleClassPath.isEmpty()) {
      new ElleBenchmark(elleClassPath, out).measure(kind, history, ROUNDS);
    }
  }

  private void measure(String name, Checker checker, Columns history) {
    double firstMillis = 0;
    double bestMillis = Double.MAX_VALUE;
    Verdict verdict = Verdict.unknown(name, /* reason= */ ""); // Replaced in the first round.
    for (int round = 0; round < ROUNDS; round++) {
      long startNanos = CpuTime.nanos();
      verdict = checker.check(history, new Budget(CHECK_TIME_LIMIT, CpuTime::nanos));
      double millis = (CpuTime.nanos() - startNanos) / NANOS_PER_MILLI;
      if (round == 0) {
        firstMillis = millis;
      }
      bestMillis = Math.min(bestMillis, millis);
      boolean isTooSlowToRepeat = millis > CHECK_TIME_LIMIT.toMillis() / 4.0;
      if (isTooSlowToRepeat) {
        break;
      }
    }
    out.printRow(name, verdict.validity(), firstMillis, bestMillis);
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
