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
 * Creates smaller schedules from that of a failed run: first only the contradiction, then more and
 * more of what surrounds it. This needs no run: what the history shows is usually enough to fail
 * again.
 */
final class ReductionsToContradiction {
  private static final int FEW = 10;
  private static final long PAUSE_MAX_NANOS = 1_000_000_000;

  /**
   * Additional time before the first operation, beyond what the store needed in the recorded run.
   */
  private static final long LEAD_NANOS = 100_000_000;

  private final RunSchedule whole;
  private final ExecutedOperations executed;
  private final List<Executed> core;
  private final long from;
  private final long to;
  private final List<FaultScript.Entry> faults;
  private final long firstSuccess;

  /** The keys of the contradiction. */
  private final Set<Object> objects = new HashSet<>();

  private ReductionsToContradiction(FailedRun<?> run) {
    whole = run.schedule();
    executed = new ExecutedOperations(run);
    core = executed.contradiction();
    core.forEach(one -> objects.addAll(objects(invocation(one))));
    to = core.stream().mapToLong(Executed::ended).max().orElse(0);
    long begun = core.stream().mapToLong(Executed::begun).min().orElse(0);
    faults =
        whole.faults().stream()
            .filter(fault -> fault.begin() <= to && fault.end().orElse(Long.MAX_VALUE) >= begun)
            .map(fault -> RunSchedule.endingBy(to, fault))
            .toList();
    from = Math.min(begun, faults.stream().mapToLong(FaultScript.Entry::begin).min().orElse(begun));
    firstSuccess =
        executed.all().stream()
            .filter(one -> one.operation().isOk())
            .mapToLong(Executed::ended)
            .min()
            .orElse(0);
  }

  /**
   * Returns smaller schedules than that of the run, the smallest first; none if the run has no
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
    List<Reduction> cuts = new ArrayList<>();
    RunSchedule least = cut(one -> false);
    cuts.add(
        new Reduction(
            "the contradiction, with short pauses", least.withPausesUpTo(PAUSE_MAX_NANOS)));
    cuts.add(new Reduction("the contradiction", least));
    cuts.add(
        new Reduction("the contradiction, with overlapping operations started together", atOnce()));
    afterHealing().ifPresent(it -> cuts.add(new Reduction("the contradiction after healing", it)));
    cuts.add(new Reduction("the contradiction and the next reads of its keys", observed()));
    List<Op> near = nearest();
    cuts.add(
        new Reduction(
            "the contradiction and the operations before it",
            cut(one -> near.contains(invocation(one)))));
    cuts.add(new Reduction("its keys", cut(this::isOnItsKeys)));
    cuts.add(new Reduction("all operations during the contradiction", cut(one -> true)));
    boolean endsInFinalReads = core.stream().anyMatch(Executed::isFinal);
    cuts.add(
        new Reduction(
            "the run up to the contradiction", endsInFinalReads ? whole : whole.until(to)));
    return cuts;
  }

  /**
   * Returns a schedule that repeats the contradiction's operations after the last healing until
   * they succeed, since the store may recover more slowly this time.
   */
  private Optional<RunSchedule> afterHealing() {
    long last = core.stream().mapToLong(Executed::begun).max().orElse(0);
    OptionalLong healed =
        faults.stream()
            .flatMapToLong(fault -> fault.end().stream())
            .filter(end -> end <= last)
            .max();
    if (healed.isEmpty() || core.stream().anyMatch(Executed::isFinal)) {
      return Optional.empty();
    }
    List<Executed> parts =
        core.stream()
            .map(one -> one.begun() >= healed.getAsLong() ? one.afterHealing() : one)
            .toList();
    List<FaultScript.Entry> unhealed =
        faults.stream()
            .map(it -> it.end().equals(healed) ? it.during(it.begin(), OptionalLong.empty()) : it)
            .toList();
    RunSchedule cut = executed.scheduleOf(parts).withFaults(unhealed);
    return Optional.of(early(cut).withPausesUpTo(PAUSE_MAX_NANOS));
  }

  /**
   * A schedule in which operations that overlapped begin at the same time. A race needs them to
   * meet within milliseconds, which the recorded times alone seldom do a second time.
   */
  private RunSchedule atOnce() {
    Map<Long, Long> together = new HashMap<>();
    long begun = 0;
    long ended = -1;
    for (Executed one : core) {
      begun = one.begun() <= ended ? begun : one.begun();
      ended = Math.max(ended, one.ended());
      together.put(one.begun(), begun);
    }
    RunSchedule meeting =
        executed.scheduleOf(core).shifted(time -> together.getOrDefault(time, time));
    return early(meeting.withFaults(faults));
  }

  private static Op invocation(Executed one) {
    return one.operation().invocation();
  }

  /**
   * The last operations on the keys of the contradiction, limited so that the schedule stays small.
   */
  private List<Op> nearest() {
    return executed.all().stream()
        .filter(one -> !one.contradicts() && one.begun() <= to && isOnItsKeys(one))
        .sorted(Comparator.comparingLong(Executed::begun).reversed())
        .limit(Math.max(0, FEW - core.size()))
        .map(ReductionsToContradiction::invocation)
        .toList();
  }

  private boolean isOnItsKeys(Executed one) {
    return !Collections.disjoint(objects, objects(invocation(one)));
  }

  /** The key of an operation, or all keys of a transaction. */
  private static Set<Object> objects(Op op) {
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
  private RunSchedule observed() {
    Set<Object> unseen = new HashSet<>(objects);
    List<Op> readers = new ArrayList<>();
    for (Executed one : executed.all()) {
      boolean isLater = one.begun() >= to && one.operation().isOk() && !one.isFinal();
      if (isLater && invocation(one).key() == null && unseen.removeAll(read(invocation(one)))) {
        readers.add(invocation(one));
      }
    }
    long end = readers.stream().mapToLong(Op::time).max().orElse(to);
    return cut(one -> readers.contains(invocation(one)), end);
  }

  private static Set<Object> read(Op transaction) {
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

  /** The contradiction and other operations beside it, with the faults of that time. */
  private RunSchedule cut(Predicate<Executed> others) {
    return cut(others, to);
  }

  private RunSchedule cut(Predicate<Executed> others, long until) {
    List<Executed> left =
        executed.all().stream()
            .filter(one ->
                one.contradicts()
                    || (!one.isFinal()
                        && one.begun() >= from
                        && one.begun() <= until
                        && others.test(one)))
            .toList();
    RunSchedule cut = executed.scheduleOf(left).withFaults(faults);
    return early(cut);
  }

  /**
   * Moves the schedule earlier, so that it begins a little later than the store first served
   * clients in the recorded run.
   */
  private RunSchedule early(RunSchedule cut) {
    long lead = Math.min(from, firstSuccess + firstSuccess / 2 + LEAD_NANOS);
    return cut.movedEarlier(-1, from - lead);
  }
}
