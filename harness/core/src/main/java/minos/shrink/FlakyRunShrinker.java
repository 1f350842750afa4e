package minos.shrink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * Looks for the smallest run of the user's programs that fails. Their timing varies, so a schedule
 * that has failed once may pass the next time: each is tried more than once, and the search returns
 * to a larger one if a smaller one has failed only by luck.
 */
public final class FlakyRunShrinker<R> {
  private static final int TRIES = 2;

  /** How often the smallest run is repeated, to show how often it fails. */
  private static final int REPEATS = 8;

  /** How often a run is repeated to find out whether it failed only by luck. */
  private static final int REPEATS_FIRST = 4;

  private static final Comparator<FailedRun<?>> BY_SIZE =
      Comparator.<FailedRun<?>, RunSchedule>comparing(FailedRun::schedule, RunSchedule.BY_SIZE)
          .thenComparingLong(run -> run.schedule().end());

  private final FailedRun<R> recorded;
  private final boolean fixedNodes;
  private final ShrinkDeadline deadline;
  private final CandidateBatches<R> runs;

  /** The recorded run, and then smaller and smaller ones. */
  private final Deque<FailedRun<R>> failures = new ArrayDeque<>();

  private FailedRun<R> smallest;
  private int repeats;
  private int failedRepeats;

  /** Receives what happens. */
  public interface Listener {
    /**
     * @param what was left or removed
     */
    void ended(String what, RunSchedule schedule, ScheduleExecution.Ending<?> ending);

    /** Called about once a second if no run ends. */
    void waiting(int active);
  }

  /**
   * The smallest run that has failed.
   *
   * @param repeats how often exactly this run was repeated
   * @param failedRepeats how many of these failed
   * @param runs number of all runs
   * @param isComplete whether everything smaller was tried
   */
  public record Result<R>(
      FailedRun<R> smallest, int repeats, int failedRepeats, int runs, boolean isComplete) {}

  /**
   * @param recorded a run that has failed, with the faults that it had
   * @param fixedNodes whether the number of nodes cannot change
   * @param together maximum number of runs at a time
   * @param runs creates a run of a schedule, which another thread executes
   */
  public FlakyRunShrinker(
      FailedRun<R> recorded,
      boolean fixedNodes,
      int together,
      ShrinkDeadline deadline,
      Function<RunSchedule, ScheduleExecution<R>> runs,
      Listener listener) {
    this.recorded = recorded;
    this.fixedNodes = fixedNodes;
    this.deadline = deadline;
    this.runs = new CandidateBatches<>(runs, together, deadline, listener);
    this.smallest = recorded;
    failures.add(recorded);
  }

  /** Searches until nothing smaller fails, or the time is over. */
  public Result<R> run() {
    boolean isComplete = false;
    while (!isComplete && deadline.leftNanos() > reserveNanos()) {
      FailedRun<R> from = failures.getLast();
      List<Reduction> tries = tries(from);
      List<FailedRun<R>> failed = runs.run(tries.iterator(), 1, reserveNanos()).failed();
      if (tries.isEmpty() && from.equals(recorded)) {
        isComplete = true;
      } else if (!failed.isEmpty()) {
        add(Collections.min(failed, BY_SIZE));
      } else if (!from.equals(recorded) && deadline.leftNanos() > reserveNanos()) {
        isComplete = failsAgain(from) || isBareContradiction(smallest);
        failures.removeLast();
      }
    }
    repeat(smallest, REPEATS - repeats);
    return new Result<>(smallest, repeats, failedRepeats, runs.finished(), isComplete);
  }

  private void add(FailedRun<R> found) {
    failures.add(found);
    if (smallest.equals(recorded) || BY_SIZE.compare(found, smallest) < 0) {
      smallest = found;
      repeats = 0;
      failedRepeats = 0;
    }
  }

  /** Everything that is worth a try, each with several seeds. */
  private List<Reduction> tries(FailedRun<R> from) {
    // The recorded run is too long to be repeated with every small change.
    List<Reduction> cuts =
        new ArrayList<>(from.equals(recorded) ? ReductionsToContradiction.of(from) : List.of());
    if (!cuts.isEmpty()) {
      cuts.add(new Reduction("the whole run", from.schedule()));
    }
    List<Reduction> smaller = cuts.isEmpty() ? Reductions.of(from, fixedNodes) : cuts;
    List<Reduction> tries = new ArrayList<>();
    for (int pass = 0; pass < TRIES; pass++) {
      long seed = from.schedule().seed() + pass;
      smaller.forEach(one -> tries.add(new Reduction(one.what(), one.schedule().withSeed(seed))));
    }
    return tries;
  }

  private boolean failsAgain(FailedRun<R> run) {
    return repeat(run, REPEATS_FIRST);
  }

  /** Whether at least half of the repeats failed. */
  private boolean repeat(FailedRun<R> run, int times) {
    Reduction again = new Reduction("the same again", run.schedule());
    CandidateBatches.Batch<R> batch =
        runs.run(Collections.nCopies(times, again).iterator(), Integer.MAX_VALUE, 0);
    if (run.equals(smallest)) {
      repeats += batch.finished();
      failedRepeats += batch.failed().size();
    }
    return 2 * batch.failed().size() >= batch.finished();
  }

  private static boolean isBareContradiction(FailedRun<?> run) {
    return run.schedule().operations() <= run.contradiction().size();
  }

  /** The time to reserve for the last repeats; at most a quarter of the whole time. */
  private long reserveNanos() {
    return smallest.equals(recorded)
        ? 0
        : Math.min(deadline.budgetNanos() / 4, 2 * runs.failureNanos());
  }
}
