package minos.app.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.Main;
import minos.history.Columns;
import minos.history.convert.HistoryConverter;
import minos.history.convert.JepsenFolderWriter;
import minos.history.convert.NotRepresentableException;
import minos.history.format.HistoryFormat;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.time.CpuTime;
import minos.time.RealTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench read}: measures how fast each format is read. */
@Command(
    name = "read",
    description =
        "Writes one history as Jepsen does (EDN, text and log), as JSON lines and as CSV. Reads"
            + " each file several times in turn, and compares the processor time with that of EDN."
            + " Then checks Jepsen's folder in a process of its own.",
    mixinStandardHelpOptions = true)
final class HistoryReadBenchCommand implements Callable<Integer> {
  private static final List<String> FILES =
      List.of("history.edn", "history.txt", "jepsen.log", "events.jsonl", "events.csv");
  private static final int ROUNDS = 7;
  private static final int PROCESSES = 20;
  private static final int OPERATIONS_A_KEY = 300;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Console console;
  private final RealTime clock = new RealTime();

  @Option(
      names = "--ops",
      defaultValue = "1000000",
      description = "Number of operations (default: ${DEFAULT-VALUE}).")
  private int ops = 1_000_000;

  HistoryReadBenchCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("minos-bench-");
    try {
      write(folder);
      compare(FILES.stream().map(folder::resolve).toList());
      check(folder);
    } finally {
      Folders.delete(folder);
    }
    return ExitCode.VALID;
  }

  private void write(Path folder) throws IOException {
    HistoryShape shape =
        HistoryShape.of(Kind.REGISTER, ops, PROCESSES).keys(Math.max(1, ops / OPERATIONS_A_KEY));
    Columns history = HardHistoryGenerator.of(shape);
    try (Writer json = Files.newBufferedWriter(folder.resolve("events.jsonl"));
        Writer table = Files.newBufferedWriter(folder.resolve("events.csv"))) {
      JepsenFolderWriter.write(history, "{:valid? true}\n", folder);
      var unused = HistoryConverter.write(history, HistoryFormat.JSON_LINES, json);
      unused = HistoryConverter.write(history, HistoryFormat.CSV, table);
    } catch (NotRepresentableException e) {
      throw new IllegalStateException(e);
    }
    try (BufferedReader lines = Files.newBufferedReader(folder.resolve("history.txt"));
        Writer out = Files.newBufferedWriter(folder.resolve("jepsen.log"))) {
      int number = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        int millis = (int) (60_000L * number++ / (2L * ops));
        out.write(
            "2026-02-26 23:39:%02d,%03d{GMT}\tINFO\t[jepsen worker 1] jepsen.util: %s\n"
                .formatted(millis / 1000, millis % 1000, line));
      }
    }
  }

  /** Reads the files alternately, so that other load on the machine affects all of them equally. */
  private void compare(List<Path> files) throws IOException {
    double[][] millis = new double[files.size()][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      for (int file = 0; file < files.size(); file++) {
        millis[file][round] = processorMillis(files.get(file));
      }
    }
    for (int file = 0; file < files.size(); file++) {
      console.say(
          String.format(
              Locale.ROOT,
              "%-12s %,d operations read in %.0f ms of processor time, %.2f times that of EDN",
              files.get(file).getFileName(),
              ops,
              median(millis[file]),
              median(millis[file]) / median(millis[0])));
    }
  }

  private static double processorMillis(Path file) throws IOException {
    long begin = CpuTime.nanos();
    try {
      Columns columns = HistoryReader.load(file).columns();
      if (columns.isEmpty()) {
        throw new IllegalStateException(file + " has no operations");
      }
    } catch (MalformedHistoryException e) {
      throw new IllegalStateException(e);
    }
    return (CpuTime.nanos() - begin) / NANOS_PER_MILLI;
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  private void check(Path folder) throws IOException, InterruptedException {
    long begin = clock.nanos();
    Process process =
        LocalProgram.java()
            .and(
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "check",
                folder.toString())
            .start();
    String answer;
    try (BufferedReader lines = process.inputReader()) {
      answer = String.join(" ", lines.lines().toList());
    }
    int code = process.waitFor();
    Duration took = Duration.ofNanos(clock.nanos() - begin);
    if (code != ExitCode.VALID) {
      throw new IllegalStateException("the check ended with " + code + ": " + answer);
    }
    console.say(
        String.format(
            Locale.ROOT,
            "a run's folder with %,d operations checked in %.1f s, from the start of Java to its"
                + " end",
            ops,
            took.toMillis() / 1e3));
  }
}
