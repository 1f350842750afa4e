package minos.app.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import minos.local.CommandResult;
import minos.local.Folders;
import minos.local.FreePorts;
import minos.local.LocalProgram;

/**
 * Times each command as a whole process, against the time that a user should have to wait for it.
 *
 * @param minos the shell command that starts Minos
 */
record CommandBenchmark(String minos, LongSupplier nanoClock) {
  private static final Duration TIME_LIMIT = Duration.ofMinutes(2);
  private static final double NANOS_PER_SECOND = 1e9;

  /**
   * One use of a command.
   *
   * @param arguments for the shell, in which {@code $D} is a temporary folder and {@code $PORT} a
   *     free port
   */
  record Use(int goalSeconds, int exitCode, String arguments) {}

  /**
   * In the order in which they run: later ones read what earlier ones wrote. The other commands
   * only run tests of a fixed length.
   */
  static final List<Use> USES =
      List.of(
          new Use(1, 0, "--help"),
          new Use(1, 0, "list"),
          new Use(1, 0, "flaws"),
          new Use(1, 0, "generate-completion"),
          new Use(1, 0, "suite nightly --list"),
          new Use(5, 0, "suite docs/tutorial/suite.yaml --in sim --results $D/suite"),
          new Use(1, 0, "merge $D/suite --results $D/merged"),
          new Use(5, 0, "hunt --flaw RD01 --catches 1"),
          new Use(3, 1, "run --in sim --flaw RD01 --time 60s --seed 4 --results $D/sim"),
          new Use(1, 1, "check $D/sim/latest/history.jsonl"),
          new Use(1, 0, "convert $D/sim/latest/history.jsonl $D/history.edn"),
          new Use(3, 1, "replay latest --results $D/sim"),
          new Use(3, 0, "trace latest --results $D/sim"),
          new Use(10, 1, "shrink latest --results $D/sim"),
          new Use(1, 0, "results --results $D/sim"),
          new Use(
              1,
              0,
              "serve --port $PORT --results $D/sim & while kill -0 $! && ! curl -sf"
                  + " localhost:$PORT; do sleep 0.05; done; kill $!"),
          new Use(1, 0, "clean --keep 1 --results $D/sim"),
          new Use(
              10,
              0,
              "run --program docs/programs/store.yaml --nodes 1 --time 5s --faults none"
                  + " --results $D/real"),
          new Use(5, 0, "doctor --results $D/real || [ $? = 2 ]"),
          new Use(5, 0, "shell"),
          new Use(30, 0, "try --nodes 1 docs/programs/store.yaml"),
          new Use(
              30,
              0,
              "init $D/minos.yaml --start \"python3 $PWD/docs/programs/store.py $PORT $D/data\""
                  + " --write \"curl -XPUT localhost:$PORT/foo -d bar\""
                  + " --read \"curl localhost:$PORT/foo\""));

  /** The time of one use. */
  record Row(Use use, double seconds, CommandResult result) {
    static final Comparator<Row> WORST_FIRST =
        Comparator.comparing(Row::hasFailed).thenComparingDouble(Row::gap).reversed();

    /** A command that fails may be fast only for that reason. */
    boolean hasFailed() {
      return result.exitCode() != use.exitCode();
    }

    double gap() {
      return seconds / use.goalSeconds();
    }
  }

  /** Prints the rows, and returns whether each command has ended as it should. */
  boolean print(BenchOutput out) throws IOException {
    Path folder = Folders.createTemporary("minos-bench-");
    try {
      List<Row> rows = measure(USES, folder, FreePorts.allocate());
      out.printLine("%-80s %8s %9s", "command", "seconds", "goal");
      for (Row row : rows) {
        out.printLine(
            "%-80.80s %8.2f %9d%s",
            row.use().arguments(),
            row.seconds(),
            row.use().goalSeconds(),
            row.hasFailed() ? "  " + row.result().failureMessage() : "");
      }
      return rows.stream().noneMatch(Row::hasFailed);
    } finally {
      Folders.deleteTemporary(folder);
    }
  }

  /** Returns the rows, the worst first. */
  List<Row> measure(List<Use> uses, Path folder, int freePort) throws IOException {
    Files.createDirectory(folder.resolve("data"));
    List<Row> rows = new ArrayList<>();
    for (Use use : uses) {
      long startNanos = nanoClock.getAsLong();
      CommandResult result =
          LocalProgram.of("sh", "-c", minos + " " + use.arguments())
              .withEnvironment("D", folder.toString())
              .withEnvironment("PORT", String.valueOf(freePort))
              .run(TIME_LIMIT);
      rows.add(new Row(use, (nanoClock.getAsLong() - startNanos) / NANOS_PER_SECOND, result));
    }
    rows.sort(Row.WORST_FIRST);
    return rows;
  }
}
