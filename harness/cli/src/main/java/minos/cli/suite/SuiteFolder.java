package minos.cli.suite;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.cli.Console;
import minos.cli.ci.CiReportFolder;
import minos.cli.ci.CiReportOptions;
import minos.cli.ci.ShrunkRuns;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.StartedRuns;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.secret.Masker;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;
import minos.suite.report.AttemptJson;
import minos.suite.report.SuiteJson;

/**
 * The folder of a suite's results, {@code results/suites/<suite>/<time>/}. Its files are described
 * in docs/reference/results.md.
 */
record SuiteFolder(RunFolder folder) {
  private static final String SUITE_JSON = StoredJsonFormat.SUITE.fileName();
  private static final String SUITES = "suites";
  private static final String ATTEMPTS_FILE = "results.jsonl";

  static SuiteFolder create(Path results, String suite, Instant started)
      throws FileAccessException {
    return new SuiteFolder(RunFolder.create(results.resolve(SUITES), suite, started));
  }

  /**
   * The newest suite with the same cases, shard and sources, if it is unfinished.
   *
   * @param budget the new budget; if larger, a suite that ran out of time counts as unfinished
   */
  static Optional<SuiteFolder> findUnfinished(
      Path results, SuiteReport.Request request, TestedSources sources, Optional<Duration> budget)
      throws FileAccessException {
    for (SuiteFolder candidate : all(results, request.suite()).reversed()) {
      Optional<SuiteReport> report = candidate.readIfPossible();
      if (report.isPresent() && isSameSuite(report.get(), request, sources)) {
        boolean isUnfinished =
            !report.get().complete() || canContinueWithBudget(report.get(), budget);
        return isUnfinished ? Optional.of(candidate) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean isSameSuite(
      SuiteReport report, SuiteReport.Request request, TestedSources sources) {
    return report.request().digest().equals(request.digest())
        && report.request().shard().equals(request.shard())
        && sources.wereTestedBy(report);
  }

  private static boolean canContinueWithBudget(SuiteReport report, Optional<Duration> budget) {
    Optional<Duration> oldBudget = report.request().budget();
    return report.count(CaseStatus.NOT_RUN) > 0
        && oldBudget.isPresent()
        && budget.filter(newBudget -> newBudget.compareTo(oldBudget.get()) > 0).isPresent();
  }

  /** The folders of all suites with this name, the oldest first. */
  static List<SuiteFolder> all(Path results, String suite) throws FileAccessException {
    return RunFolder.foldersIn(results.resolve(SUITES).resolve(suite)).stream()
        .filter(folder -> Files.exists(folder.resolve(SUITE_JSON)))
        .map(folder -> new SuiteFolder(new RunFolder(folder)))
        .toList();
  }

  Path path() {
    return folder.path();
  }

  StartedRuns startedRuns() {
    return new StartedRuns(path().resolve("started.txt"));
  }

  ShrunkRuns shrunkRuns() {
    return new ShrunkRuns(path());
  }

  SuiteReport read() throws FileAccessException {
    try {
      return parse();
    } catch (UnreadableJsonException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    }
  }

  /** Reads the report; empty if a newer Minos wrote it, or it is damaged. */
  Optional<SuiteReport> readIfPossible() throws FileAccessException {
    try {
      return Optional.of(parse());
    } catch (UnreadableJsonException e) {
      return Optional.empty();
    }
  }

  private SuiteReport parse() throws FileAccessException {
    Path file = path().resolve(SUITE_JSON);
    try {
      return SuiteJson.read(file.toString(), folder.read(SUITE_JSON));
    } catch (UnreadableJsonException e) {
      throw e; // for the callers; the next clause would otherwise catch this subclass
    } catch (IllegalArgumentException e) {
      throw new FileAccessException(file + ": " + e.getMessage());
    }
  }

  void writeInitial(SuiteReport report) throws FileAccessException {
    folder.write(SUITE_JSON, SuiteJson.format(report));
  }

  /** Writes all reports, prints the summary, and returns the exit code. */
  int finish(SuiteReport report, CiReportOptions reports, Path results, Console console)
      throws FileAccessException {
    String pathUpToResults = "../../../";
    CiReportFolder.writeReports(folder, report, pathUpToResults);
    reports.write(report, results, Optional.of(shrunkRuns()), console);
    new SuitePrinter(console).printSummary(report, results, path());
    return report.verdict().exitCode();
  }

  void append(AttemptJson.Line line) throws FileAccessException {
    Path file = path().resolve(ATTEMPTS_FILE);
    try {
      Files.writeString(
          file,
          Masker.mask(AttemptJson.formatLine(line)),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw FileAccessException.writeError(file, e);
    }
  }

  /**
   * Runs the action under the folder's lock, so that two processes cannot resume the same suite.
   *
   * @throws FileAccessException if another process holds the lock
   */
  int withLock(Callable<Integer> work) throws Exception {
    Path file = path().resolve("lock");
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (!tryLock(channel)) {
        throw new FileAccessException(
            path() + " is in use by another minos suite; wait for its end, or stop it");
      }
      return work.call();
    } catch (IOException e) {
      throw FileAccessException.writeError(file, e);
    }
  }

  /** Takes the lock unless any process, including this one, holds it. */
  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /**
   * Reads the attempts (runs of cases) in completion order. Also truncates the file on disk at its
   * first unreadable line.
   */
  List<AttemptJson.Line> readAttempts() throws FileAccessException {
    List<AttemptJson.Line> lines = new ArrayList<>();
    StringBuilder completeLines = new StringBuilder();
    if (Files.exists(path().resolve(ATTEMPTS_FILE))) {
      for (String line : folder.read(ATTEMPTS_FILE).lines().toList()) {
        try {
          lines.add(AttemptJson.readLine(line));
          completeLines.append(line).append('\n');
        } catch (IllegalArgumentException e) {
          break;
        }
      }
      folder.write(ATTEMPTS_FILE, completeLines.toString());
    }
    return lines;
  }

  /** The log file of the child process that runs an attempt of the case with this index. */
  Path logFile(int index, int attempt) throws FileAccessException {
    Path logs = path().resolve("logs");
    FileAccessException.writeOrThrow(logs, Files::createDirectories);
    return logs.resolve(index + "-" + attempt + ".log");
  }
}
