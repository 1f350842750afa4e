package minos.shrink;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.shrink.ExecutedOperations.Executed;

/**
 * Creates smaller schedules from a failed run: first only the contradiction, then more and more of
 * its context. Creating them needs no runs, and the operations that the history points to are
 * usually enough to fail again.
 */
final class ReductionsToContradiction {
  private static final int SMALL_SCHEDULE_OPS = 10;
  private static final long PAUSE_MAX_NANOS = 1_000_000_000;

  /**
   * Additional time before the first operation, beyond what the store needed in the recorded run.
   */
  private static final long LEAD_NANOS = 100_000_000;

  private final RunSchedule fullSchedule;
  private final ExecutedOperations executed;
  private final List<Executed> contradiction;
  private final long startNanos;
  private final long endNanos;
  private final List<FaultScript.Entry> faults;
  private final long firstSuccessNanos;

  /** The keys of the contradiction. */
  private final Set<Object> contradictionKeys = new HashSet<>();

  private ReductionsToContradiction(FailedRun<?> run) {
    fullSchedule = run.schedule();
    executed = new ExecutedOperations(run);
    contradiction = executed.contradiction();
    contradiction.forEach(operation -> contradictionKeys.addAll(keysOf(invocation(operation))));
    endNanos = contradiction.stream().mapToLong(Executed::endNanos).max().orElse(0);
    long begun = contradiction.stream().mapToLong(Executed::startNanos).min().orElse(0);
    faults =
        fullSchedule.faults().stream()
            .filter(
                fault -> fault.begin() <= endNanos && fault.end().orElse(Long.MAX_VALUE) >= begun)
            .map(fault -> RunSchedule.endingBy(endNanos, fault))
            .toList();
    startNanos =
        Math.min(begun, faults.stream().mapToLong(FaultScript.Entry::begin).min().orElse(begun));
    firstSuccessNanos =
        executed.all().stream()
            .filter(operation -> operation.operation().isOk())
            .mapToLong(Executed::endNanos)
            .min()
            .orElse(0);
  }

  /**
   * Returns reductions of the run's schedule, the smallest first; none if the run has no
   * contradiction.
   */
  static List<Reduction> of(FailedRun<?> run) {
    Set<RunSchedule> seen = new HashSet<>();
    return run.contradiction().isEmpty()
        ? List.of()
        : new ReductionsToContradiction(run)
            .all().stream().filter(it -> seen.add(it.schedule())).toList();
  }

  private List<Reduction> all() {
    List<Reduction> reductions = new ArrayList<>();
    RunSchedule minimal = contradictionPlus(operation -> false);
    reductions.add(
        new Reduction(
            "the contradiction, with short pauses", minimal.withPausesUpTo(PAUSE_MAX_NANOS)));
    reductions.add(new Reduction("the contradiction", minimal));
    reductions.add(
        new Reduction(
            "the contradiction, with overlapping operations started together",
            withAlignedStarts()));
    afterHealing()
        .ifPresent(it -> reductions.add(new Reduction("the contradiction after healing", it)));
    reductions.add(
        new Reduction("the contradiction and the next reads of its keys", withNextReads()));
    List<Op> near = precedingOps();
    reductions.add(
        new Reduction(
            "the contradiction and the operations before it",
            contradictionPlus(operation -> near.contains(invocation(operation)))));
    reductions.add(new Reduction("its keys", contradictionPlus(this::touchesContradiction)));
    reductions.add(
        new Reduction(
            "all operations during the contradiction", contradictionPlus(operation -> true)));
    boolean endsInFinalReads = contradiction.stream().anyMatch(Executed::isFinal);
    reductions.add(
        new Reduction(
            "the run up to the contradiction",
            endsInFinalReads ? fullSchedule : fullSchedule.until(endNanos)));
    return reductions;
  }

  /**
   * Returns a schedule that repeats the contradiction's operations after the last healing until
   * they succeed, since the store may recover more slowly this time.
   */
  private Optional<RunSchedule> afterHealing() {
    long last = contradiction.stream().mapToLong(Executed::startNanos).max().orElse(0);
    OptionalLong healed =
        faults.stream()
            .flatMapToLong(fault -> fault.end().stream())
            .filter(end -> end <= last)
            .max();
    if (healed.isEmpty() || contradiction.stream().anyMatch(Executed::isFinal)) {
      return Optional.empty();
    }
    List<Executed> parts =
        contradiction.stream()
            .map(operation ->
                operation.startNanos() >= healed.getAsLong() ? operation.asFinalRead() : operation)
            .toList();
    List<FaultScript.Entry> unhealed =
        faults.stream()
            .map(it -> it.end().equals(healed) ? it.during(it.begin(), OptionalLong.empty()) : it)
            .toList();
    RunSchedule cut = executed.scheduleOf(parts).withFaults(unhealed);
    return Optional.of(trimLeadTime(cut).withPausesUpTo(PAUSE_MAX_NANOS));
  }

  /**
   * Returns a schedule in which overlapping operations start at the same time. A race needs them to
   * meet within milliseconds, which replaying the recorded times seldom achieves.
   */
  private RunSchedule withAlignedStarts() {
    Map<Long, Long> alignedStarts = new HashMap<>();
    long begun = 0;
    long ended = -1;
    for (Executed operation : contradiction) {
      begun = operation.startNanos() <= ended ? begun : operation.startNanos();
      ended = Math.max(ended, operation.endNanos());
      alignedStarts.put(operation.startNanos(), begun);
    }
    RunSchedule aligned =
        executed.scheduleOf(contradiction).shifted(time -> alignedStarts.getOrDefault(time, time));
    return trimLeadTime(aligned.withFaults(faults));
  }

  private static Op invocation(Executed operation) {
    return operation.operation().invocation();
  }

  /**
   * The last operations on the keys of the contradiction, limited so that the schedule stays small.
   */
  private List<Op> precedingOps() {
    return executed.all().stream()
        .filter(operation ->
            !operation.contradicts()
                && operation.startNanos() <= endNanos
                && touchesContradiction(operation))
        .sorted(Comparator.comparingLong(Executed::startNanos).reversed())
        .limit(Math.max(0, SMALL_SCHEDULE_OPS - contradiction.size()))
        .map(ReductionsToContradiction::invocation)
        .toList();
  }

  private boolean touchesContradiction(Executed operation) {
    return !Collections.disjoint(contradictionKeys, keysOf(invocation(operation)));
  }

  /** The key of an operation, or all keys of a transaction. */
  private static Set<Object> keysOf(Op op) {
    Object key = op.key();
    if (key != null || !(op.value() instanceof List<?> steps)) {
      return Set.of(key == null ? op.f() : key);
    }
    Set<Object> keys = new HashSet<>();
    for (Object step : steps) {
      keys.add(step instanceof List<?> parts && parts.size() == 3 ? parts.get(1) : op.f());
    }
    return keys;
  }

  /**
   * Adds to the contradiction, for each of its keys, the next transaction that reads it, since only
   * later reads show the order of transactions.
   */
  private RunSchedule withNextReads() {
    Set<Object> unseen = new HashSet<>(contradictionKeys);
    List<Op> readers = new ArrayList<>();
    for (Executed operation : executed.all()) {
      boolean isLater =
          operation.startNanos() >= endNanos
              && operation.operation().isOk()
              && !operation.isFinal();
      if (isLater
          && invocation(operation).key() == null
          && unseen.removeAll(keysReadBy(invocation(operation)))) {
        readers.add(invocation(operation));
      }
    }
    long end = readers.stream().mapToLong(Op::time).max().orElse(endNanos);
    return contradictionPlus(operation -> readers.contains(invocation(operation)), end);
  }

  private static Set<Object> keysReadBy(Op transaction) {
    Set<Object> keys = new HashSet<>();
    if (transaction.value() instanceof List<?> steps) {
      for (Object step : steps) {
        if (step instanceof List<?> parts && parts.size() == 3 && "r".equals(parts.getFirst())) {
          keys.add(parts.get(1));
        }
      }
    }
    return keys;
  }

  /**
   * Returns a schedule with the contradiction, and with the matching operations and the faults of
   * the same period.
   */
  private RunSchedule contradictionPlus(Predicate<Executed> others) {
    return contradictionPlus(others, endNanos);
  }

  private RunSchedule contradictionPlus(Predicate<Executed> others, long until) {
    List<Executed> kept =
        executed.all().stream()
            .filter(operation ->
                operation.contradicts()
                    || (!operation.isFinal()
                        && operation.startNanos() >= startNanos
                        && operation.startNanos() <= until
                        && others.test(operation)))
            .toList();
    RunSchedule cut = executed.scheduleOf(kept).withFaults(faults);
    return trimLeadTime(cut);
  }

  /**
   * Moves the schedule earlier, so that it begins a little later than the store first served
   * clients in the recorded run.
   */
  private RunSchedule trimLeadTime(RunSchedule cut) {
    long lead = Math.min(startNanos, firstSuccessNanos + firstSuccessNanos / 2 + LEAD_NANOS);
    return cut.movedEarlier(-1, startNanos - lead);
  }
}
