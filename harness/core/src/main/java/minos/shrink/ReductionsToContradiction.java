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
import minos.run.OperationEffect;
import minos.shrink.ExecutedOperations.Executed;

/**
 * Builds smaller schedules around a failed run's contradiction: the operations that prove the
 * violation. The first schedule has only these operations, which usually suffice. Later schedules
 * add other operations around them. Building them takes no runs.
 */
final class ReductionsToContradiction {
  private static final int SMALL_SCHEDULE_OPS = 10;
  private static final long GAP_MAX_NANOS = 1_000_000_000;

  /** Slack before the first operation, beyond the store's recorded startup time. */
  private static final long STARTUP_SLACK_NANOS = 100_000_000;

  private final RunSchedule fullSchedule;
  private final ExecutedOperations executed;
  private final List<Executed> contradiction;

  /** The start of the contradiction, or of an earlier fault that overlaps it. */
  private final long startNanos;

  private final long endNanos;
  private final List<FaultScript.Entry> faults;
  private final long firstSuccessNanos;

  private final Set<Object> contradictionKeys = new HashSet<>();

  private ReductionsToContradiction(FailedRun<?> run) {
    fullSchedule = run.schedule();
    executed = new ExecutedOperations(run);
    contradiction = executed.contradiction();
    contradiction.forEach(operation -> contradictionKeys.addAll(keysOf(invocation(operation))));
    endNanos = contradiction.stream().mapToLong(Executed::endNanos).max().orElse(0);
    long firstStart = contradiction.stream().mapToLong(Executed::startNanos).min().orElse(0);
    faults =
        fullSchedule.faults().stream()
            .filter(fault ->
                fault.startNanos() <= endNanos
                    && fault.endNanos().orElse(Long.MAX_VALUE) >= firstStart)
            .map(fault -> RunSchedule.clearEndIfAfter(endNanos, fault))
            .toList();
    startNanos =
        Math.min(
            firstStart,
            faults.stream().mapToLong(FaultScript.Entry::startNanos).min().orElse(firstStart));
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
  static List<Reduction> candidates(FailedRun<?> run) {
    if (run.contradiction().isEmpty()) {
      return List.of();
    }
    List<Reduction> reductions = new ReductionsToContradiction(run).all();
    Set<RunSchedule> seen = new HashSet<>();
    return reductions.stream().filter(it -> seen.add(it.schedule())).toList();
  }

  private List<Reduction> all() {
    List<Reduction> reductions = new ArrayList<>();
    RunSchedule minimal = contradictionPlus(/* alsoKeep= */ operation -> false);
    reductions.add(
        new Reduction(
            "the contradiction, with less idle time", minimal.withGapsCappedAt(GAP_MAX_NANOS)));
    reductions.add(new Reduction("the contradiction", minimal));
    reductions.add(
        new Reduction(
            "the contradiction, with overlapping operations started together",
            withAlignedStarts()));
    withFinalReadsAfterHealing()
        .ifPresent(it -> reductions.add(new Reduction("the contradiction after healing", it)));
    reductions.add(
        new Reduction("the contradiction and the next reads of its keys", withNextReads()));
    List<Op> preceding = precedingOps();
    long precedingStart = preceding.stream().mapToLong(Op::time).reduce(startNanos, Math::min);
    reductions.add(
        new Reduction(
            "the contradiction and the operations before it",
            contradictionPlus(
                operation -> preceding.contains(invocation(operation)), precedingStart, endNanos)));
    reductions.add(
        new Reduction(
            "all operations on the contradiction's keys",
            contradictionPlus(this::touchesContradiction)));
    reductions.add(
        new Reduction(
            "all operations during the contradiction", contradictionPlus(operation -> true)));
    boolean endsInFinalReads = contradiction.stream().anyMatch(Executed::isFinalRead);
    reductions.add(
        new Reduction(
            "the run up to the contradiction",
            endsInFinalReads ? fullSchedule : fullSchedule.truncatedAt(endNanos)));
    return reductions;
  }

  /**
   * Turns the contradiction's operations after the last heal into final reads. Final reads are
   * retried, in case the store recovers more slowly this time.
   */
  private Optional<RunSchedule> withFinalReadsAfterHealing() {
    long lastStart = contradiction.stream().mapToLong(Executed::startNanos).max().orElse(0);
    OptionalLong lastHealNanos =
        faults.stream()
            .flatMapToLong(fault -> fault.endNanos().stream())
            .filter(end -> end <= lastStart)
            .max();
    if (lastHealNanos.isEmpty() || contradiction.stream().anyMatch(Executed::isFinalRead)) {
      return Optional.empty();
    }
    List<Executed> operations =
        contradiction.stream()
            .map(operation ->
                operation.startNanos() >= lastHealNanos.getAsLong()
                    ? operation.asFinalRead()
                    : operation)
            .toList();
    if (operations.stream().anyMatch(it -> it.isFinalRead() && writesValue(invocation(it)))) {
      return Optional.empty(); // A retry would write the same value twice.
    }
    List<FaultScript.Entry> faultsWithoutLastHeal =
        faults.stream()
            .map(it ->
                it.endNanos().equals(lastHealNanos)
                    ? it.withTimes(it.startNanos(), OptionalLong.empty())
                    : it)
            .toList();
    RunSchedule reduced = executed.scheduleOf(operations).withFaults(faultsWithoutLastHeal);
    return Optional.of(trimIdleStart(reduced, startNanos).withGapsCappedAt(GAP_MAX_NANOS));
  }

  /**
   * Returns a schedule in which overlapping operations start together. A race needs millisecond
   * precision, which a plain replay seldom achieves.
   */
  private RunSchedule withAlignedStarts() {
    Map<Long, Long> alignedStarts = new HashMap<>();
    long groupStart = 0;
    long groupEnd = -1;
    for (Executed operation : contradiction) {
      if (operation.startNanos() > groupEnd) {
        groupStart = operation.startNanos();
      }
      groupEnd = Math.max(groupEnd, operation.endNanos());
      alignedStarts.put(operation.startNanos(), groupStart);
    }
    RunSchedule aligned =
        executed.scheduleOf(contradiction).mapTimes(time -> alignedStarts.getOrDefault(time, time));
    return trimIdleStart(aligned.withFaults(faults), startNanos);
  }

  /** False for a dequeue, which is how the final reads drain a queue. */
  private static boolean writesValue(Op op) {
    return op.value() != null && OperationEffect.of(op.f(), op.value()).mayWrite();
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
            !operation.inContradiction()
                && !operation.isFinalRead()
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

  /** An operation's key or a transaction's keys. Without a key, its name serves as one. */
  private static Set<Object> keysOf(Op op) {
    Object key = op.key();
    if (key != null || !(op.value() instanceof List<?> steps)) {
      return Set.of(key == null ? op.f() : key);
    }
    Set<Object> keys = new HashSet<>();
    for (Object step : steps) {
      // A step is [f, key, value].
      keys.add(step instanceof List<?> parts && parts.size() == 3 ? parts.get(1) : op.f());
    }
    return Collections.unmodifiableSet(keys);
  }

  /**
   * Adds the next transaction that reads each key of the contradiction. Only later reads reveal the
   * order of transactions.
   */
  private RunSchedule withNextReads() {
    Set<Object> unreadKeys = new HashSet<>(contradictionKeys);
    List<Op> readers = new ArrayList<>();
    for (Executed operation : executed.all()) {
      boolean isLater =
          operation.startNanos() >= endNanos
              && operation.operation().isOk()
              && !operation.isFinalRead();
      boolean isTransaction = invocation(operation).key() == null;
      if (isLater && isTransaction) {
        boolean readsUnreadKey = unreadKeys.removeAll(keysReadBy(invocation(operation)));
        if (readsUnreadKey) {
          readers.add(invocation(operation));
        }
      }
    }
    long lastReadStart = readers.stream().mapToLong(Op::time).max().orElse(endNanos);
    return contradictionPlus(
        operation -> readers.contains(invocation(operation)), startNanos, lastReadStart);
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
   * Returns a schedule with the contradiction, plus the faults and {@code alsoKeep} operations in
   * its time span.
   */
  private RunSchedule contradictionPlus(Predicate<Executed> alsoKeep) {
    return contradictionPlus(alsoKeep, startNanos, endNanos);
  }

  private RunSchedule contradictionPlus(Predicate<Executed> alsoKeep, long from, long until) {
    Predicate<Executed> isLoadInSpan =
        it -> !it.isFinalRead() && it.startNanos() >= from && it.startNanos() <= until;
    List<Executed> kept =
        executed.all().stream()
            .filter(it -> it.inContradiction() || (isLoadInSpan.test(it) && alsoKeep.test(it)))
            .toList();
    RunSchedule reduced = executed.scheduleOf(kept).withFaults(faults);
    return trimIdleStart(reduced, from);
  }

  /** Shifts the schedule earlier, to begin shortly after the recorded run's first success. */
  private RunSchedule trimIdleStart(RunSchedule reduced, long oldStartNanos) {
    long slowerStartMarginNanos = firstSuccessNanos / 2 + STARTUP_SLACK_NANOS;
    long storeReadyNanos = firstSuccessNanos + slowerStartMarginNanos;
    long newStartNanos = Math.min(oldStartNanos, storeReadyNanos);
    long beforeAllEvents = -1;
    return reduced.movedEarlier(beforeAllEvents, oldStartNanos - newStartNanos);
  }
}
