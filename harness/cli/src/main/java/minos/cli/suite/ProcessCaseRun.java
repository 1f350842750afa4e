package minos.cli.suite;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.Main;
import minos.local.LocalProgram;
import minos.results.FileAccessException;
import minos.results.StartedRuns;
import minos.run.series.Job;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.report.SuiteJson;
import minos.time.RealTime;
import minos.time.WallClock;

/** Runs a case in a process of its own, so that it can have its own Docker engine. */
final class ProcessCaseRun implements Job<CaseRunResult, Exception> {
  private static final String ERROR_PREFIX = "minos: ";
  private final SuiteCase testCase;
  private final List<String> moreArguments;
  private final Path results;
  private final String dockerHost;
  private final Path log;
  private final StartedRuns.Entry started;
  private final RealTime clock = new RealTime();
  private volatile Optional<Process> child = Optional.empty();
  private volatile boolean stopped;

  /**
   * Prepares the run.
   *
   * @param moreArguments arguments for {@code minos run}, in addition to the case's own
   * @param dockerHost the Docker engine to use
   * @param log the file for the process's output; deleted if the run is valid
   */
  ProcessCaseRun(
      SuiteCase testCase,
      List<String> moreArguments,
      Path results,
      String dockerHost,
      Path log,
      StartedRuns.Entry started) {
    this.testCase = testCase;
    this.moreArguments = moreArguments;
    this.results = results;
    this.dockerHost = dockerHost;
    this.log = log;
    this.started = started;
  }

  @Override
  public CaseRunResult execute() throws FileAccessException {
    long startNanos = clock.nanos();
    Path resultFile = log.resolveSibling(log.getFileName() + ".json");
    try {
      if (stopped) {
        return errorResult("The run was stopped before it started.", startNanos);
      }
      Process process = start(resultFile);
      child = Optional.of(process);
      // stop() may have been called while the process was starting.
      if (stopped) {
        process.destroy();
      }
      int exitCode = process.waitFor();
      return collectResult(resultFile, exitCode, startNanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return errorResult("The run was interrupted.", startNanos);
    } catch (IOException e) {
      throw FileAccessException.writeError(log, e);
    }
  }

  @Override
  public void stop() {
    stopped = true;
    child.ifPresent(Process::destroy);
  }

  /** Sends two signals: on the second one the run removes its containers and ends. */
  @Override
  public void removeCluster() {
    stop();
    stop();
  }

  private Process start(Path resultFile) throws IOException {
    ProcessBuilder builder =
        LocalProgram.java()
            .withArguments(optionsOfThisJvm())
            .withArguments(started.asJvmOption())
            .withArguments(
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "run")
            .withArguments(testCase.arguments())
            .withArguments(moreArguments)
            .withArguments("--results", results.toString(), "--json", resultFile.toString())
            .builder()
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // The suite writes GitHub's annotations itself, so the child must not.
    builder.environment().remove("GITHUB_ACTIONS");
    builder.environment().put("DOCKER_HOST", dockerHost);
    return builder.start();
  }

  /** The options of this JVM, such as the class data archive, which halves the start-up time. */
  private static List<String> optionsOfThisJvm() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-X") || option.startsWith("-Dminos.command="))
        .toList();
  }

  private CaseRunResult collectResult(Path resultFile, int exitCode, long startNanos)
      throws IOException {
    if (!Files.exists(resultFile)) {
      return errorResult(lastError(exitCode), startNanos);
    }
    CaseRunResult attempt =
        SuiteJson.read(resultFile.toString(), Files.readString(resultFile))
            .cases()
            .getFirst()
            .attempts()
            .getFirst();
    Files.delete(resultFile);
    if (attempt.ending() == CaseRunResult.Ending.VALID) {
      Files.delete(log);
    }
    return attempt;
  }

  private String lastError(int exitCode) throws IOException {
    try (Stream<String> lines = Files.lines(log)) {
      String last =
          lines.filter(line -> line.startsWith(ERROR_PREFIX)).reduce("", (earlier, later) -> later);
      return "No verdict, exit code %d: %s"
          .formatted(
              exitCode, last.isEmpty() ? "see " + log : last.substring(ERROR_PREFIX.length()));
    }
  }

  private CaseRunResult errorResult(String why, long startNanos) {
    return CaseRunResult.error(
        /* isFaultUnavailable= */ false,
        WallClock.now(),
        why,
        Duration.ofNanos(clock.nanos() - startNanos));
  }
}
