package minos.shrink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import minos.shrink.ScheduleExecution.Ending;

/**
 * Supplies runs until a schedule has failed twice; the one that fails most often per second tends
 * to win. The original test runs in between: a failure that needed luck may come back there in a
 * form that a schedule can repeat.
 */
final class RepeatSearch<R> implements Iterator<Reduction> {
  /** A schedule that has failed once gets so many further runs. */
  static final int REPEATS = 2;

  /** So many untried candidates come before a run of the original test, which takes longer. */
  private static final int UNTRIED_IN_A_ROW = 4;

  private final Candidates<R> candidates;
  private final boolean isGenerated;
  private final Deque<Reduction> queue = new ArrayDeque<>();
  private final IdentityHashMap<Reduction, Suspect<R>> repeats = new IdentityHashMap<>();

  /** The failures of the original test, the recorded one first. */
  private final List<FailedRun<R>> failures = new ArrayList<>();

  private int passes;
  private int supplied;
  private int originalRuns;
  private Optional<FailedRun<R>> luckyRun = Optional.empty();
  private Optional<Found<R>> found = Optional.empty();

  /** Makes the smaller schedules that may repeat a failure, the likeliest first. */
  interface Candidates<R> {
    /**
     * Returns the schedules.
     *
     * @param earlierPasses how often these have passed already
     */
    List<Reduction> of(FailedRun<R> failure, int earlierPasses);
  }

  /** The first run of a schedule that has failed twice. */
  record Found<R>(FailedRun<R> run, long meanNanosToFailure) {}

  /** A schedule that has failed once. */
  private static final class Suspect<R> {
    final FailedRun<R> run;
    long nanosUnderLoad;

    Suspect(FailedRun<R> run) {
      this.run = run;
      this.nanosUnderLoad = run.failedAtNanos();
    }
  }

  RepeatSearch(FailedRun<R> recorded, boolean isGenerated, Candidates<R> candidates) {
    this.candidates = candidates;
    this.isGenerated = isGenerated;
    failures.add(recorded);
  }

  @Override
  public boolean hasNext() {
    return found.isEmpty();
  }

  @Override
  public Reduction next() {
    if (queue.isEmpty()) {
      queueNextPass();
    }
    Reduction next = queue.removeFirst();
    supplied++;
    originalRuns += next.isOriginalTest() ? 1 : 0;
    return next;
  }

  private void queueNextPass() {
    List<Reduction> all =
        failures.reversed().stream().flatMap(it -> candidates.of(it, passes).stream()).toList();
    // Candidates that have passed before fail less often than the original test.
    int inARow = passes == 0 ? UNTRIED_IN_A_ROW : 1;
    for (int from = 0; from < all.size(); from += inARow) {
      queue.addAll(all.subList(from, Math.min(all.size(), from + inARow)));
      if (isGenerated) {
        queue.add(Reduction.originalTest(failures.getFirst().schedule(), supplied + queue.size()));
      }
    }
    passes++;
  }

  void onEnd(Reduction candidate, Ending<R> ending) {
    Suspect<R> suspect = repeats.remove(candidate);
    if (!(ending instanceof Ending.Failed<R>(FailedRun<R> failure))) {
      if (suspect != null && ending instanceof Ending.Passed<R>) {
        suspect.nanosUnderLoad += candidate.schedule().generatedLoadNanos();
      }
    } else if (suspect != null) {
      long meanNanos = (suspect.nanosUnderLoad + failure.failedAtNanos()) / 2;
      found = found.or(() -> Optional.of(new Found<>(suspect.run, meanNanos)));
    } else if (candidate.isOriginalTest()) {
      failures.add(failure);
      candidates.of(failure, /* earlierPasses= */ 0).stream()
          .limit(UNTRIED_IN_A_ROW)
          .toList()
          .reversed()
          .forEach(queue::addFirst);
    } else {
      queueRepeats(failure);
    }
  }

  private void queueRepeats(FailedRun<R> failure) {
    luckyRun =
        luckyRun
            .filter(it -> it.failedAtNanos() <= failure.failedAtNanos())
            .or(() -> Optional.of(failure));
    Suspect<R> suspect = new Suspect<>(failure);
    for (int number = 1; number <= REPEATS; number++) {
      Reduction again = Reduction.again(failure.schedule(), supplied + number);
      repeats.put(again, suspect);
      queue.addFirst(again);
    }
  }

  Optional<Found<R>> found() {
    return found;
  }

  /** Of the smaller runs that have failed at least once, the quickest. */
  Optional<FailedRun<R>> luckyRun() {
    return luckyRun;
  }

  /** How many runs of the original test have begun, without the recorded one. */
  int originalRuns() {
    return originalRuns;
  }

  /** Those of them that have failed. */
  List<FailedRun<R>> originalFailures() {
    return List.copyOf(failures.subList(1, failures.size()));
  }
}
