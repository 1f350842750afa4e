package minos.hunt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;
import minos.run.series.TestSource;

/**
 * Measures how reliably planted flaws are caught. A flaw is a deliberate bug; a trial is one
 * simulated run. Each flaw gets trials with varying conditions and seeds, until it is caught often
 * enough or time is up. Unused time goes to the other flaws. The number of threads does not affect
 * the results of the trials.
 */
public final class Hunt {
  /** The control: the store without a flaw. No detector should fire. */
  public static final String NO_FLAW = "none";

  private final SystemUnderTest system;
  private final Map<String, Workload> workloads;
  private final Test template;
  private final Settings settings;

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
   * @param listener receives the result of each flaw when its hunt is over, on the calling thread
   * @return the results, in the order of the flaws in the settings
   */
  public List<FlawResult> run(TestRunner runner, Consumer<FlawResult> listener)
      throws ClusterFailed {
    List<HuntedFlaw> all = settings.flaws.stream().map(HuntedFlaw::new).toList();
    Turns turns = new Turns(runner.within(settings.budget), all, listener);
    turns.runner.run(turns);
    turns.unreported.forEach(flaw -> listener.accept(flaw.tally.result()));
    return all.stream().map(flaw -> flaw.tally.result()).toList();
  }

  /** The trials of one flaw. They count as if they ran one after the other. */
  private final class HuntedFlaw {
    final FlawResultBuilder tally;
    final Map<Long, Trial.Result> uncounted = new HashMap<>();
    long startedTrials;
    long spentNanos;
    long allowedNanos;
    volatile boolean isOver;

    HuntedFlaw(String flaw) {
      tally = new FlawResultBuilder(flaw);
    }

    boolean wantsTrial() {
      return !isOver && spentNanos < allowedNanos && startedTrials < settings.maxTrials;
    }

    void add(long index, Trial.Result result, long nanos) {
      spentNanos += nanos;
      uncounted.put(index, result);
      while (!isOver && uncounted.containsKey(tally.trials())) {
        long next = tally.trials();
        tally.add(
            conditions(next),
            trial(tally.flaw(), next).test(),
            Objects.requireNonNull(uncounted.remove(next)));
        isOver = hasEnoughTrials(tally) || (isControl(tally) && spentNanos >= allowedNanos);
      }
    }
  }

  private record TrialJob(
      HuntedFlaw flaw, long index, Trial trial, Set<BugDetector> detectors, TestRunner runner)
      implements Job<Optional<Trial.Result>, ClusterFailed> {
    @Override
    public Optional<Trial.Result> execute() throws ClusterFailed {
      return trial.run(detectors, () -> flaw.isOver || runner.isOver());
    }
  }

  /** Gives the flaws their turns, in rounds that divide the time that is left. */
  private final class Turns implements TestSource<TrialJob, Optional<Trial.Result>, ClusterFailed> {
    final TestRunner runner;
    final List<HuntedFlaw> unreported;
    final Consumer<FlawResult> listener;

    Turns(TestRunner runner, List<HuntedFlaw> flaws, Consumer<FlawResult> listener) {
      this.runner = runner;
      this.unreported = new ArrayList<>(flaws);
      this.listener = listener;
    }

    @Override
    public Optional<TrialJob> next(List<TrialJob> active) {
      if (!runner.hasRoom(Footprint.SIMULATED, active.size())) {
        return Optional.empty();
      }
      if (active.isEmpty() && unreported.stream().noneMatch(HuntedFlaw::wantsTrial)) {
        beginRound();
      }
      // A second trial of one flaw may turn out to be needless, so other flaws go first.
      return unreported.stream()
          .filter(HuntedFlaw::wantsTrial)
          .min(
              Comparator.comparing(
                  flaw -> active.stream().anyMatch(job -> job.flaw().equals(flaw))))
          .map(flaw -> {
            long index = flaw.startedTrials++;
            return new TrialJob(
                flaw, index, trial(flaw.tally.flaw(), index), settings.detectors, runner);
          });
    }

    /** Each flaw gets half of its share, which saves time for harder ones. The control gets all. */
    private void beginRound() {
      for (HuntedFlaw flaw : unreported) {
        long share = runner.remainingNanos() * runner.threads() / unreported.size();
        flaw.allowedNanos = flaw.spentNanos + 1 + (isControl(flaw.tally) ? share : share / 2);
      }
    }

    @Override
    public void onEnd(TrialJob job, Optional<Trial.Result> result, long nanos) {
      result.ifPresent(it -> job.flaw().add(job.index(), it, nanos));
      // Within a round, results keep the order of the flaws.
      List<HuntedFlaw> over =
          unreported.stream()
              .takeWhile(flaw -> flaw.isOver || flaw.spentNanos >= flaw.allowedNanos)
              .filter(flaw -> flaw.isOver)
              .toList();
      over.forEach(flaw -> listener.accept(flaw.tally.result()));
      unreported.removeAll(over);
    }
  }

  private static boolean isControl(FlawResultBuilder hunt) {
    return hunt.flaw().equals(NO_FLAW);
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
