package minos.shrink;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trials with the user's programs. Their timing varies, so a failure has a rate: a smaller schedule
 * counts only if it fails twice, and a scenario runs for as long as the measured rate needs.
 */
public final class RealTrials<R> implements Trials {
  /** How often the smallest run is repeated, to show how often it fails. */
  private static final int REPEATS = 10;

  /**
   * A scenario that fails as often as the present one fails within so many of its mean times with a
   * chance of 92 %.
   */
  private static final double MEAN_TIMES = 2.5;

  /** The same for the result, with a chance of 99 %. */
  private static final double MEAN_TIMES_OF_RESULT = 5;

  private static final Duration LOAD_MIN = Duration.ofSeconds(8);
  private static final Duration LOAD_MAX = Duration.ofSeconds(30);
  private static final Duration LOAD_MAX_OF_RESULT = Duration.ofSeconds(90);

  private final FailedRun<R> recorded;
  private final boolean keepsOperations;
  private final ShrinkDeadline deadline;
  private final CandidateBatches<R> runs;
  private FailedRun<R> smallest;

  /** The schedules that have passed, without their seeds and loads. */
  private final Set<RunSchedule> passed = new HashSet<>();

  /** The mean time of load until the smallest run fails. */
  private long meanNanos;

  /** Receives what happens. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /**
     * @param what was left or removed
     */
    default void ended(String what, RunSchedule schedule, ScheduleExecution.Ending<?> ending) {}

    /** Called about once a second if no run ends. */
    default void waiting(int active) {}
  }

  /** The smallest run that has failed, and how many of its repeats did. */
  public record Result<R>(FailedRun<R> smallest, int repeats, int failedRepeats) {}

  /**
   * @param keepsOperations whether the recorded operations are sent again, and shrunk. Otherwise
   *     the workload makes new ones, as long as there are faults: a client that follows the leader
   *     would send the old ones to the wrong nodes
   * @param together maximum number of runs at a time
   * @param runs creates a run of a schedule, which another thread executes
   */
  public RealTrials(
      FailedRun<R> recorded,
      boolean keepsOperations,
      int together,
      ShrinkDeadline deadline,
      Function<RunSchedule, ScheduleExecution<R>> runs,
      Listener listener) {
    this.recorded = recorded;
    this.keepsOperations = keepsOperations;
    this.deadline = deadline;
    this.runs = new CandidateBatches<>(runs, together, deadline, listener);
    this.smallest = recorded;
  }

  @Override
  public List<Reduction> likelyCauses() {
    RunSchedule whole = smallest.schedule();
    if (recorded.schedule().load().isPresent() || (!keepsOperations && !whole.faults().isEmpty())) {
      return smallest.equals(recorded)
          ? NearestFaults.of(recorded, load(MEAN_TIMES, LOAD_MAX))
          : List.of();
    }
    List<Reduction> causes =
        new ArrayList<>(ReductionsToContradiction.of(smallest.withItsOperations()));
    if (smallest.equals(recorded)) {
      causes.add(new Reduction("the whole run", whole));
      return causes;
    }
    if (whole.mishaps().isEmpty() && keepsOperations) {
      causes.add(new Reduction("no lost messages", whole.withReliableNetwork(List.of())));
      causes.add(
          new Reduction("the same lost messages", whole.withReliableNetwork(smallest.mishaps())));
    }
    causes.removeIf(cause ->
        whole.load().isEmpty() && RunSchedule.BY_SIZE.compare(cause.schedule(), whole) >= 0);
    return causes;
  }

  @Override
  public Optional<Failure> first(List<Reduction> candidates, int seeds) {
    List<RunSchedule> plain = candidates.stream().map(one -> plain(timed(one).schedule())).toList();
    List<Reduction> fresh =
        candidates.stream()
            .map(this::timed)
            .filter(one -> !passed.contains(plain(one.schedule())))
            .toList();
    // Fixed operations meet a fault only once in a run, so they get a second run. So do the first
    // guesses, which are few.
    Iterator<Reduction> tries =
        Stream.concat(
                fresh.stream(),
                fresh.stream()
                    .filter(one -> one.schedule().load().isEmpty() || smallest.equals(recorded))
                    .map(one -> again(one.what(), one.schedule(), 1)))
            .iterator();
    while (tries.hasNext() && !isOver()) {
      List<CandidateBatches.Failed<R>> failed =
          new ArrayList<>(runs.run(tries, 1, reserveNanos()).failed());
      failed.sort(Comparator.comparingInt(found -> plain.indexOf(plain(found.tried()))));
      for (CandidateBatches.Failed<R> found : failed) {
        if (failsAgain(found.run())) {
          return Optional.of(new Failure(plain.indexOf(plain(found.tried())), smallest.schedule()));
        }
      }
    }
    if (smallest.equals(recorded)) {
      // Nothing has failed yet, so the failure is rarer than it seemed: all get another, longer
      // run.
      meanNanos = load(MEAN_TIMES, LOAD_MAX).toNanos();
    } else {
      passed.addAll(plain);
    }
    return Optional.empty();
  }

  private static RunSchedule plain(RunSchedule schedule) {
    return (schedule.load().isEmpty() ? schedule : schedule.generating(Duration.ZERO)).withSeed(0);
  }

  private Reduction timed(Reduction one) {
    RunSchedule schedule = one.schedule();
    return schedule.load().isEmpty()
        ? one
        : new Reduction(
            one.what(),
            schedule
                .withFaults(NearestFaults.closeTogether(schedule.faults()))
                .generating(
                    load(MEAN_TIMES, LOAD_MAX)
                        .plusNanos(schedule.end())
                        .truncatedTo(ChronoUnit.SECONDS))
                .withSeed(schedule.seed() + runs.finished()));
  }

  private static Reduction again(String what, RunSchedule schedule, int number) {
    return new Reduction(what, schedule.withSeed(schedule.seed() + number));
  }

  /**
   * Takes a run as the smallest one if it has not failed by luck. Anything is better than the
   * recorded run.
   */
  private boolean failsAgain(FailedRun<R> found) {
    CandidateBatches.Batch<R> batch =
        smallest.equals(recorded)
            ? new CandidateBatches.Batch<>(List.of(), 0, 0)
            : repeat(found.schedule(), 2, 1, reserveNanos());
    if (batch.failed().isEmpty() && !smallest.equals(recorded)) {
      return false;
    }
    smallest = found;
    long passedNanos =
        found.schedule().load().map(Duration::toNanos).orElse(0L)
            * (batch.finished() - batch.failed().size());
    meanNanos =
        (found.failedNanos()
                + batch.failed().stream().mapToLong(one -> one.run().failedNanos()).sum()
                + passedNanos)
            / (1 + batch.failed().size());
    return true;
  }

  private CandidateBatches.Batch<R> repeat(
      RunSchedule schedule, int times, int failuresMax, long reserveNanos) {
    return runs.run(
        IntStream.rangeClosed(1, times)
            .mapToObj(
                number -> again("the same again", schedule, schedule.load().isEmpty() ? 0 : number))
            .iterator(),
        failuresMax,
        reserveNanos);
  }

  private Duration load(double meanTimes, Duration max) {
    return Duration.ofNanos(
        Math.clamp((long) (meanTimes * meanNanos), LOAD_MIN.toNanos(), max.toNanos()));
  }

  /** The other groups of faults with which the smallest scenario so far fails, too. */
  public List<String> otherTriggers() {
    return smallest.equals(recorded)
        ? List.of()
        : WeakerFaults.otherWaysToLag(smallest.schedule()).stream()
            .filter(
                other -> !repeat(timed(other).schedule(), 2, 1, reserveNanos()).failed().isEmpty())
            .map(Reduction::what)
            .toList();
  }

  /** Measures how often the smallest run fails, in the time that is left. */
  public Result<R> result() {
    if (smallest.equals(recorded)) {
      return new Result<>(recorded, 0, 0);
    }
    RunSchedule found = smallest.schedule();
    // A run ends at its failure, so a longer load costs nothing until the bug is fixed.
    RunSchedule last =
        found.load().isEmpty()
            ? found
            : found.generating(
                load(MEAN_TIMES_OF_RESULT, LOAD_MAX_OF_RESULT)
                    .plusNanos(found.end())
                    .plus(LOAD_MIN)
                    .truncatedTo(ChronoUnit.SECONDS));
    CandidateBatches.Batch<R> batch = repeat(last, REPEATS, Integer.MAX_VALUE, 0);
    FailedRun<R> shown =
        found.load().isEmpty()
            ? smallest
            : batch.failed().stream()
                .map(CandidateBatches.Failed::run)
                .min(Comparator.comparingLong(FailedRun::failedNanos))
                .orElse(smallest);
    // A run that passes takes longest, so those that the deadline has cut off count as passed.
    return new Result<>(shown, batch.started(), batch.failed().size());
  }

  /** The time to reserve for the last repeats; at most a third of the whole time. */
  private long reserveNanos() {
    return smallest.equals(recorded)
        ? 0
        : Math.min(deadline.budgetNanos() / 3, REPEATS * runs.failureNanos());
  }

  @Override
  public boolean areCheap() {
    return false;
  }

  @Override
  public boolean isOver() {
    return deadline.leftNanos() <= reserveNanos();
  }

  @Override
  public long count() {
    return runs.finished();
  }
}
