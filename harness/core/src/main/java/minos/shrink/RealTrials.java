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
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;

/**
 * Tries schedules against the user's real programs, where failures depend on timing. A smaller
 * schedule must therefore fail again. A schedule either replays fixed operations, or has a
 * <em>generated load</em>: the workload draws new operations, for a duration that depends on the
 * measured mean time to failure (MTTF).
 */
public final class RealTrials<R> implements Trials {
  /** The number of repeats that measure the failure rate of the smallest run. */
  private static final int RESULT_REPEATS = 10;

  /** A trial's load lasts 2.5 * MTTF, which gives a 92% chance of hitting the failure. */
  private static final double TRIAL_MTTF_FACTOR = 2.5;

  /** The final scenario's load lasts 5 * MTTF, for a 99% chance. */
  private static final double RESULT_MTTF_FACTOR = 5;

  private static final Duration LOAD_MAX = Duration.ofSeconds(30);

  private final FailedRun<R> recorded;
  private final boolean keepsOperations;
  private final TestRunner runner;
  private final CandidateBatches<R> runs;
  private FailedRun<R> smallest;

  private final RepeatSearch<R> search;

  /** The schedules that passed, with seed and load duration set to zero. */
  private final Set<RunSchedule> passedSchedules = new HashSet<>();

  /** The smallest run's mean time to failure under load. */
  private long meanNanosToFailure;

  /** The smallest schedule with a generated load that was accepted. */
  private Optional<Load> smallestLoad = Optional.empty();

  private record Load(RunSchedule rounds, long meanNanosToFailure) {}

  /** Receives progress reports. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /**
     * Called when a run has ended.
     *
     * @param description describes what the reduction kept or removed
     */
    default void onRunEnded(
        String description, RunSchedule schedule, ScheduleExecution.Ending<?> ending) {}

    /** Called about twice a second if no run ends. */
    default void onWaiting(int activeRuns) {}
  }

  /**
   * The smallest run that has failed, and how often its scenario has.
   *
   * @param repeated a failed run of the scenario: the smallest, or one with a generated load
   * @param failures the repeats that have failed
   * @param load empty if no load has failed, or the scenario is the original test
   */
  public record Result<R>(
      FailedRun<R> smallest,
      FailedRun<R> repeated,
      int repeats,
      List<FailedRun<R>> failures,
      Optional<MeasuredLoad> load) {
    public int failedRepeats() {
      return failures.size();
    }

    /** A time of generated load in which nearly every run would fail. */
    public Optional<Duration> sufficientLoad() {
      return load.map(MeasuredLoad::sufficient);
    }
  }

  /**
   * Creates the trials for a recorded failure.
   *
   * @param keepsOperations whether to replay and shrink the recorded operations. If false, a run
   *     with faults or a leader generates new operations, because the recorded ones would go to the
   *     wrong node if another node becomes leader
   * @param isGenerated whether the recorded test drew its operations and faults, so that another
   *     run of it may fail in another way
   * @param runFactory creates a run of a schedule, to be executed on another thread
   */
  public RealTrials(
      FailedRun<R> recorded,
      boolean keepsOperations,
      boolean isGenerated,
      Footprint footprint,
      TestRunner runner,
      Function<Reduction, ScheduleExecution<R>> runFactory,
      Listener listener) {
    this.recorded = recorded;
    this.keepsOperations = keepsOperations;
    this.runner = runner;
    this.runs = new CandidateBatches<>(runFactory, footprint, runner, listener);
    this.smallest = recorded;
    this.search = new RepeatSearch<>(recorded, isGenerated, this::firstCandidates);
  }

  /**
   * Returns a schedule that has failed twice, from which to shrink. If there is none, the time is
   * up, and it returns the recorded one.
   */
  public RunSchedule reproduce() {
    runs.run(search);
    search.found().ifPresent(it -> accept(it.run(), it.meanNanosToFailure()));
    return smallest.schedule();
  }

  /** A full real run is too slow to repeat for each change, so these have only likely causes. */
  private List<Reduction> firstCandidates(FailedRun<R> failure, int earlierPasses) {
    if (generatesOperations(failure.schedule())) {
      // After each pass, the failure is rarer than it seemed.
      Duration load =
          MeasuredLoad.wholeSeconds(
              (long) (MeasuredLoad.MIN.toNanos() * Math.pow(TRIAL_MTTF_FACTOR, earlierPasses)),
              LOAD_MAX);
      return NearestFaults.candidates(failure, load).stream()
          .map(it -> withLoad(it, load))
          .toList();
    }
    return Stream.concat(
            ReductionsToContradiction.candidates(failure).stream(),
            Stream.of(new Reduction("the whole run", failure.schedule())))
        .map(it -> reseed(it, earlierPasses))
        .toList();
  }

  private boolean generatesOperations(RunSchedule schedule) {
    return recorded.schedule().generatedLoadDuration().isPresent()
        || (!keepsOperations && (recorded.hasElectedLeader() || !schedule.faults().isEmpty()));
  }

  @Override
  public List<Reduction> reductionsToLikelyCauses() {
    RunSchedule current = smallest.schedule();
    if (generatesOperations(current)) {
      return List.of();
    }
    List<Reduction> reductions =
        new ArrayList<>(ReductionsToContradiction.candidates(smallest.withRecordedOperations()));
    if (current.messageFaults().isEmpty() && keepsOperations) {
      reductions.add(new Reduction("no lost messages", current.withReliableNetwork(List.of())));
      reductions.add(
          new Reduction(
              "the same lost messages", current.withReliableNetwork(smallest.messageFaults())));
    }
    if (current.generatedLoadDuration().isEmpty()) {
      reductions.removeIf(
          reduction -> RunSchedule.BY_SIZE.compare(reduction.schedule(), current) >= 0);
    }
    return List.copyOf(reductions);
  }

  @Override
  public Optional<Failure> findFailing(List<Reduction> candidates, int seeds) {
    List<RunSchedule> normalized =
        candidates.stream().map(it -> normalize(withTrialTiming(it).schedule())).toList();
    List<Reduction> untried =
        candidates.stream()
            .map(this::withTrialTiming)
            .filter(it -> !passedSchedules.contains(normalize(it.schedule())))
            .filter(it -> recorded.contradiction().isEmpty() || it.schedule().hasOperations())
            .toList();
    // A run with fixed operations injects each fault only once, so it gets a second try.
    Iterator<Reduction> attempts =
        Stream.concat(
                untried.stream(),
                untried.stream()
                    .filter(it -> it.schedule().generatedLoadDuration().isEmpty())
                    .map(it -> reseed(it, /* seedOffset= */ 1)))
            .iterator();
    while (attempts.hasNext() && !isTimeUp()) {
      List<CandidateBatches.Failed<R>> failed =
          new ArrayList<>(
              runs.run(attempts, CandidateBatches.Batch::hasFailure, reservedNanos()).failed);
      // Prefer earlier candidates.
      failed.sort(
          Comparator.comparingInt(failure -> normalized.indexOf(normalize(failure.candidate()))));
      for (CandidateBatches.Failed<R> failure : failed) {
        if (acceptIfReproducible(failure.run())) {
          return Optional.of(
              new Failure(normalized.indexOf(normalize(failure.candidate())), smallest.schedule()));
        }
      }
    }
    passedSchedules.addAll(normalized);
    return Optional.empty();
  }

  /** Zeroes seed and load duration, so that all attempts of one candidate are equal. */
  private static RunSchedule normalize(RunSchedule schedule) {
    RunSchedule withoutDuration =
        schedule.generatedLoadDuration().isEmpty()
            ? schedule
            : schedule.withGeneratedLoad(Duration.ZERO);
    return withoutDuration.withSeed(0);
  }

  private Reduction withTrialTiming(Reduction candidate) {
    return withLoad(candidate, loadDuration(TRIAL_MTTF_FACTOR, LOAD_MAX));
  }

  private Reduction withLoad(Reduction candidate, Duration load) {
    RunSchedule schedule = candidate.schedule();
    return schedule.generatedLoadDuration().isEmpty()
        ? candidate
        : new Reduction(
            candidate.description(),
            schedule
                .withFaults(NearestFaults.shortenGaps(schedule.faults()))
                .withGeneratedLoad(
                    load.plusNanos(schedule.endNanos()).truncatedTo(ChronoUnit.SECONDS))
                .withSeed(schedule.seed() + runs.finishedRuns()));
  }

  private static Reduction reseed(Reduction candidate, int seedOffset) {
    RunSchedule schedule = candidate.schedule();
    return new Reduction(candidate.description(), schedule.withSeed(schedule.seed() + seedOffset));
  }

  /**
   * Accepts a run as the smallest if it fails again. Otherwise one lucky failure would leave all
   * further time to the reductions of a schedule that hardly ever fails. A generated load lasts
   * long enough for nearly every run to fail, so one that passes has made the failure rarer.
   */
  private boolean acceptIfReproducible(FailedRun<R> failure) {
    int failuresNeeded =
        failure.schedule().generatedLoadDuration().isPresent() ? RepeatSearch.REPEATS : 1;
    CandidateBatches<R>.Batch batch =
        repeat(
            failure.schedule(),
            RepeatSearch.REPEATS,
            it ->
                it.failed.size() >= failuresNeeded
                    || it.passedRuns > RepeatSearch.REPEATS - failuresNeeded,
            reservedNanos());
    // If the time ends before the last repeat, two failures in two runs are enough.
    boolean hasOnlyFailed = batch.hasFailure() && batch.passedRuns == 0;
    if (batch.failed.size() < failuresNeeded && !hasOnlyFailed) {
      return false;
    }
    long nanos = failure.failedAtNanos() + nanosUnderLoad(batch, failure.schedule());
    accept(failure, nanos / (1 + batch.failed.size()));
    return true;
  }

  private void accept(FailedRun<R> run, long meanNanos) {
    smallest = run;
    meanNanosToFailure = meanNanos;
    if (run.schedule().generatedLoadDuration().isPresent()) {
      smallestLoad = Optional.of(new Load(run.schedule(), meanNanos));
    }
  }

  /** How long the ended runs of a schedule took to fail, or to pass. */
  private long nanosUnderLoad(CandidateBatches<R>.Batch batch, RunSchedule schedule) {
    return batch.failed.stream().mapToLong(it -> it.run().failedAtNanos()).sum()
        + batch.passedRuns * schedule.generatedLoadNanos();
  }

  private CandidateBatches<R>.Batch repeat(
      RunSchedule schedule,
      int times,
      Predicate<CandidateBatches<R>.Batch> isEnough,
      long reserveNanos) {
    int usedSeeds = runs.finishedRuns();
    return runs.run(
        IntStream.rangeClosed(1, times)
            .mapToObj(number -> Reduction.again(schedule, usedSeeds + number))
            .iterator(),
        isEnough,
        reserveNanos);
  }

  private Duration loadDuration(double mttfFactor, Duration max) {
    return Duration.ofNanos(
        Math.clamp(
            (long) (mttfFactor * meanNanosToFailure), MeasuredLoad.MIN.toNanos(), max.toNanos()));
  }

  /**
   * Measures how often the scenario fails, in the time that is left.
   *
   * @param beforeWeakening see {@link Shrinker#beforeWeakening}
   * @param beforeRepeats runs before the repeats that count
   */
  public Result<R> measureResult(Optional<RunSchedule> beforeWeakening, Runnable beforeRepeats) {
    if (search.found().isEmpty()) {
      FailedRun<R> only = search.luckyRun().orElse(recorded);
      return new Result<>(
          only, only, /* repeats= */ 0, /* failures= */ List.of(), Optional.empty());
    }
    beforeRepeats.run();
    RunSchedule schedule = beforeWeakening.orElse(smallest.schedule());
    if (schedule.generatedLoadDuration().isPresent()) {
      return measureUnderLoad(schedule, /* repeatsSmallest= */ beforeWeakening.isEmpty());
    }
    Load load = loadForRecordedOperations(schedule);
    meanNanosToFailure = load.meanNanosToFailure();
    return measureUnderLoad(load.rounds(), /* repeatsSmallest= */ false);
  }

  /**
   * A few recorded operations are good to read, but no test of a fix: another speed, a refused read
   * or half a fix lets them pass with the bug still there.
   */
  private Load loadForRecordedOperations(RunSchedule schedule) {
    long nanos = recorded.failedAtNanos();
    // A new load has other messages than those that the smallest run loses.
    RunSchedule faults =
        schedule.messageFaults().orElse(List.of()).isEmpty()
            ? schedule
            : recorded.schedule().truncatedAt(nanos);
    return smallestLoad.orElseGet(
        () -> new Load(faults.asRounds(recorded.schedule().clientCount(), Duration.ZERO), nanos));
  }

  /**
   * The original test in place of a scenario that has failed less often. Its runs that were cut off
   * count as passed.
   */
  public Optional<Result<R>> originalTestIfBetterThan(Result<R> measured) {
    List<FailedRun<R>> failures = search.originalFailures();
    return failures.stream()
        .min(Comparator.comparingLong(FailedRun::failedAtNanos))
        .filter(any -> failures.size() > measured.failedRepeats())
        .map(quickest ->
            new Result<>(
                search.luckyRun().isPresent() ? measured.smallest() : quickest,
                quickest,
                search.originalRuns(),
                failures,
                /* load= */ Optional.empty()));
  }

  private Result<R> measureUnderLoad(RunSchedule rounds, boolean repeatsSmallest) {
    // A failing run stops early, so a longer load only slows down passing runs.
    Duration load =
        loadDuration(RESULT_MTTF_FACTOR, MeasuredLoad.MAX)
            .plusNanos(rounds.endNanos())
            .plus(MeasuredLoad.MIN)
            .truncatedTo(ChronoUnit.SECONDS);
    RunSchedule schedule = rounds.withGeneratedLoad(load);
    CandidateBatches<R>.Batch batch =
        repeat(schedule, RESULT_REPEATS, /* isEnough= */ any -> false, /* reserveNanos= */ 0);
    FailedRun<R> quickest =
        batch.failedRuns().stream()
            .min(Comparator.comparingLong(FailedRun::failedAtNanos))
            .orElse(smallest);
    MeasuredLoad measured =
        new MeasuredLoad(
            load,
            schedule.endNanos(),
            batch.failedRuns().stream().map(FailedRun::failedAtNanos).toList(),
            batch.passedRuns);
    return new Result<>(
        repeatsSmallest ? quickest : smallest,
        quickest,
        batch.countedRuns(),
        batch.failedRuns(),
        quickest.schedule().generatedLoadDuration().map(any -> measured));
  }

  /** The time to reserve for {@link #measureResult}; from a tenth to half of the whole time. */
  private long reservedNanos() {
    long loadNanos =
        smallest.schedule().generatedLoadDuration().isPresent()
            ? 0
            : loadForRecordedOperations(smallest.schedule()).meanNanosToFailure();
    return search.found().isPresent()
        ? Math.clamp(
            RESULT_REPEATS * (runs.amortizedFailedRunNanos() + loadNanos),
            runner.budgetNanos() / 10,
            runner.budgetNanos() / 2)
        : 0;
  }

  @Override
  public boolean areRunsCheap() {
    return false;
  }

  @Override
  public boolean isTimeUp() {
    return runner.remainingNanos() <= reservedNanos();
  }

  @Override
  public long runCount() {
    return runs.finishedRuns();
  }
}
