package minos.results;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Outcome;
import minos.run.Test;
import minos.run.WorkloadSettings;

/**
 * A recorded run, with everything needed to repeat all or part of it.
 *
 * @param faults the faults that took effect, with their chosen targets, ordered by request time
 * @param wroteBallast whether the store acknowledged any ballast (background writes)
 */
public record RecordedRun(
    RunFolder folder,
    RunInfo info,
    History history,
    Outcome outcome,
    List<FaultScript.Entry> faults,
    boolean wroteBallast) {

  /**
   * Reads a run from its folder.
   *
   * @throws FileAccessException naming the file that is missing or invalid
   */
  public static RecordedRun read(RunFolder folder) throws FileAccessException {
    RunInfo info = RunInfo.read(folder);
    if (!Files.exists(folder.historyFile())) {
      throw new FileAccessException(
          folder.path()
              + " has no history, because --runs keeps none for valid runs; to get it, run "
              + info.repeatCommand(folder.path().toString()));
    }
    return new RecordedRun(
        folder,
        info,
        RunFolder.readHistory(folder.historyFile()),
        VerdictJson.read(folder).orElse(Outcome.EMPTY),
        faults(folder, info),
        VerdictJson.hasBallast(folder));
  }

  /** The run's test, without ballast if the run ended before the ballast began. */
  public Test testWithoutUnusedBallast() {
    Test test = info.test();
    WorkloadSettings settings = test.clients().settings();
    long lastOpNanos =
        history.ops().stream().filter(op -> !op.isByNemesis()).mapToLong(Op::time).max().orElse(0);
    boolean scriptRepeats = test.faults().script().filter(FaultScript::repeats).isPresent();
    // Ballast starts halfway through the run, but at once with one node or a repeating script.
    boolean mayBallastStartHalfway = test.deployment().nodes() > 1 && !scriptRepeats;
    // With slow failover, ballast often starts at once, too; wroteBallast covers that case.
    boolean endedBeforeBallast =
        mayBallastStartHalfway && lastOpNanos < test.time().toNanos() / 2 && !wroteBallast;
    Map<String, String> withoutBallast = new TreeMap<>(settings.values());
    withoutBallast.put(WorkloadSettings.BALLAST, "off");
    return endedBeforeBallast && settings.ballastBytes().isPresent()
        ? test.with(test.clients().with(new WorkloadSettings(withoutBallast)))
        : test;
  }

  private static List<FaultScript.Entry> faults(RunFolder folder, RunInfo info)
      throws FileAccessException {
    Test test = info.test();
    // A script says exactly what was injected, unless it is a scenario: one that repeats or
    // follows the leader, so that its nodes and times vary between runs.
    if (test.faults().script().filter(script -> !script.isScenario()).isPresent()) {
      return test.faults().script().get().entries();
    }
    if (!Files.exists(folder.faultsFile())) {
      throw new FileAccessException(
          folder.path()
              + " is unfinished: the run has not ended yet, or was aborted; wait for it, or run "
              + info.repeatCommand(folder.path().toString()));
    }
    return FaultsJson.readInjected(folder.faultsFile(), test.nodeNames());
  }
}
