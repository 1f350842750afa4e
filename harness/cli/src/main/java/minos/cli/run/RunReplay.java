package minos.cli.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import minos.check.Validity;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.options.ShortRepeatCommand;
import minos.execution.RunRequest;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.SoftwareVersions;
import minos.results.VerdictJson;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.series.ConfidenceInterval;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.scenario.AcceptedFindings;
import minos.scenario.TimedSearch;
import minos.time.RealTime;

/**
 * Repeats a run, and says whether it came out as before.
 *
 * @param recorded the run's folder; empty if the user named a seed
 */
record RunReplay(
    Console console, InstalledExtensions extensions, Optional<RunFolder> recorded, Path results) {
  /** The likeliest two rounds of faults, the seed, and all recorded faults. */
  private static final int TRIES_MIN = 4;

  private static final int TRIES_MAX = 12;
  private static final int ROUNDS_TRIED = 4;

  /** Further tries begin only within this time, so a slow store gets no more than the minimum. */
  private static final Duration TRYING_TIME = Duration.ofMinutes(1);

  /** Returns the exit code. */
  int run(Test plainTest, Optional<Integer> requestedTimes) throws Exception {
    Outcome before =
        recorded.isPresent()
            ? VerdictJson.read(recorded.get()).orElse(Outcome.EMPTY)
            : Outcome.EMPTY;
    boolean isOtherVersion =
        recorded.isPresent() && warnIfOtherVersion(RunInfo.read(recorded.get()).versions().minos());
    // If the recorded violation counts only with --check-nodes, the replay needs that option, too.
    Test test = plainTest.withNodeChecks(before.hasNodeViolation());
    RunRequest request =
        RunRequest.of(
            test, extensions.workload(test), extensions.system(test.deployment()), results);
    boolean hasFailed = before.validity() == Validity.INVALID;
    if (hasFailed && requestedTimes.isEmpty() && !test.isSimulated()) {
      return seekFailure(request, before.distinctFindings());
    }
    int exitCode = repeat(request, requestedTimes.orElse(1));
    if (exitCode == ExitCode.VALID && isOtherVersion && test.isSimulated() && hasFailed) {
      console.say("UNKNOWN: this is not the run that failed, so its pass confirms no fix");
      return ExitCode.UNKNOWN;
    }
    return exitCode;
  }

  private int repeat(RunRequest request, int times) throws Exception {
    List<Validity> verdicts = new ArrayList<>();
    List<Boolean> historiesMatch = new ArrayList<>();
    TestRunner runner = new TestRunner();
    new ConsoleRuns(console, runner)
        .repeat(
            request,
            times,
            (any, report, nanos) -> {
              Optional<String> repeat =
                  Optional.of(new ShortRepeatCommand(extensions).forRun(report.finished()));
              console.print(
                  TerminalReport.of(
                      report, console.paint(), console.columns(), repeat, /* isVerbose= */ false));
              verdicts.add(report.outcome().validity());
              if (recorded.isPresent() && !runner.isStopped()) {
                historiesMatch.add(
                    compareHistories(recorded.get(), report.finished().folder(), request.test()));
              }
              return true;
            });
    if (times > 1) {
      printFailureRate(Collections.frequency(verdicts, Validity.INVALID), verdicts.size());
    }
    if (verdicts.size() < times) {
      console.say("stopped after %d of %d runs".formatted(verdicts.size(), times));
      verdicts.add(Validity.UNKNOWN);
    }
    return historiesMatch.contains(false)
        ? ExitCode.FAILED
        : ExitCode.of(verdicts.stream().reduce(Validity.VALID, Validity::and));
  }

  private int seekFailure(RunRequest withRecordedFaults, List<Finding> own) throws Exception {
    Test test = withRecordedFaults.test();
    List<Test> ways = waysToFail(withRecordedFaults);
    String workload = test.clients().workload();
    AcceptedFindings accepted = AcceptedFindings.of(withRecordedFaults.system());

    // If the run had only accepted findings, the user is working on them.
    AcceptedFindings others =
        own.stream().allMatch(it -> accepted.entryFor(it, workload).isPresent())
            ? accepted.without(own, workload)
            : accepted;
    RealTime clock = new RealTime();
    ToIntFunction<ReplayRuns.Tally> tries =
        any -> clock.nanos() < TRYING_TIME.toNanos() ? TRIES_MAX : TRIES_MIN;
    ReplayRuns.Tally tally =
        ReplayRuns.perform(
            console,
            new ReplayRuns.Plan(
                number ->
                    withRecordedFaults.with(
                        ways.get(number % ways.size())
                            .withNodeChecks(test.faults().checksNodes())
                            .with(RunOptions.FAIL_FAST, others.entries().isEmpty())),
                Footprint.of(test, withRecordedFaults.system()),
                /* passesNeeded= */ tries,
                /* runsMax= */ tries,
                /* endsAtFailure= */ true,
                it -> others.entryFor(it, workload).isPresent(),
                own.stream().map(it -> it.identity(workload).fingerprint()).toList(),
                /* drawn= */ Optional.empty()));
    if (tally.hasViolation()) {
      console.say("it failed again");
      return ExitCode.INVALID;
    }
    console.say(
        "%d of %d runs passed; that confirms no fix, which needs the scenario that shrink writes"
            .formatted(tally.passed.runs(), tally.runs()));
    return tally.failures.isEmpty()
            && tally.runs() >= TRIES_MIN
            && 2 * tally.passed.runs() > tally.runs()
        ? ExitCode.VALID
        : ExitCode.UNKNOWN;
  }

  /**
   * Real programs fail only sometimes, and each way to repeat a run misses other failures. So they
   * take turns: rounds of the faults around the failure, the seed, and all recorded faults.
   */
  private List<Test> waysToFail(RunRequest withRecordedFaults) throws FileAccessException {
    Test test = withRecordedFaults.test();
    RunFolder folder = recorded.orElseThrow();
    Test original = RunInfo.read(folder).test();
    if (!original.deployment().equals(test.deployment())
        || !Files.exists(folder.faultsFile())
        || original.faults().script().isPresent()) {
      return List.of(test);
    }
    List<Test> rounds =
        TimedSearch.nearestRounds(
            RecordedRun.read(folder),
            withRecordedFaults.runnableTest().workload(),
            withRecordedFaults.system());
    List<Test> ways = new ArrayList<>(rounds.stream().limit(ROUNDS_TRIED).toList());
    ways.add(Math.min(2, ways.size()), original);
    ways.add(Math.min(3, ways.size()), test);
    return List.copyOf(ways);
  }

  private boolean warnIfOtherVersion(String recorded) {
    String current = SoftwareVersions.current().minos();
    if (!recorded.equals(current)) {
      console.complain(
          ("warning: Minos %s recorded this run, and this is %s: the same seed may now give other"
                  + " operations and faults; use that version to repeat it exactly")
              .formatted(recorded, current));
    }
    return !recorded.equals(current);
  }

  private void printFailureRate(int failedRuns, int times) {
    ConfidenceInterval rate = ConfidenceInterval.of(failedRuns, times);
    console.say(
        "a violation in %d of %d runs: a failure rate of %.0f to %.0f %% (95 %% confidence)"
            .formatted(failedRuns, times, 100 * rate.low(), 100 * rate.high()));
  }

  /**
   * If both runs are simulated, prints whether their histories match. Returns false only if they
   * differ under the same Minos version.
   */
  private boolean compareHistories(RunFolder recorded, RunFolder replayed, Test test)
      throws FileAccessException {
    RunInfo recordedInfo = RunInfo.read(recorded);
    if (!test.isSimulated() || !recordedInfo.test().isSimulated()) {
      return true;
    }
    if (!Files.exists(recorded.historyFile())) {
      console.say(recorded.path() + " has no history, so the new one was not compared");
      return true;
    }
    Optional<String> difference = firstDifference(recorded.historyFile(), replayed.historyFile());
    boolean sameMinos = recordedInfo.versions().minos().equals(SoftwareVersions.current().minos());
    String message = difference.orElse("history.jsonl is byte-identical");
    if (difference.isPresent() && !sameMinos) {
      message +=
          "; Minos "
              + recordedInfo.versions().minos()
              + " recorded the old one, so this is not a failure";
    }
    console.say(message);
    return difference.isEmpty() || !sameMinos;
  }

  /** The first line in which two histories differ. */
  private static Optional<String> firstDifference(Path oldFile, Path newFile)
      throws FileAccessException {
    try {
      long mismatchOffset = Files.mismatch(oldFile, newFile);
      if (mismatchOffset < 0) {
        return Optional.empty();
      }
      List<String> oldLines = Files.readAllLines(oldFile, StandardCharsets.UTF_8);
      List<String> newLines = Files.readAllLines(newFile, StandardCharsets.UTF_8);
      int line = 0;
      while (line < Math.min(oldLines.size(), newLines.size())
          && oldLines.get(line).equals(newLines.get(line))) {
        line++;
      }
      return Optional.of(
          "history.jsonl differs from %s in line %d: it was %s, and now is %s"
              .formatted(oldFile, line + 1, lineAt(oldLines, line), lineAt(newLines, line)));
    } catch (IOException e) {
      throw FileAccessException.readError(oldFile, e);
    }
  }

  private static String lineAt(List<String> lines, int line) {
    return line < lines.size() ? lines.get(line) : "the end of the file";
  }
}
