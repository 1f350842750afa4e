package minos.check.online;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.CallsByObject.CallsAfterPrefix;
import minos.check.calls.CountedMismatches;
import minos.check.calls.RegisterCalls;
import minos.check.search.FrontierSearch;
import minos.check.search.FrontierSearch.SegmentSearchResult;
import minos.check.search.LinearizationSearch;
import minos.check.search.ResumeState;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.register.ZoneCheck;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.model.Model;
import minos.model.OneValue;

/**
 * A part of the history of one object that is checked separately while later operations arrive. It
 * may start and end in several possible states. Each such boundary state has two sets of
 * operations: <em>linearized</em>, the open (not yet completed) or indeterminate ones that have
 * taken effect, and <em>settled</em>, the open ones that need not take effect later.
 */
final class HistorySegment<S> {
  /** With more start states, one search is as fast as one {@link ZoneCheck} per state. */
  private static final int ZONE_CHECK_STARTS_MAX = 4;

  /** The columns hold a single object. */
  private static final int ONLY_OBJECT = 0;

  private final Model<S> model;
  private final Columns columns;
  private final CountedMismatches counted;

  /** For each operation of the columns, the index of its invocation. */
  private final List<Long> invocationIndices = new ArrayList<>();

  /**
   * The number of the segment's events, including those carried over. The columns may also hold
   * later completions.
   */
  private final int eventCount;

  /**
   * Creates a segment.
   *
   * @param carriedOver invocations from earlier segments that are still relevant, in order
   * @param events the events since the previous segment
   * @param length how many of these events belong to the segment; the rest only supply the outcomes
   *     of its open operations
   */
  HistorySegment(
      Model<S> model,
      List<Op> carriedOver,
      List<Op> events,
      int length,
      CountedMismatches counted) {
    this.model = model;
    this.counted = counted;
    // A builder needs a capacity of at least 2.
    ColumnsBuilder builder = new ColumnsBuilder(2 + carriedOver.size() + events.size());
    Set<Integer> openProcesses = new HashSet<>();
    carriedOver.forEach(op -> add(builder, op, openProcesses));
    events.subList(0, length).forEach(op -> add(builder, op, openProcesses));
    eventCount = carriedOver.size() + length;
    for (Op op : events.subList(length, events.size())) {
      if (op.type() != Op.Type.INVOKE && openProcesses.contains(op.process())) {
        add(builder, op, openProcesses);
      }
    }
    columns = builder.columns();
  }

  private void add(ColumnsBuilder builder, Op op, Set<Integer> openProcesses) {
    builder.addOrThrow(op);
    if (op.type() == Op.Type.INVOKE) {
      invocationIndices.add(op.index());
      openProcesses.add(op.process());
    } else {
      openProcesses.remove(op.process());
    }
  }

  /**
   * Checks the segment and finds all its possible end states.
   *
   * @param startStates states that are possible before the segment
   * @throws IllegalArgumentException if the model does not know an operation
   */
  SegmentResult<S> check(List<SegmentBoundaryState<S>> startStates, SearchBudget budget) {
    return tryZoneCheck(startStates).orElseGet(() -> checkBySearch(startStates, budget));
  }

  /**
   * Checks the segment in linear time, with a {@link ZoneCheck}. Requires a register, unique
   * written values, and no open operations at either end. Returns empty otherwise, and also on a
   * violation, which a search must then locate.
   */
  private Optional<SegmentResult<S>> tryZoneCheck(List<SegmentBoundaryState<S>> startStates) {
    if (!allowsZoneCheck(startStates) || !(model instanceof OneValue registerModel)) {
      return Optional.empty();
    }
    Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
    boolean observesState = false;
    for (SegmentBoundaryState<S> start : startStates) {
      Optional<RegisterCalls> calls =
          callsStartingAt(start, registerModel).registerCalls(ONLY_OBJECT);
      Optional<ZoneCheck> zones = calls.flatMap(ZoneCheck::of);
      if (zones.isEmpty()) {
        return Optional.empty();
      }
      if (zones.get().contradiction().isEmpty()) {
        RegisterCalls registerCalls = calls.get();
        observesState |= registerCalls.observesState();
        Set<Long> appliedIndeterminate =
            invocationIndicesOf(registerCalls.calls(), zones.get().observedCrashedCalls());
        for (int finalValue : zones.get().possibleFinalValues().stream().toArray()) {
          ends.add(
              new SegmentBoundaryState<>(
                  toModelState(registerCalls, finalValue, start),
                  /* settled= */ Set.of(),
                  appliedIndeterminate));
        }
      }
    }
    return ends.isEmpty() ? Optional.empty() : Optional.of(passedResult(ends, observesState));
  }

  private boolean allowsZoneCheck(List<SegmentBoundaryState<S>> startStates) {
    boolean hasLaterCompletions = eventCount != columns.events();
    return !hasLaterCompletions
        && columns.operations().noneMatch(op -> counted.includes(columns, op))
        && startStates.size() <= ZONE_CHECK_STARTS_MAX
        && startStates.stream()
            .allMatch(boundary -> boundary.settled().isEmpty() && boundary.linearized().isEmpty());
  }

  private CallsByObject callsStartingAt(SegmentBoundaryState<S> start, OneValue registerModel) {
    Object value = start.state() instanceof Optional<?> held ? held.orElse(null) : null;
    return new CallsByObject(registerModel.startingWith(value), columns);
  }

  /**
   * Checks the segment with the algorithm for appends to a string; empty if it does not apply or
   * finds a contradiction. The result has no end states, since the order of unread appends is
   * unknown.
   */
  private Optional<SegmentResult<S>> tryAppendCheck(List<SegmentBoundaryState<S>> startStates) {
    if (!allowsZoneCheck(startStates) || !(model instanceof OneValue registerModel)) {
      return Optional.empty();
    }
    return startStates.stream()
        .flatMap(start ->
            callsStartingAt(start, registerModel).appendsAsRegisterCalls(ONLY_OBJECT).stream())
        .filter(calls ->
            ZoneCheck.of(calls).filter(zones -> zones.contradiction().isEmpty()).isPresent())
        .findFirst()
        .map(calls -> passedWithoutEndStates(calls.observesState()));
  }

  private SegmentResult<S> passedWithoutEndStates(boolean observesState) {
    return new SegmentResult.Passed<>(
        /* endStates= */ List.of(), /* applied= */ Set.of(), observesState);
  }

  /** Converts a value id to the register model's state, an Optional. */
  @SuppressWarnings("unchecked")
  private S toModelState(RegisterCalls calls, int value, SegmentBoundaryState<S> start) {
    return value == calls.initial()
        ? start.state()
        : (S) Optional.ofNullable(columns.values().get(calls.columnValueIds()[value]));
  }

  /**
   * Checks the last segment. It needs only one linearization, which is usually much faster to find
   * than all end states.
   */
  SegmentResult<S> checkAsLast(List<SegmentBoundaryState<S>> startStates, SearchBudget budget) {
    return tryZoneCheck(startStates)
        .or(() -> tryAppendCheck(startStates))
        .orElseGet(() -> {
          SegmentCalls segmentCalls = new SegmentCalls(startStates);
          SearchResult result =
              LinearizationSearch.searchLastSegment(
                  segmentCalls.calls,
                  segmentCalls.searchInput.transitions(),
                  budget,
                  segmentCalls.resumeStates());
          return segmentCalls.toSegmentResult(
              new SegmentSearchResult(result, /* endStates= */ List.of()), budget);
        });
  }

  private SegmentResult<S> checkBySearch(
      List<SegmentBoundaryState<S>> startStates, SearchBudget budget) {
    SegmentCalls segmentCalls = new SegmentCalls(startStates);
    return segmentCalls.toSegmentResult(
        FrontierSearch.searchSegment(
            segmentCalls.calls,
            segmentCalls.searchInput.transitions(),
            budget,
            segmentCalls.resumeStates()),
        budget);
  }

  /**
   * Creates the result of a valid segment. An indeterminate call that took effect in every end
   * state is removed from those states and reported as applied.
   */
  private SegmentResult<S> passedResult(Set<SegmentBoundaryState<S>> ends, boolean observesState) {
    Set<Long> applied = new HashSet<>(ends.iterator().next().linearized());
    ends.forEach(boundary -> applied.retainAll(boundary.linearized()));
    applied.removeIf(this::hasKnownOutcome);
    List<SegmentBoundaryState<S>> endStates =
        ends.stream()
            .map(boundary ->
                new SegmentBoundaryState<>(
                    boundary.state(), boundary.settled(), without(boundary.linearized(), applied)))
            .distinct()
            .toList();
    return new SegmentResult.Passed<>(endStates, applied, observesState);
  }

  private boolean hasKnownOutcome(Long invocationIndex) {
    int op = Collections.binarySearch(invocationIndices, invocationIndex);
    return columns.isOk(op) || columns.isFailed(op);
  }

  private static Set<Long> without(Set<Long> all, Set<Long> excluded) {
    return all.stream().filter(index -> !excluded.contains(index)).collect(Collectors.toSet());
  }

  private Set<Long> invocationIndicesOf(Calls calls, BitSet selected) {
    return selected.stream()
        .mapToObj(call -> invocationIndices.get(calls.op()[call]))
        .collect(Collectors.toSet());
  }

  /** The segment, converted to search input. */
  private final class SegmentCalls {
    private final List<SegmentBoundaryState<S>> startStates;
    private final List<S> states;
    private final CallsAfterPrefix<S> searchInput;
    private final Calls calls;
    private final Map<Long, Integer> callByInvocationIndex = new HashMap<>();

    SegmentCalls(List<SegmentBoundaryState<S>> startStates) {
      this.startStates = startStates;
      states = startStates.stream().map(SegmentBoundaryState::state).distinct().toList();
      searchInput =
          new CallsByObject(model, columns).callsAfterPrefix(model, ONLY_OBJECT, states, counted);
      calls = searchInput.calls().beforeHistoryPosition(eventCount);
      for (int call = 0; call < calls.size(); call++) {
        callByInvocationIndex.put(invocationIndices.get(calls.op()[call]), call);
      }
    }

    List<ResumeState> resumeStates() {
      Map<S, Integer> positions = new HashMap<>();
      states.forEach(state -> positions.put(state, positions.size()));
      return startStates.stream()
          .map(boundary ->
              new ResumeState(
                  searchInput
                      .startStates()
                      .get(Objects.requireNonNull(positions.get(boundary.state()))),
                  callNumbers(boundary.settled()),
                  callNumbers(boundary.linearized())))
          .toList();
    }

    private BitSet callNumbers(Set<Long> selected) {
      BitSet callNumbers = new BitSet();
      for (Long index : selected) {
        Integer call = callByInvocationIndex.get(index);
        if (call == null) {
          throw new IllegalStateException(
              "the segment lacks the operation begun at index " + index);
        }
        callNumbers.set(call);
      }
      return callNumbers;
    }

    SegmentResult<S> toSegmentResult(SegmentSearchResult searchResult, SearchBudget budget) {
      return switch (searchResult.result()) {
        case SearchResult.Linearizable() -> {
          boolean observesState =
              new CallsByObject.SearchInput(calls, searchInput.transitions()).observesState();
          yield searchResult.endStates().isEmpty()
              ? passedWithoutEndStates(observesState)
              : passedResult(endStatesOf(searchResult), observesState);
        }
        case SearchResult.NotLinearizable violation ->
            new SegmentResult.Violated<>(
                new LinearizabilityViolation(
                    calls.operation(violation.call()), violation.possibleStates()));
        case SearchResult.OutOfBudget outOfBudget ->
            new SegmentResult.TooHard<>(
                ObjectMonitor.notCheckedMessage(
                    calls.operation(outOfBudget.call()).completion().orElseThrow().index(),
                    "a few concurrent operations have too many possible orders (%,d tried)"
                        .formatted(budget.configurationsTried())));
      };
    }

    private Set<SegmentBoundaryState<S>> endStatesOf(SegmentSearchResult searchResult) {
      Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
      for (ResumeState boundary : searchResult.endStates()) {
        S state = searchInput.stateById().apply(boundary.state());
        ends.add(
            new SegmentBoundaryState<>(
                state,
                invocationIndicesOf(calls, boundary.settled()),
                invocationIndicesOf(calls, boundary.linearized())));
      }
      return ends;
    }
  }

  /**
   * A possible state of an object at a segment boundary; checking can resume from here. Operations
   * are identified by invocation index.
   *
   * @param settled open operations that need not be linearized later: those that already are, and
   *     writes that may have been overwritten before any read; see {@link
   *     minos.check.search.ResumeState}
   * @param linearized open or indeterminate operations that are already linearized
   * @param <S> the model's state
   */
  record SegmentBoundaryState<S>(S state, Set<Long> settled, Set<Long> linearized) {

    /** Creates a state without open operations. */
    static <S> SegmentBoundaryState<S> quiescent(S state) {
      return new SegmentBoundaryState<>(state, Set.of(), Set.of());
    }
  }

  /** The result of checking a segment of an object's history. */
  sealed interface SegmentResult<S> {
    /**
     * The segment is linearizable.
     *
     * @param endStates the possible end states; at least one, unless no more events follow
     * @param applied the invocation indices of indeterminate operations that certainly took effect
     * @param observesState whether some operation observed the state
     */
    record Passed<S>(
        List<SegmentBoundaryState<S>> endStates, Set<Long> applied, boolean observesState)
        implements SegmentResult<S> {}

    /** The segment is not linearizable. */
    record Violated<S>(LinearizabilityViolation violation) implements SegmentResult<S> {}

    /** Checking the segment would take too long. */
    record TooHard<S>(String why) implements SegmentResult<S> {}

    /** The segment could not be checked. */
    record NotChecked<S>(String why) implements SegmentResult<S> {}
  }
}
