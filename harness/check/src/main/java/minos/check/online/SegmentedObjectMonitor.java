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
 * Checks one object while operations on it arrive; splits its history into parts, and checks one
 * after the other.
 *
 * <p>A segment ends where no operation is open or, if that does not happen soon, where the first
 * operation begins whose end is not known yet. A segment is checked from each state that is
 * possible before it, and then forgotten. What remains is the states that are possible after it,
 * and operations of unknown outcome that may still take effect: nothing else about earlier events
 * matters for later ones.
 *
 * <p>Finding all possible states is harder than finding one explanation. If it is too hard for a
 * segment, the segment is kept and tried again when it has become much longer. Once no more events
 * follow, one order to the end is enough.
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
  private static final long CONFIGURATIONS_AN_EVENT = 200;

  /**
   * The number of configurations that each event allows after a segment was too hard, since the
   * next ones may be hard, too.
   */
  private static final long CONFIGURATIONS_AN_EVENT_IF_HARD = 25;

  private static final long ALLOWANCE_MAX = 800_000;

  private final Model<S> model;
  private final UnresolvedOperations unresolved;
  private final List<SegmentBoundaryState<S>> starts = new ArrayList<>();

  /** Invocations of operations that were open at the last cut and are ok later. */
  private final List<Op> open = new ArrayList<>();

  /** Events since the last cut. */
  private List<Op> events = new ArrayList<>();

  /** Configurations left to spend. */
  private long allowance = ALLOWANCE_MAX / 4;

  private int undecided;
  private int limit = EVENTS_MAX;

  /** Number of events that were checked as if no more followed. */
  private int foreseen;

  /** Number of events at which a segment that was too hard is tried again; 0 if there is none. */
  private int postponed;

  /** Whether the last search for even one explanation was too hard. */
  private boolean wasTooHard;

  SegmentedObjectMonitor(Model<S> model, MonitorLimits limits) {
    super(limits);
    this.model = model;
    unresolved = new UnresolvedOperations(model);
    starts.add(SegmentBoundaryState.idle(model.initial()));
  }

  @Override
  void take(Op op) {
    if (isOver()) {
      return;
    }
    events.add(op);
    undecided += op.type() == Op.Type.INVOKE ? 1 : -1;
    if (postponedBytes() > limits.memoryBytes()) {
      giveUp();
    } else if (!isWorthTrying()) {
      return;
    } else if (undecided == 0 && events.size() >= EVENTS_MIN) {
      judge(events.size());
    } else if (events.size() >= limit) {
      judgeDecided();
    }
  }

  @Override
  void look() {
    if (isOver() || events.isEmpty() || !isWorthTrying()) {
      return;
    }
    if (undecided == 0) {
      judge(events.size());
      return;
    }
    judgeDecided();
    if (!isOver() && events.size() > foreseen && events.size() < EVENTS_MAX) {
      foreseen = events.size();
      see(explained());
    }
  }

  @Override
  void close() {
    if (!isOver() && !events.isEmpty()) {
      allowance = wasTooHard ? allowance : Math.max(allowance, ALLOWANCE_MAX / 4);
      SegmentResult<S> outcome = explained();
      see(outcome);
      if (outcome instanceof SegmentResult.Passed<S> passed) {
        observes |= passed.observes();
        judged += events.size();
      } else if (outcome instanceof SegmentResult.TooHard<S>(String why)) {
        unjudged = Optional.of(why);
      }
      events = List.of();
    }
  }

  /** All events so far, if none was removed from memory yet. */
  Optional<List<Op>> uncut() {
    return judged == 0 && !isOver() ? Optional.of(events) : Optional.empty();
  }

  @Override
  boolean isIdle() {
    return isOver() || events.isEmpty();
  }

  /**
   * Checks the events before the first operation whose end is not known yet; stops a little earlier
   * if no operation was open at that point, since that is easier.
   */
  private void judgeDecided() {
    Map<Integer, Integer> begun = new LinkedHashMap<>();
    Set<Integer> carried = new HashSet<>(open.stream().map(Op::process).toList());
    int still = 0;
    for (int at = 0; at < events.size(); at++) {
      Op op = events.get(at);
      if (op.type() == Op.Type.INVOKE) {
        still = begun.isEmpty() && carried.isEmpty() ? at : still;
        begun.put(op.process(), at);
      } else if (begun.remove(op.process()) == null) {
        carried.remove(op.process());
      }
    }
    int decided = begun.isEmpty() ? events.size() : begun.values().iterator().next();
    int length = 2 * still >= decided ? still : decided;
    if (length > 0) {
      judge(length);
      foreseen = 0;
    }
    limit = Math.max(EVENTS_MAX, 2 * events.size());
  }

  private void judge(int length) {
    SegmentResult<S> outcome = postponed > 0 ? explained() : judged(length);
    wasTooHard = postponed > 0 && outcome instanceof SegmentResult.TooHard;
    if (postponed > 0 && outcome instanceof SegmentResult.Passed) {
      outcome = judged(length);
    }
    see(outcome);
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {
        observes |= passed.observes();
        starts.clear();
        starts.addAll(passed.ends());
        cut(length, passed.spent());
        postponed = 0;
      }
      case SegmentResult.TooHard<S> hard -> postponed = (wasTooHard ? 4 : 2) * events.size();
      case SegmentResult.Refused<S> refused -> events = List.of();
      case SegmentResult.Unjudged<S> never -> events = List.of();
    }
  }

  /** Finds the states that are possible after some events. */
  private SegmentResult<S> judged(int length) {
    return judged(length, (part, budget) -> part.check(starts, budget));
  }

  /**
   * Whether some order explains all events if no more follow; a contradiction stays one whatever
   * follows.
   */
  private SegmentResult<S> explained() {
    return judged(events.size(), (part, budget) -> part.checkLast(starts, budget));
  }

  private SegmentResult<S> judged(
      int length, BiFunction<HistorySegment<S>, SearchBudget, SegmentResult<S>> judging) {
    SearchBudget budget = limits.searchBudget(allowance);
    try {
      return judging.apply(part(length), budget);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return new SegmentResult.Unjudged<>("Not checked: %s.".formatted(e.getMessage()));
    } finally {
      long earned =
          length * (postponed > 0 ? CONFIGURATIONS_AN_EVENT_IF_HARD : CONFIGURATIONS_AN_EVENT);
      long left = Math.max(0, allowance - budget.configurations());
      allowance = Math.min(ALLOWANCE_MAX, left + earned);
    }
  }

  private void see(SegmentResult<S> outcome) {
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {}
      case SegmentResult.TooHard<S> hard -> {}
      case SegmentResult.Refused<S>(LinearizabilityViolation found) ->
          violation = Optional.of(found);
      case SegmentResult.Unjudged<S>(String why) -> unjudged = Optional.of(why);
    }
  }

  private boolean isWorthTrying() {
    return events.size() >= postponed;
  }

  /** The estimated memory of a part that was too hard to check. */
  long postponedBytes() {
    return postponed > 0 ? BYTES_AN_EVENT * events.size() : 0;
  }

  /** Stops checking the object, and frees the memory of the part that was too hard. */
  void giveUp() {
    String why = "more than %,d operations in a row are hard to check".formatted(events.size() / 2);
    unjudged = Optional.of(notChecked(events.getLast().index(), why));
    events = List.of();
  }

  private HistorySegment<S> part(int length) {
    Set<Long> ambiguous = new HashSet<>();
    starts.forEach(start -> ambiguous.addAll(start.used()));
    ambiguous.retainAll(unresolved.indices());
    Collection<Op> needed =
        unresolved.indices().isEmpty() ? List.of() : unresolved.needed(calls(), ambiguous);
    List<Op> before = new ArrayList<>(needed);
    before.addAll(open);
    before.sort(Comparator.comparingLong(Op::index));
    return new HistorySegment<>(model, before, events, length);
  }

  /** All calls on the object since the last cut. */
  private List<Call> calls() {
    List<Call> calls = new ArrayList<>();
    Map<Integer, Op> begun = new HashMap<>();
    open.forEach(op -> begun.put(op.process(), op));
    for (Op op : events) {
      if (op.type() == Op.Type.INVOKE) {
        begun.put(op.process(), op);
        continue;
      }
      Op invocation = begun.remove(op.process());
      if (invocation != null && op.type() == Op.Type.OK) {
        calls.add(
            new Call(op.f(), invocation.value(), true, op.value()).forModel(model, invocation));
      } else if (invocation != null && op.type() == Op.Type.INFO) {
        begun.put(op.process(), invocation);
      }
    }
    begun
        .values()
        .forEach(op -> calls.add(new Call(op.f(), op.value(), false, null).forModel(model, op)));
    return calls;
  }

  /**
   * Forgets the events of a checked segment.
   *
   * @param spent operations of unknown outcome that took effect
   */
  private void cut(int length, Set<Long> spent) {
    Map<Integer, Op> begun = new HashMap<>();
    open.forEach(op -> begun.put(op.process(), op));
    for (Op op : events.subList(0, length)) {
      if (op.type() == Op.Type.INVOKE) {
        begun.put(op.process(), op);
      } else {
        end(op, begun.remove(op.process()));
      }
    }
    List<Op> rest = new ArrayList<>();
    open.clear();
    for (Op op : events.subList(length, events.size())) {
      Op invocation = op.type() == Op.Type.INVOKE ? null : begun.remove(op.process());
      end(op, invocation);
      if (invocation == null || op.type() == Op.Type.OK) {
        rest.add(op);
      }
      if (invocation != null && op.type() == Op.Type.OK) {
        open.add(invocation);
      }
    }
    judged += events.size() - rest.size();
    events = rest;
    spent.forEach(unresolved::remove);
  }

  private void end(Op op, @Nullable Op invocation) {
    if (invocation != null && op.type() == Op.Type.INFO) {
      unresolved.add(invocation);
    }
  }
}
