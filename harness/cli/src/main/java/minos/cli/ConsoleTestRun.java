package minos.cli;

import java.util.Optional;
import java.util.function.Function;
import minos.cluster.ClusterFailed;
import minos.execution.RunExecution;
import minos.execution.RunRequest;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.time.RealTime;

/**
 * Runs a test, and shows its progress and report on the console.
 *
 * @param repeatCommand returns the command that repeats a run, if there is one
 * @param isVerbose whether the report has all details
 */
public record ConsoleTestRun(
    Console console, Function<FinishedRun, Optional<String>> repeatCommand, boolean isVerbose) {
  public ConsoleTestRun(Console console) {
    this(
        console,
        run -> Optional.of(run.info().repeatCommand(run.folder().path().toString())),
        /* isVerbose= */ false);
  }

  /** Runs the test, writes its files, and prints the report. */
  public FinishedRun execute(RunRequest request) throws FileAccessException, ClusterFailed {
    FinishedRun finished = executeWithoutReport(request);
    report(finished);
    return finished;
  }

  /** Runs the test and shows its progress, but no report. */
  public FinishedRun executeWithoutReport(RunRequest request)
      throws FileAccessException, ClusterFailed {
    StatusLine status = new StatusLine(console, new RealTime()::nanos);
    status.setPlannedTime(request.test());
    RunExecution run = new RunExecution(request, status);
    handleCtrlC(
        status, "the history recorded so far will be checked", run::stop, run::removeCluster);
    try {
      return run.execute();
    } finally {
      status.clear();
    }
  }

  /** Writes the report of a run to its folder, and prints it. */
  public void report(FinishedRun finished) throws FileAccessException {
    RunReport report = RunReportWriter.write(finished);
    console.print(
        TerminalReport.of(
            report, console.paint(), console.columns(), repeatCommand.apply(finished), isVerbose));
  }

  /**
   * Installs the Ctrl-C handlers: the first press runs {@code stop}, the second runs {@code abort},
   * and the third exits the JVM at once.
   *
   * @param stopMessage shown on the first press
   */
  public static void handleCtrlC(
      StatusLine status, String stopMessage, Runnable stop, Runnable abort) {
    InterruptHandlers.installStopThenAbort(
        () -> {
          status.onWarning("stopping: " + stopMessage + " (Ctrl-C again to abort)");
          stop.run();
        },
        () -> {
          status.onWarning(
              "aborting: removing the cluster (Ctrl-C again to exit at once; the next run "
                  + "removes it then)");
          abort.run();
        });
  }
}
