package minos.app.bench;

import static minos.app.bench.BenchHistories.onManyKeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.history.format.HistoryFormat;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.time.RealTime;

/**
 * Checks the same files with Minos and with another checker, a program that the user provides.
 *
 * @param peer a shell command; empty to measure only Minos
 */
record PeerBenchmark(Console console, Optional<String> peer) {
  private static final int ROUNDS = 3;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final Duration CAP = Duration.ofSeconds(5);

  /** One check of a file. */
  private interface Check {
    Validity run() throws IOException, BadArguments;
  }

  private record Timing(Validity validity, long nanos) {
    String cells() {
      return String.format(Locale.ROOT, " %-8s %9.1f", validity, nanos / NANOS_PER_MILLI);
    }

    boolean contradicts(Timing other) {
      return validity != other.validity
          && validity != Validity.UNKNOWN
          && other.validity != Validity.UNKNOWN;
    }
  }

  /**
   * @param operationsMax of a history
   */
  void measure(int operationsMax) throws IOException, BadArguments {
    BadArguments.unless(
        peer.isEmpty() || peer.get().contains("{}"),
        "--peer: the command needs {} where the history's file goes");
    console.say(
        "elapsed milliseconds to read and check a file, best of %d: Minos in this process on one thread%s"
            .formatted(
                ROUNDS, peer.isPresent() ? ", then the peer from its start to its end" : ""));
    Path file = Files.createTempFile("minos-bench-", ".jsonl");
    try {
      for (HistoryShape shape : shapes(operationsMax)) {
        console.say(row(shape, file));
      }
    } finally {
      Files.delete(file);
    }
  }

  private static List<HistoryShape> shapes(int operationsMax) {
    int many = Math.min(operationsMax, 100_000);
    int some = Math.min(operationsMax, 10_000);
    return List.of(
        onManyKeys(Kind.REGISTER, many, 5),
        onManyKeys(Kind.REGISTER, many, 20),
        HistoryShape.of(Kind.REGISTER, some, 20),
        HistoryShape.of(Kind.REGISTER, some, 5).reusing(5),
        HistoryShape.of(Kind.REGISTER, some, 20).reusing(5),
        HistoryShape.of(Kind.REGISTER, some, 20).reusing(5).falsified(),
        HistoryShape.of(Kind.GROWING_TEXT, Math.min(some, 300), 10),
        onManyKeys(Kind.GROWING_TEXT, some, 10),
        HistoryShape.of(Kind.TEXT, Math.min(some, 1_712), 50));
  }

  private String row(HistoryShape shape, Path file) throws IOException, BadArguments {
    BenchHistories.write(HardHistoryGenerator.of(shape), HistoryFormat.JSON_LINES, file);
    Timing own = best(() -> byMinos(shape, file));
    String row = "%-60s".formatted(BenchHistories.name(shape)) + own.cells();
    if (peer.isEmpty()) {
      return row;
    }
    String command = peer.get().replace("{model}", shape.kind().model().name());
    Timing other = best(() -> byPeer(command, file));
    return row + "  " + other.cells() + (own.contradicts(other) ? "   the verdicts differ" : "");
  }

  private Timing best(Check check) throws IOException, BadArguments {
    Validity validity = Validity.UNKNOWN;
    long best = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS && (round == 0 || best < CAP.toNanos() / 2); round++) {
      long begin = RealTime.systemNanos();
      validity = check.run();
      best = Math.min(best, RealTime.systemNanos() - begin);
    }
    return new Timing(validity, best);
  }

  private Validity byMinos(HistoryShape shape, Path file) throws IOException {
    Linearizability checker = Linearizability.ofRecorded(shape.kind().model()).brief();
    return checker
        .check(BenchHistories.read(file), new Budget(CAP, RealTime::systemNanos))
        .validity();
  }

  private static Validity byPeer(String command, Path file) throws BadArguments {
    String script = "exec 2>/dev/null; " + command.replace("{}", "\"$1\"");
    CommandResult result =
        LocalProgram.of("sh", "-c", script, "sh", file.toString())
            .transfer(CAP, Optional.empty(), Optional.empty());
    BadArguments.unless(!result.lacksProgram(), "--peer: the shell cannot start " + command);
    return result.succeeded()
        ? Validity.VALID
        : result.exit() == 1 ? Validity.INVALID : Validity.UNKNOWN;
  }
}
