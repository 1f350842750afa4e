package minos.app.bench;

import static minos.app.bench.BenchHistories.multiKeyShape;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.app.bench.models.SampleClients;
import minos.app.bench.models.SampleObject;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.history.Columns;
import minos.history.History;
import minos.history.format.FieldNames;
import minos.history.format.HistoryFormat;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.model.Model;
import minos.model.Models;
import minos.time.RealTime;

/**
 * Compares Minos with an external checker (the peer) on the same files.
 *
 * @param peerCommand a shell command that exits with 0 for valid and 1 for invalid, in which {@code
 *     {}} stands for the history's file and {@code {model}} for the model's name; empty to measure
 *     only Minos
 */
record PeerBenchmark(Console console, String peerCommand) {
  private static final int ROUNDS = 3;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final Duration CHECK_TIME_LIMIT = Duration.ofSeconds(5);

  /** One check of a file. */
  private interface Check {
    Validity run() throws IOException, BadArguments;
  }

  private record Timing(Validity validity, long elapsedNanos) {
    String formatColumns() {
      return String.format(Locale.ROOT, " %-8s %9.1f", validity, elapsedNanos / NANOS_PER_MILLI);
    }

    boolean contradicts(Timing other) {
      return validity != other.validity
          && validity != Validity.UNKNOWN
          && other.validity != Validity.UNKNOWN;
    }
  }

  /**
   * Measures all histories, and prints a row for each.
   *
   * @param operationsMax the maximum number of operations in a history
   */
  void measure(int operationsMax) throws IOException, BadArguments {
    BadArguments.unless(
        peerCommand.contains("{}"), "--peer: the command needs {} where the history's file goes");
    console.say(
        "elapsed milliseconds to read and check a file, best of %d: Minos in this process on one thread, then the peer from its start to its end"
            .formatted(ROUNDS));
    Path file = Files.createTempFile("minos-bench-", ".jsonl");
    try {
      for (HistoryShape shape : shapes(operationsMax)) {
        BenchHistories.write(HardHistoryGenerator.generate(shape), HistoryFormat.JSON_LINES, file);
        console.say(measureRow(BenchHistories.name(shape), shape.kind().model(), file));
      }
      for (SampleObject object : SampleObject.values()) {
        measureCustomModel(object, Math.min(operationsMax, 2_500), file);
      }
    } finally {
      Files.delete(file);
    }
  }

  private static List<HistoryShape> shapes(int operationsMax) {
    int mediumOps = Math.min(operationsMax, 100_000);
    int smallOps = Math.min(operationsMax, 10_000);
    // Each shape takes the kind of object, the number of operations and the number of clients.
    return List.of(
        multiKeyShape(Kind.REGISTER, mediumOps, 5),
        multiKeyShape(Kind.REGISTER, mediumOps, 20),
        HistoryShape.of(Kind.REGISTER, smallOps, 20),
        HistoryShape.of(Kind.REGISTER, smallOps, 5).withDistinctValues(5),
        HistoryShape.of(Kind.REGISTER, smallOps, 20).withDistinctValues(5),
        HistoryShape.of(Kind.REGISTER, smallOps, 20).withDistinctValues(5).withFalsifiedResult(),
        HistoryShape.of(Kind.GROWING_TEXT, Math.min(smallOps, 300), 10),
        multiKeyShape(Kind.GROWING_TEXT, smallOps, 10),
        HistoryShape.of(Kind.TEXT, Math.min(smallOps, 1_712), 50));
  }

  private void measureCustomModel(SampleObject object, int operations, Path file)
      throws IOException, BadArguments {
    for (int timeoutPercent : new int[] {0, 2}) {
      for (boolean isFalsified : new boolean[] {false, true}) {
        History history =
            new SampleClients(
                    operations,
                    /* clients= */ 8,
                    timeoutPercent / 100.0,
                    isFalsified,
                    /* seed= */ 1)
                .history(object);
        BenchHistories.write(Columns.of(history), HistoryFormat.JSON_LINES, file);
        String name =
            "own model: %s, %,d, %d %% timeouts%s"
                .formatted(
                    object.label(), operations, timeoutPercent, isFalsified ? ", wrong" : "");
        console.say(measureRow(name, object.model(), file));
      }
    }
  }

  private String measureRow(String name, Model<?> model, Path file)
      throws IOException, BadArguments {
    Timing minosTiming = measureFastest(() -> checkWithMinos(model, file));
    String row = "%-60s".formatted(name) + minosTiming.formatColumns();

    String command = peerCommand.replace("{model}", model.name());
    Timing peerTiming = measureFastest(() -> checkWithPeer(command, file));
    return row
        + "  "
        + peerTiming.formatColumns()
        + (minosTiming.contradicts(peerTiming) ? "   the verdicts differ" : "");
  }

  private Timing measureFastest(Check check) throws IOException, BadArguments {
    Validity validity = Validity.UNKNOWN;
    long bestNanos = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      long startNanos = RealTime.systemNanos();
      validity = check.run();
      bestNanos = Math.min(bestNanos, RealTime.systemNanos() - startNanos);
      boolean isTooSlowToRepeat = bestNanos >= CHECK_TIME_LIMIT.toNanos() / 2;
      if (isTooSlowToRepeat) {
        break;
      }
    }
    return new Timing(validity, bestNanos);
  }

  private Validity checkWithMinos(Model<?> model, Path file) throws IOException {
    Linearizability checker = Linearizability.ofRecorded(model).brief();
    return checker
        .check(
            BenchHistories.read(file, FieldNames.DEFAULT.forCustomModel(!Models.isBuiltIn(model))),
            new Budget(CHECK_TIME_LIMIT, RealTime::systemNanos))
        .validity();
  }

  private static Validity checkWithPeer(String command, Path file) throws BadArguments {
    // The file is passed as $1, so that its name needs no quoting.
    String script = "exec 2>/dev/null; " + command.replace("{}", "\"$1\"");
    CommandResult result =
        LocalProgram.of("sh", "-c", script, "sh", file.toString())
            .runRedirected(
                CHECK_TIME_LIMIT, /* input= */ Optional.empty(), /* output= */ Optional.empty());
    BadArguments.unless(!result.isProgramMissing(), "--peer: the shell cannot start " + command);
    if (result.succeeded()) {
      return Validity.VALID;
    }
    return result.exitCode() == 1 ? Validity.INVALID : Validity.UNKNOWN;
  }
}
