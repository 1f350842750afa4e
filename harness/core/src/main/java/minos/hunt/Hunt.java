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
 * Measures how reliably flaws are caught: repeats runs with each flaw under changing conditions and
 * seeds, until it was caught often enough or the time is up. Several flaws, or trials of one flaw,
 * run at a time, which does not change the trials. Flaws that are caught early leave their time to
 * the others.
 */
public final class Hunt {
  /** The name for the store without a flaw, in which no detector may find anything. */
  public static final String NONE = "none";

  /** Trials run in batches, at whose end threads wait for the slowest. */
  private static final int BATCH_PER_THREAD = 8;

  private final SystemUnderTest system;
  private final Map<String, Workload> workloads;
  private final Test pattern;
  private final Settings settings;
  private final RealTime clock = new RealTime();
  private volatile boolean stopped;
  private volatile long end = Long.MAX_VALUE;

  /**
   * The flaws to hunt, and the limits of the hunt.
   *
   * @param flaws ids, or {@link #NONE}
   * @param conditions at least one
   * @param catches how often a flaw must be caught, at least once by the history if clients can see
   *     the flaw; {@link #NONE} is hunted for an equal share of the time
   * @param runs maximum number of trials of each flaw
   * @param budget real time for all flaws; a trial that is not over by then does not count
   * @param detectors the detectors to use
   */
  public record Settings(
      List<String> flaws,
      List<TrialConditions> conditions,
      int catches,
      int runs,
      Duration budget,
      Set<BugDetector> detectors) {}

  /**
   * @param pattern settings of all trials except workload, faults and flaws; its seed is the first
   * @param workloads by name, at least those that the conditions name
   */
  public Hunt(
      SystemUnderTest system, Map<String, Workload> workloads, Test pattern, Settings settings) {
    this.system = system;
    this.workloads = Map.copyOf(workloads);
    this.pattern = pattern;
    this.settings = settings;
  }

  /**
   * @param threads number of trials at a time
   * @param listener receives the result of each flaw when its hunt is over, on the calling thread
   * @return in the order of the settings
   */
  public List<FlawResult> run(int threads, Consumer<FlawResult> listener) throws ClusterFailed {
    end = clock.nanos() + settings.budget.toNanos();
    List<FlawResultBuilder> all = settings.flaws.stream().map(FlawResultBuilder::new).toList();
    List<FlawResultBuilder> open = all;
    try {
      do {
        long share = Math.max(0, end - clock.nanos()) * threads / open.size();
        open = round(open, share, threads, listener);
      } while (!open.isEmpty() && !stopped && clock.nanos() < end);
    } finally {
      stopped = true;
    }
    open.forEach(hunt -> listener.accept(hunt.result()));
    return all.stream().map(FlawResultBuilder::result).toList();
  }

  /**
   * Continues each hunt for half of its share of the time; the rest is left for flaws that need
   * more.
   *
   * @return the hunts that are not over
   */
  private List<FlawResultBuilder> round(
      List<FlawResultBuilder> open, long share, int threads, Consumer<FlawResult> listener)
      throws ClusterFailed {
    List<FlawResultBuilder> left = new ArrayList<>();
    int threadsOfEach = Math.max(1, threads / open.size());
    ParallelRuns.inOrder(
        open,
        threads,
        hunt -> isOver(hunt, isWithoutFlaw(hunt) ? share : share / 2, threadsOfEach),
        (hunt, isOver) -> {
          if (isOver instanceof Attempt.Failed<Boolean>) {
            stop();
          }
          if (isOver.orThrow(ClusterFailed.class)) {
            listener.accept(hunt.result());
          } else {
            left.add(hunt);
          }
        });
    return left;
  }

  /** Starts no further trial. Thread-safe. */
  public void stop() {
    stopped = true;
  }

  private static boolean isWithoutFlaw(FlawResultBuilder hunt) {
    return hunt.flaw().equals(NONE);
  }

  /** Continues a hunt for some time, and returns whether it is over. */
  private boolean isOver(FlawResultBuilder hunt, long nanos, int threads) throws ClusterFailed {
    long until = Math.min(end, clock.nanos() + nanos);
    while (!stopped && !isDone(hunt) && clock.nanos() < until) {
      runNextTrials(hunt, threads);
    }
    return isWithoutFlaw(hunt) || isDone(hunt);
  }

  private boolean isDone(FlawResultBuilder hunt) {
    return hunt.trials() >= settings.runs || isCaught(hunt);
  }

  private boolean isCaught(FlawResultBuilder hunt) {
    boolean byHistory =
        settings.detectors.contains(BugDetector.HISTORY)
            && system
                .sights()
                .getOrDefault(hunt.flaw(), Set.of())
                .contains(SystemUnderTest.CLIENTS);
    return !isWithoutFlaw(hunt)
        && hunt.caught() >= settings.catches
        && (!byHistory || hunt.caughtBy(BugDetector.HISTORY) > 0);
  }

  /** Runs trials with the next conditions and seeds, and counts them as if they ran in turn. */
  private void runNextTrials(FlawResultBuilder hunt, int threads) throws ClusterFailed {
    long batch = threads == 1 ? 1 : (long) threads * BATCH_PER_THREAD;
    ParallelRuns.inOrder(
        LongStream.range(hunt.trials(), Math.min(hunt.trials() + batch, settings.runs))
            .boxed()
            .toList(),
        threads,
        number ->
            stopped
                ? Optional.<Trial.Result>empty()
                : trial(hunt.flaw(), number).run(settings.detectors, () -> clock.nanos() >= end),
        (number, attempt) -> {
          Optional<Trial.Result> outcome = attempt.orThrow(ClusterFailed.class);
          if (outcome.isPresent() && number == hunt.trials() && !isDone(hunt)) {
            hunt.add(conditions(number), trial(hunt.flaw(), number).test(), outcome.get());
          }
        });
  }

  private TrialConditions conditions(long trial) {
    return settings.conditions.get((int) (trial % settings.conditions.size()));
  }

  private Trial trial(String flaw, long number) {
    TrialConditions conditions = conditions(number);
    Workload workload = workload(conditions.workload());
    Map<Capability, String> lacks = system.lacks(World.SIM);
    boolean swarm = conditions.faults().equals(TrialConditions.SWARM);
    Test test =
        pattern
            .with(pattern.deployment().withFlaws(flaw.equals(NONE) ? List.of() : List.of(flaw)))
            .with(pattern.clients().of(conditions.workload()))
            .with(pattern.faults().of(swarm ? List.of() : kinds(conditions, lacks)))
            .withSeed(pattern.seed() + number);
    return new Trial(swarm ? drawn(test, workload, lacks) : test, workload, system);
  }

  private Workload workload(String name) {
    Workload workload = workloads.get(name);
    if (workload == null) {
      throw new IllegalArgumentException("unknown workload " + name);
    }
    return workload;
  }

  /** Draws a test: two of three provoke what clients see, the others have any faults. */
  private static Test drawn(Test test, Workload workload, Map<Capability, String> lacks) {
    boolean choosesServers = workload.settings().containsKey(WorkloadSettings.READ_FROM);
    return switch (new Seed(test.seed()).child("generator").below(3)) {
      case 0 -> SwarmTestGenerator.draw(test, lacks);
      case 1 -> new TargetedTestGenerator(test, choosesServers, lacks).staggered();
      default -> new TargetedTestGenerator(test, choosesServers, lacks).knownSequences();
    };
  }

  private List<String> kinds(TrialConditions conditions, Map<Capability, String> lacks) {
    return NamedFaults.parse(
            conditions.faults(), new FaultSupport(pattern.deployment().nodes(), lacks))
        .stream()
        .map(NamedFaults::name)
        .toList();
  }
}
