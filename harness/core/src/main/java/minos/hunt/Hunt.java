package minos.hunt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import minos.run.ParallelRuns;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.time.Attempt;
import minos.time.RealTime;

/**
 * Measures how reliably planted flaws are caught. A flaw is a deliberate bug; a trial is one
 * simulated run. Each flaw gets trials with varying conditions and seeds, until it is caught often
 * enough or time is up. Unused time goes to the other flaws. The number of threads does not affect
 * the results of the trials.
 */
public final class Hunt {
  /** The control: the store without a flaw. No detector should fire. */
  public static final String NO_FLAW = "none";

  /** Trials run in batches; each batch waits for its slowest trial. */
  private static final int BATCH_PER_THREAD = 8;

  private final SystemUnderTest system;
  private final Map<String, Workload> workloads;
  private final Test template;
  private final Settings settings;
  private final RealTime clock = new RealTime();
  private volatile boolean stopped;
  private volatile long deadlineNanos = Long.MAX_VALUE;

  /**
   * The flaws to hunt, and the hunt's limits.
   *
   * @param flaws ids, or {@link #NO_FLAW}
   * @param conditions the workloads and faults, which trials use in turn; not empty
   * @param requiredCatches the catches required per flaw. For a client-visible flaw, at least one
   *     must come from the history check. {@link #NO_FLAW} instead runs for its share of the budget
   * @param maxTrials maximum trials per flaw
   * @param budget wall-clock limit for all flaws; unfinished trials do not count
   */
  public record Settings(
      List<String> flaws,
      List<TrialConditions> conditions,
      int requiredCatches,
      int maxTrials,
      Duration budget,
      Set<BugDetector> detectors) {}

  /**
   * Creates a hunt.
   *
   * @param template settings of all trials except workload, faults and flaws; the first trial uses
   *     its seed
   * @param workloads workloads by name, including all that the conditions name
   */
  public Hunt(
      SystemUnderTest system, Map<String, Workload> workloads, Test template, Settings settings) {
    this.system = system;
    this.workloads = Map.copyOf(workloads);
    this.template = template;
    this.settings = settings;
  }

  /**
   * Runs the hunt.
   *
   * @param threads number of trials at a time
   * @param listener receives the result of each flaw when its hunt is over, on the calling thread
   * @return the results, in the order of the flaws in the settings
   */
  public List<FlawResult> run(int threads, Consumer<FlawResult> listener) throws ClusterFailed {
    deadlineNanos = clock.nanos() + settings.budget.toNanos();
    List<FlawResultBuilder> hunts = settings.flaws.stream().map(FlawResultBuilder::new).toList();
    List<FlawResultBuilder> unfinished = hunts;
    try {
      do {
        // Flaws are hunted in parallel, so they share the remaining time of all threads.
        long shareNanos = Math.max(0, deadlineNanos - clock.nanos()) * threads / unfinished.size();
        unfinished = runRound(unfinished, shareNanos, threads, listener);
      } while (!unfinished.isEmpty() && !stopped && clock.nanos() < deadlineNanos);
    } finally {
      stopped = true;
    }
    unfinished.forEach(hunt -> listener.accept(hunt.result()));
    return hunts.stream().map(FlawResultBuilder::result).toList();
  }

  /**
   * Continues each flaw's hunt for half of its time share, and saves the rest for harder flaws. The
   * control gets its whole share.
   *
   * @return the unfinished hunts
   */
  private List<FlawResultBuilder> runRound(
      List<FlawResultBuilder> unfinished,
      long shareNanos,
      int threads,
      Consumer<FlawResult> listener)
      throws ClusterFailed {
    List<FlawResultBuilder> remaining = new ArrayList<>();
    int threadsPerFlaw = Math.max(1, threads / unfinished.size());
    ParallelRuns.runInOrder(
        unfinished,
        threads,
        hunt -> continueHunt(hunt, isControl(hunt) ? shareNanos : shareNanos / 2, threadsPerFlaw),
        (hunt, attempt) -> {
          if (attempt instanceof Attempt.Failed<Boolean>) {
            stop();
          }
          boolean isOver = attempt.orThrow(ClusterFailed.class);
          if (isOver) {
            listener.accept(hunt.result());
          } else {
            remaining.add(hunt);
          }
        });
    return remaining;
  }

  /** Starts no further trial. Thread-safe. */
  public void stop() {
    stopped = true;
  }

  private static boolean isControl(FlawResultBuilder hunt) {
    return hunt.flaw().equals(NO_FLAW);
  }

  /** Continues a hunt for some time, and returns whether it is over. */
  private boolean continueHunt(FlawResultBuilder hunt, long durationNanos, int threads)
      throws ClusterFailed {
    long endNanos = Math.min(deadlineNanos, clock.nanos() + durationNanos);
    while (!stopped && !hasEnoughTrials(hunt) && clock.nanos() < endNanos) {
      runNextTrials(hunt, threads);
    }
    return isControl(hunt) || hasEnoughTrials(hunt);
  }

  private boolean hasEnoughTrials(FlawResultBuilder hunt) {
    return hunt.trials() >= settings.maxTrials || isCaughtOftenEnough(hunt);
  }

  private boolean isCaughtOftenEnough(FlawResultBuilder hunt) {
    boolean needsHistoryCatch =
        settings.detectors.contains(BugDetector.HISTORY) && isVisibleToClients(hunt.flaw());
    return !isControl(hunt)
        && hunt.catchCount() >= settings.requiredCatches
        && (!needsHistoryCatch || hunt.caughtBy(BugDetector.HISTORY) > 0);
  }

  private boolean isVisibleToClients(String flaw) {
    Set<String> whereVisible = system.sights().getOrDefault(flaw, Set.of());
    return whereVisible.contains(SystemUnderTest.CLIENTS);
  }

  /**
   * Runs trials with the next conditions and seeds, and counts them as if they ran sequentially:
   * results after an unfinished trial, or after the last one needed, are ignored.
   */
  private void runNextTrials(FlawResultBuilder hunt, int threads) throws ClusterFailed {
    long batchSize = threads == 1 ? 1 : (long) threads * BATCH_PER_THREAD;
    ParallelRuns.runInOrder(
        LongStream.range(hunt.trials(), Math.min(hunt.trials() + batchSize, settings.maxTrials))
            .boxed()
            .toList(),
        threads,
        trialIndex ->
            stopped
                ? Optional.<Trial.Result>empty()
                : trial(hunt.flaw(), trialIndex)
                    .run(settings.detectors, () -> clock.nanos() >= deadlineNanos),
        (trialIndex, attempt) -> {
          Optional<Trial.Result> outcome = attempt.orThrow(ClusterFailed.class);
          boolean areEarlierTrialsCounted = trialIndex == hunt.trials();
          if (outcome.isPresent() && areEarlierTrialsCounted && !hasEnoughTrials(hunt)) {
            hunt.add(conditions(trialIndex), trial(hunt.flaw(), trialIndex).test(), outcome.get());
          }
        });
  }

  private TrialConditions conditions(long trialIndex) {
    return settings.conditions.get((int) (trialIndex % settings.conditions.size()));
  }

  private Trial trial(String flaw, long trialIndex) {
    TrialConditions conditions = conditions(trialIndex);
    Workload workload = workload(conditions.workload());
    Map<Capability, String> missingCapabilities = system.lacks(World.SIM);
    boolean isRandomTest = conditions.faults().equals(TrialConditions.SWARM);
    Test test =
        template
            .with(template.deployment().withFlaws(flaw.equals(NO_FLAW) ? List.of() : List.of(flaw)))
            .with(template.clients().withWorkload(conditions.workload()))
            .with(
                template
                    .faults()
                    .withNames(
                        isRandomTest ? List.of() : faultNames(conditions, missingCapabilities)))
            .withSeed(template.seed() + trialIndex);
    return new Trial(
        isRandomTest ? drawTest(test, workload, missingCapabilities) : test, workload, system);
  }

  private Workload workload(String name) {
    Workload workload = workloads.get(name);
    if (workload == null) {
      throw new IllegalArgumentException("unknown workload " + name);
    }
    return workload;
  }

  /**
   * Draws a random test. Two thirds of such tests target bugs that clients can see, the rest have
   * arbitrary faults.
   */
  private static Test drawTest(
      Test test, Workload workload, Map<Capability, String> missingCapabilities) {
    boolean canReadFromAll = workload.settings().containsKey(WorkloadSettings.READ_FROM);
    return switch (new Seed(test.seed()).child("generator").below(3)) {
      case 0 -> SwarmTestGenerator.draw(test, missingCapabilities);
      case 1 ->
          new TargetedTestGenerator(test, canReadFromAll, missingCapabilities)
              .drawStaggeredFaults();
      default ->
          new TargetedTestGenerator(test, canReadFromAll, missingCapabilities).drawKnownSequences();
    };
  }

  private List<String> faultNames(
      TrialConditions conditions, Map<Capability, String> missingCapabilities) {
    return NamedFaults.parse(
            conditions.faults(),
            new FaultSupport(template.deployment().nodes(), missingCapabilities))
        .stream()
        .map(NamedFaults::name)
        .toList();
  }
}
