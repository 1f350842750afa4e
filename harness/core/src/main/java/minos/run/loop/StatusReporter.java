package minos.run.loop;

import java.util.function.Consumer;
import minos.fault.inject.Nemesis;
import minos.run.RunResult.Phase;
import minos.run.RunStatus;

/** Tells a listener what a run is doing. Used on the run's event loop. */
final class StatusReporter {
  private final HistoryRecorder recorder;
  private final Nemesis nemesis;
  private final LeaderRecorder leaders;
  private final Consumer<RunStatus> listener;
  private long completedBeforeThisSecond;
  private long completedInLastSecond;

  StatusReporter(
      HistoryRecorder recorder,
      Nemesis nemesis,
      LeaderRecorder leaders,
      Consumer<RunStatus> listener) {
    this.recorder = recorder;
    this.nemesis = nemesis;
    this.leaders = leaders;
    this.listener = listener;
  }

  /** Call once a second, to measure the throughput. */
  void beginSecond() {
    completedInLastSecond = recorder.completedOpCount() - completedBeforeThisSecond;
    completedBeforeThisSecond = recorder.completedOpCount();
  }

  void report(Phase phase) {
    listener.accept(
        new RunStatus(
            phase,
            recorder.nanosSinceStart(),
            recorder.counts(),
            completedInLastSecond,
            nemesis.unhealedLabels(),
            leaders.currentLeader()));
  }
}
