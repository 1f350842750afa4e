package minos.check.online;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import minos.check.search.SearchBudget;
import minos.history.Op;
import minos.model.Call;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Checks one object while operations on it arrive; splits its history into segments, and checks
 * them in order.
 *
 * <p>A segment ends where no operation is open or, if that does not happen soon, at the invocation
 * of the first operation that has not completed yet. A segment is checked from each of its possible
 * start states, and then discarded. Only its possible end states remain, and operations of unknown
 * outcome that may still take effect: nothing else about earlier events matters for later ones.
 *
 * <p>Finding all end states is harder than finding one order. If it is too hard for a segment, the
 * segment is kept and tried again when it has become much longer. Once no more events follow, one
 * order to the end is enough.
 */
final class SegmentedObjectMonitor<S> extends ObjectMonitor {
  /** Shorter segments are not worth the overhead. */
  private static final int EVENTS_MIN = 48;

  /** Longer segments are cut even if operations are open. */
  private static final int EVENTS_MAX = 1024;

  /**
   * The number of configurations that each event allows the search to try; harder segments can use
   * what is left over.
   */
  private static final long CONFIGURATIONS_PER_EVENT = 200;

  /**
   * The number of configurations that each event allows after a segment was too hard, since the
   * next ones may be hard, too.
   */
  private static final long CONFIGURATIONS_PER_EVENT_IF_HARD = 25;

  private static final long ALLOWANCE_MAX = 800_000;

  private final Model<S> model;
  private final UnresolvedOperations unresolved;
  private final List<SegmentBoundaryState<S>> starts = new ArrayList<>();

  /** Invocations of operations that were open at the last cut and are ok later. */
  private final List<Op> openAtCut = new ArrayList<>();

  /** Events since the last cut. */
  private List<Op> events = new ArrayList<>();

  /** Configurations left to spend. */
  private long allowance = ALLOWANCE_MAX / 4;

  private int openCount;
  private int cutAtSize = EVENTS_MAX;

  /** Number of events that were checked as if no more followed. */
  private int provisionallyChecked;

  /** Number of events at which a segment that was too hard is tried again; 0 if there is none. */
  private int retryAtSize;

  /** Whether the last search for even one explanation was too hard. */
  private boolean wasTooHard;

  SegmentedObjectMonitor(Model<S> model, MonitorLimits limits) {
    super(limits);
    this.model = model;
    unresolved = new UnresolvedOperations(model);
    starts.add(SegmentBoundaryState.idle(model.initial()));
  }

  @Override
  void accept(Op op) {
    if (isFinished()) {
      return;
    }
    events.add(op);
    openCount += op.type() == Op.Type.INVOKE ? 1 : -1;
    if (postponedBytes() > limits.memoryBytes()) {
      giveUp();
    } else if (!isWorthTrying()) {
      return;
    } else if (openCount == 0 && events.size() >= EVENTS_MIN) {
      checkAndCut(events.size());
    } else if (events.size() >= cutAtSize) {
      checkCompletedPrefix();
    }
  }

  @Override
  void checkPending() {
    if (isFinished() || events.isEmpty() || !isWorthTrying()) {
      return;
    }
    if (openCount == 0) {
      checkAndCut(events.size());
      return;
    }
    checkCompletedPrefix();
    if (!isFinished() && events.size() > provisionallyChecked && events.size() < EVENTS_MAX) {
      provisionallyChecked = events.size();
      recordOutcome(checkAsLastSegment());
    }
  }

  @Override
  void close() {
    if (!isFinished() && !events.isEmpty()) {
      allowance = wasTooHard ? allowance : Math.max(allowance, ALLOWANCE_MAX / 4);
      SegmentResult<S> outcome = checkAsLastSegment();
      recordOutcome(outcome);
      if (outcome instanceof SegmentResult.Passed<S> passed) {
        observes |= passed.observes();
        checkedEvents += events.size();
      } else if (outcome instanceof SegmentResult.TooHard<S>(String why)) {
        uncheckedReason = Optional.of(why);
      }
      events = List.of();
    }
  }

  /** All events so far, if none was removed from memory yet. */
  Optional<List<Op>> eventsIfUncut() {
    return checkedEvents == 0 && !isFinished() ? Optional.of(events) : Optional.empty();
  }

  @Override
  boolean isIdle() {
    return isFinished() || events.isEmpty();
  }

  /**
   * Checks the events before the first operation whose end is not known yet; stops a little earlier
   * if no operation was open at that point, since that is easier.
   */
  private void checkCompletedPrefix() {
    Map<Integer, Integer> openByProcess = new LinkedHashMap<>();
    Set<Integer> carried = new HashSet<>(openAtCut.stream().map(Op::process).toList());
    int lastQuiescent = 0;
    for (int at = 0; at < events.size(); at++) {
      Op op = events.get(at);
      if (op.type() == Op.Type.INVOKE) {
        lastQuiescent = openByProcess.isEmpty() && carried.isEmpty() ? at : lastQuiescent;
        openByProcess.put(op.process(), at);
      } else if (openByProcess.remove(op.process()) == null) {
        carried.remove(op.process());
      }
    }
    int decided =
        openByProcess.isEmpty() ? events.size() : openByProcess.values().iterator().next();
    int length = 2 * lastQuiescent >= decided ? lastQuiescent : decided;
    if (length > 0) {
      checkAndCut(length);
      provisionallyChecked = 0;
    }
    cutAtSize = Math.max(EVENTS_MAX, 2 * events.size());
  }

  private void checkAndCut(int length) {
    SegmentResult<S> outcome = retryAtSize > 0 ? checkAsLastSegment() : checkSegment(length);
    wasTooHard = retryAtSize > 0 && outcome instanceof SegmentResult.TooHard;
    if (retryAtSize > 0 && outcome instanceof SegmentResult.Passed) {
      outcome = checkSegment(length);
    }
    recordOutcome(outcome);
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {
        observes |= passed.observes();
        starts.clear();
        starts.addAll(passed.ends());
        cut(length, passed.applied());
        retryAtSize = 0;
      }
      case SegmentResult.TooHard<S> hard -> retryAtSize = (wasTooHard ? 4 : 2) * events.size();
      case SegmentResult.Violated<S> refused -> events = List.of();
      case SegmentResult.NotChecked<S> notChecked -> events = List.of();
    }
  }

  /** Finds the states that are possible after some events. */
  private SegmentResult<S> checkSegment(int length) {
    return checkSegment(length, (segment, budget) -> segment.check(starts, budget));
  }

  /**
   * Looks for one order of all events, as if no more followed; later events cannot resolve a
   * contradiction.
   */
  private SegmentResult<S> checkAsLastSegment() {
    return checkSegment(events.size(), (segment, budget) -> segment.checkLast(starts, budget));
  }

  private SegmentResult<S> checkSegment(
      int length, BiFunction<HistorySegment<S>, SearchBudget, SegmentResult<S>> check) {
    SearchBudget budget = limits.searchBudget(allowance);
    try {
      return check.apply(segment(length), budget);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return new SegmentResult.NotChecked<>("Not checked: %s.".formatted(e.getMessage()));
    } finally {
      long earned =
          length * (retryAtSize > 0 ? CONFIGURATIONS_PER_EVENT_IF_HARD : CONFIGURATIONS_PER_EVENT);
      long left = Math.max(0, allowance - budget.configurations());
      allowance = Math.min(ALLOWANCE_MAX, left + earned);
    }
  }

  private void recordOutcome(SegmentResult<S> outcome) {
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {}
      case SegmentResult.TooHard<S> hard -> {}
      case SegmentResult.Violated<S>(LinearizabilityViolation found) ->
          violation = Optional.of(found);
      case SegmentResult.NotChecked<S>(String why) -> uncheckedReason = Optional.of(why);
    }
  }

  private boolean isWorthTrying() {
    return events.size() >= retryAtSize;
  }

  /** The estimated memory of a part that was too hard to check. */
  long postponedBytes() {
    return retryAtSize > 0 ? BYTES_PER_EVENT * events.size() : 0;
  }

  /** Stops checking the object, and frees the memory of the part that was too hard. */
  void giveUp() {
    String why = "more than %,d operations in a row are hard to check".formatted(events.size() / 2);
    uncheckedReason = Optional.of(notChecked(events.getLast().index(), why));
    events = List.of();
  }

  private HistorySegment<S> segment(int length) {
    Set<Long> ambiguous = new HashSet<>();
    starts.forEach(start -> ambiguous.addAll(start.used()));
    ambiguous.retainAll(unresolved.indices());
    Collection<Op> needed =
        unresolved.indices().isEmpty() ? List.of() : unresolved.needed(calls(), ambiguous);
    List<Op> before = new ArrayList<>(needed);
    before.addAll(openAtCut);
    before.sort(Comparator.comparingLong(Op::index));
    return new HistorySegment<>(model, before, events, length);
  }

  /** All calls on the object since the last cut. */
  private List<Call> calls() {
    List<Call> calls = new ArrayList<>();
    Map<Integer, Op> openByProcess = new HashMap<>();
    openAtCut.forEach(op -> openByProcess.put(op.process(), op));
    for (Op op : events) {
      if (op.type() == Op.Type.INVOKE) {
        openByProcess.put(op.process(), op);
        continue;
      }
      Op invocation = openByProcess.remove(op.process());
      if (invocation != null && op.type() == Op.Type.OK) {
        calls.add(
            new Call(op.f(), invocation.value(), true, op.value()).forModel(model, invocation));
      } else if (invocation != null && op.type() == Op.Type.INFO) {
        openByProcess.put(op.process(), invocation);
      }
    }
    openByProcess
        .values()
        .forEach(op -> calls.add(new Call(op.f(), op.value(), false, null).forModel(model, op)));
    return calls;
  }

  /**
   * Forgets the events of a checked segment.
   *
   * @param applied operations of unknown outcome that took effect
   */
  private void cut(int length, Set<Long> applied) {
    Map<Integer, Op> openByProcess = new HashMap<>();
    openAtCut.forEach(op -> openByProcess.put(op.process(), op));
    for (Op op : events.subList(0, length)) {
      if (op.type() == Op.Type.INVOKE) {
        openByProcess.put(op.process(), op);
      } else {
        keepIfUnknown(op, openByProcess.remove(op.process()));
      }
    }
    List<Op> rest = new ArrayList<>();
    openAtCut.clear();
    for (Op op : events.subList(length, events.size())) {
      Op invocation = op.type() == Op.Type.INVOKE ? null : openByProcess.remove(op.process());
      keepIfUnknown(op, invocation);
      if (invocation == null || op.type() == Op.Type.OK) {
        rest.add(op);
      }
      if (invocation != null && op.type() == Op.Type.OK) {
        openAtCut.add(invocation);
      }
    }
    checkedEvents += events.size() - rest.size();
    events = rest;
    applied.forEach(unresolved::remove);
  }

  private void keepIfUnknown(Op op, @Nullable Op invocation) {
    if (invocation != null && op.type() == Op.Type.INFO) {
      unresolved.add(invocation);
    }
  }
}
