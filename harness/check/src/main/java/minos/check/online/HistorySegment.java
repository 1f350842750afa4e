package minos.check.online;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.calls.Calls;
import minos.check.calls.CallsAfterPrefix;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterCalls;
import minos.check.search.LinearizationSearch;
import minos.check.search.ResumeState;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.search.SegmentSearchResult;
import minos.check.special.register.ZoneCheck;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.model.Model;
import minos.model.OneValue;

/** A part of the history of one object that is checked separately while later operations arrive. */
final class HistorySegment<S> {
  /**
   * The maximum number of initial states for the linear-time check; with more, one search from all
   * of them is as fast.
   */
  private static final int ZONE_CHECK_STARTS_MAX = 4;

  private final Model<S> model;
  private final Columns columns;

  /** For each operation of the columns, the index of its invocation. */
  private final List<Long> indices = new ArrayList<>();

  /** Number of events of the columns that belong to the segment. */
  private final int eventCount;

  /**
   * Creates a segment.
   *
   * @param before invocations of earlier operations that matter, in order
   * @param events the events since the last cut
   * @param length how many of these events belong to the segment; later ones only show how its open
   *     operations end
   */
  HistorySegment(Model<S> model, List<Op> before, List<Op> events, int length) {
    this.model = model;
    ColumnsBuilder builder = new ColumnsBuilder(2 + before.size() + events.size());
    Set<Integer> open = new HashSet<>();
    before.forEach(op -> add(builder, op, open));
    events.subList(0, length).forEach(op -> add(builder, op, open));
    eventCount = before.size() + length;
    for (Op op : events.subList(length, events.size())) {
      if (op.type() != Op.Type.INVOKE && open.contains(op.process())) {
        add(builder, op, open);
      }
    }
    columns = builder.columns();
  }

  private void add(ColumnsBuilder builder, Op op, Set<Integer> open) {
    builder.addOrThrow(op);
    if (op.type() == Op.Type.INVOKE) {
      indices.add(op.index());
      open.add(op.process());
    } else {
      open.remove(op.process());
    }
  }

  /**
   * Checks the segment and finds all its possible end states.
   *
   * @param starts states that are possible before the segment
   * @throws IllegalArgumentException if the model does not know an operation
   */
  SegmentResult<S> check(List<SegmentBoundaryState<S>> starts, SearchBudget budget) {
    return byZones(starts).orElseGet(() -> bySearch(starts, budget));
  }

  /**
   * Checks the segment in linear time; empty unless each value is written once and no operation is
   * open at either end. Also empty if there is a contradiction: a search then finds the first event
   * that shows it.
   */
  private Optional<SegmentResult<S>> byZones(List<SegmentBoundaryState<S>> starts) {
    if (!allowsZoneCheck(starts) || !(model instanceof OneValue registerModel)) {
      return Optional.empty();
    }
    Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
    boolean observes = false;
    for (SegmentBoundaryState<S> start : starts) {
      Optional<RegisterCalls> calls = from(start, registerModel).registerCalls(0);
      Optional<ZoneCheck> zones = calls.flatMap(ZoneCheck::of);
      if (zones.isEmpty()) {
        return Optional.empty();
      }
      if (zones.get().contradiction().isEmpty()) {
        RegisterCalls explained = calls.get();
        observes |= explained.observes();
        Set<Long> used = indices(explained.calls(), zones.get().observedCrashedCalls());
        for (int last : zones.get().possibleFinalValues().stream().toArray()) {
          ends.add(new SegmentBoundaryState<>(state(explained, last, start), Set.of(), used));
        }
      }
    }
    return ends.isEmpty() ? Optional.empty() : Optional.of(passed(ends, observes));
  }

  private boolean allowsZoneCheck(List<SegmentBoundaryState<S>> starts) {
    return eventCount == columns.events()
        && starts.size() <= ZONE_CHECK_STARTS_MAX
        && starts.stream()
            .allMatch(boundary -> boundary.settled().isEmpty() && boundary.used().isEmpty());
  }

  private CallsByObject from(SegmentBoundaryState<S> start, OneValue registerModel) {
    Object value = start.state() instanceof Optional<?> held ? held.orElse(null) : null;
    return new CallsByObject(registerModel.startingWith(value), columns);
  }

  /**
   * Checks the segment with the algorithm for appends to a string; empty if it does not apply or
   * finds a contradiction. The result has no end states, since the order of unread appends is
   * unknown.
   */
  private Optional<SegmentResult<S>> byAppends(List<SegmentBoundaryState<S>> starts) {
    if (!allowsZoneCheck(starts) || !(model instanceof OneValue registerModel)) {
      return Optional.empty();
    }
    return starts.stream()
        .flatMap(start -> from(start, registerModel).appendsAsRegisterCalls(0).stream())
        .filter(calls ->
            ZoneCheck.of(calls).filter(zones -> zones.contradiction().isEmpty()).isPresent())
        .findFirst()
        .map(calls -> new SegmentResult.Passed<>(List.of(), Set.of(), calls.observes()));
  }

  /** The model's state for a value: the value itself or empty. */
  @SuppressWarnings("unchecked")
  private S state(RegisterCalls calls, int value, SegmentBoundaryState<S> start) {
    return value == calls.initial()
        ? start.state()
        : (S) Optional.ofNullable(columns.values().get(calls.valueOf()[value]));
  }

  /**
   * Checks the last segment. One order is enough for it, which is usually found much faster than
   * all possible states.
   */
  SegmentResult<S> checkLast(List<SegmentBoundaryState<S>> starts, SearchBudget budget) {
    return byZones(starts)
        .or(() -> byAppends(starts))
        .orElseGet(() -> {
          SegmentCalls segmentCalls = new SegmentCalls(starts);
          SearchResult found =
              LinearizationSearch.searchLastSegment(
                  segmentCalls.calls,
                  segmentCalls.resumed.transitions(),
                  budget,
                  segmentCalls.from());
          return segmentCalls.outcome(new SegmentSearchResult(found, List.of()), budget);
        });
  }

  private SegmentResult<S> bySearch(List<SegmentBoundaryState<S>> starts, SearchBudget budget) {
    SegmentCalls segmentCalls = new SegmentCalls(starts);
    return segmentCalls.outcome(
        LinearizationSearch.searchSegment(
            segmentCalls.calls, segmentCalls.resumed.transitions(), budget, segmentCalls.from()),
        budget);
  }

  /**
   * Creates the result for a valid segment; forgets calls of unknown outcome that took effect in
   * all possible states.
   */
  private SegmentResult<S> passed(Set<SegmentBoundaryState<S>> ends, boolean observes) {
    Set<Long> applied = new HashSet<>(ends.iterator().next().used());
    ends.forEach(boundary -> applied.retainAll(boundary.used()));
    applied.removeIf(index -> columns.isOk(Collections.binarySearch(indices, index)));
    List<SegmentBoundaryState<S>> endStates =
        ends.stream()
            .map(boundary ->
                new SegmentBoundaryState<>(
                    boundary.state(), boundary.settled(), without(boundary.used(), applied)))
            .distinct()
            .toList();
    return new SegmentResult.Passed<>(endStates, applied, observes);
  }

  private static Set<Long> without(Set<Long> all, Set<Long> some) {
    return all.stream().filter(one -> !some.contains(one)).collect(Collectors.toSet());
  }

  private Set<Long> indices(Calls calls, BitSet some) {
    return some.stream()
        .mapToObj(call -> indices.get(calls.op()[call]))
        .collect(Collectors.toSet());
  }

  /** The segment as numbered calls, as searches need them. */
  private final class SegmentCalls {
    private final List<SegmentBoundaryState<S>> starts;
    private final List<S> states;
    private final CallsAfterPrefix<S> resumed;
    private final Calls calls;
    private final Map<Long, Integer> callOf = new HashMap<>();

    SegmentCalls(List<SegmentBoundaryState<S>> starts) {
      this.starts = starts;
      states = starts.stream().map(SegmentBoundaryState::state).distinct().toList();
      resumed = new CallsByObject(model, columns).resumed(model, 0, states);
      calls = resumed.calls().upToEvent(eventCount);
      for (int call = 0; call < calls.size(); call++) {
        callOf.put(indices.get(calls.op()[call]), call);
      }
    }

    List<ResumeState> from() {
      return starts.stream()
          .map(boundary ->
              new ResumeState(
                  resumed.starts().get(states.indexOf(boundary.state())),
                  numbers(boundary.settled()),
                  numbers(boundary.used())))
          .toList();
    }

    private BitSet numbers(Set<Long> some) {
      BitSet numbers = new BitSet();
      for (Long index : some) {
        Integer call = callOf.get(index);
        if (call == null) {
          throw new IllegalStateException(
              "the segment lacks the operation begun at index " + index);
        }
        numbers.set(call);
      }
      return numbers;
    }

    SegmentResult<S> outcome(SegmentSearchResult searchResult, SearchBudget budget) {
      return switch (searchResult.result()) {
        case SearchResult.Linearizable() -> {
          boolean observes = new CallsByObject.SearchInput(calls, resumed.transitions()).observes();
          yield searchResult.ends().isEmpty()
              ? new SegmentResult.Passed<>(List.of(), Set.of(), observes)
              : passed(ends(searchResult), observes);
        }
        case SearchResult.Refused refused ->
            new SegmentResult.Violated<>(
                new LinearizabilityViolation(
                    calls.operation(refused.call()), refused.possibleStates(), 0));
        case SearchResult.Exhausted exhausted ->
            new SegmentResult.TooHard<>(
                ObjectMonitor.notChecked(
                    calls.operation(exhausted.call()).completion().orElseThrow().index(),
                    "a few concurrent operations have too many possible orders (%,d tried)"
                        .formatted(budget.configurations())));
      };
    }

    private Set<SegmentBoundaryState<S>> ends(SegmentSearchResult searchResult) {
      Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
      for (ResumeState boundary : searchResult.ends()) {
        S state = resumed.states().apply(boundary.state());
        ends.add(
            new SegmentBoundaryState<>(
                state, indices(calls, boundary.settled()), indices(calls, boundary.used())));
      }
      return ends;
    }
  }
}
