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
  private static final int STARTS_BY_ZONES_MAX = 4;

  private final Model<S> model;
  private final Columns columns;

  /** For each operation of the columns, the index of its invocation. */
  private final List<Long> indices = new ArrayList<>();

  /** Number of events of the columns that belong to the segment. */
  private final int end;

  /**
   * @param before invocations of earlier operations that matter, in order
   * @param events since the cut
   * @param length how many of them belong to the segment; later ones only tell how its open
   *     operations end
   */
  HistorySegment(Model<S> model, List<Op> before, List<Op> events, int length) {
    this.model = model;
    ColumnsBuilder builder = new ColumnsBuilder(2 + before.size() + events.size());
    Set<Integer> open = new HashSet<>();
    before.forEach(op -> add(builder, op, open));
    events.subList(0, length).forEach(op -> add(builder, op, open));
    end = before.size() + length;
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
   * @param starts states that are possible before the segment
   * @throws IllegalArgumentException if the model does not know an operation
   */
  SegmentResult<S> check(List<SegmentBoundaryState<S>> starts, SearchBudget budget) {
    return byZones(starts).orElseGet(() -> bySearch(starts, budget));
  }

  /**
   * Checks the segment in linear time, if each value is written once and no operation is open at
   * either end. Also empty if there is a contradiction: a search then finds the first event that
   * shows it.
   */
  private Optional<SegmentResult<S>> byZones(List<SegmentBoundaryState<S>> starts) {
    if (!isSimple(starts) || !(model instanceof OneValue values)) {
      return Optional.empty();
    }
    Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
    boolean observes = false;
    for (SegmentBoundaryState<S> start : starts) {
      Optional<RegisterCalls> calls = from(start, values).valueCalls(0);
      Optional<ZoneCheck> zones = calls.flatMap(ZoneCheck::of);
      if (zones.isEmpty()) {
        return Optional.empty();
      }
      if (zones.get().contradiction().isEmpty()) {
        RegisterCalls explained = calls.get();
        observes |= explained.observes();
        Set<Long> used = indices(explained.calls(), zones.get().proven());
        for (int last : zones.get().last().stream().toArray()) {
          ends.add(new SegmentBoundaryState<>(state(explained, last, start), Set.of(), used));
        }
      }
    }
    return ends.isEmpty() ? Optional.empty() : Optional.of(passed(ends, observes));
  }

  private boolean isSimple(List<SegmentBoundaryState<S>> starts) {
    return end == columns.events()
        && starts.size() <= STARTS_BY_ZONES_MAX
        && starts.stream().allMatch(at -> at.settled().isEmpty() && at.used().isEmpty());
  }

  private CallsByObject from(SegmentBoundaryState<S> start, OneValue values) {
    Object value = start.state() instanceof Optional<?> held ? held.orElse(null) : null;
    return new CallsByObject(values.startingWith(value), columns);
  }

  /**
   * Whether the algorithm for texts that grow by appends explains the segment; empty if it does not
   * apply or finds a contradiction. It does not tell which texts are possible afterwards, since the
   * order of appends that nobody has read yet is open.
   */
  private Optional<SegmentResult<S>> byAppends(List<SegmentBoundaryState<S>> starts) {
    if (!isSimple(starts) || !(model instanceof OneValue values)) {
      return Optional.empty();
    }
    return starts.stream()
        .flatMap(start -> from(start, values).textCalls(0).stream())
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
          Searched searched = new Searched(starts);
          SearchResult found =
              LinearizationSearch.last(
                  searched.calls, searched.resumed.steps(), budget, searched.from());
          return searched.outcome(new SegmentSearchResult(found, List.of()), budget);
        });
  }

  private SegmentResult<S> bySearch(List<SegmentBoundaryState<S>> starts, SearchBudget budget) {
    Searched searched = new Searched(starts);
    return searched.outcome(
        LinearizationSearch.onward(
            searched.calls, searched.resumed.steps(), budget, searched.from()),
        budget);
  }

  /**
   * Creates the result for a valid segment; forgets calls of unknown outcome that took effect in
   * all possible states.
   */
  private SegmentResult<S> passed(Set<SegmentBoundaryState<S>> ends, boolean observes) {
    Set<Long> spent = new HashSet<>(ends.iterator().next().used());
    ends.forEach(at -> spent.retainAll(at.used()));
    spent.removeIf(index -> columns.isOk(Collections.binarySearch(indices, index)));
    List<SegmentBoundaryState<S>> stands =
        ends.stream()
            .map(at ->
                new SegmentBoundaryState<>(at.state(), at.settled(), without(at.used(), spent)))
            .distinct()
            .toList();
    return new SegmentResult.Passed<>(stands, spent, observes);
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
  private final class Searched {
    private final List<SegmentBoundaryState<S>> starts;
    private final List<S> states;
    private final CallsAfterPrefix<S> resumed;
    private final Calls calls;
    private final Map<Long, Integer> callOf = new HashMap<>();

    Searched(List<SegmentBoundaryState<S>> starts) {
      this.starts = starts;
      states = starts.stream().map(SegmentBoundaryState::state).distinct().toList();
      resumed = new CallsByObject(model, columns).resumed(model, 0, states);
      calls = resumed.calls().upToEvent(end);
      for (int call = 0; call < calls.size(); call++) {
        callOf.put(indices.get(calls.op()[call]), call);
      }
    }

    List<ResumeState> from() {
      return starts.stream()
          .map(at ->
              new ResumeState(
                  resumed.starts().get(states.indexOf(at.state())),
                  numbers(at.settled()),
                  numbers(at.used())))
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

    SegmentResult<S> outcome(SegmentSearchResult passage, SearchBudget budget) {
      return switch (passage.result()) {
        case SearchResult.Explained() -> {
          boolean observes = new CallsByObject.SearchInput(calls, resumed.steps()).observes();
          yield passage.ends().isEmpty()
              ? new SegmentResult.Passed<>(List.of(), Set.of(), observes)
              : passed(ends(passage), observes);
        }
        case SearchResult.Refused refused ->
            new SegmentResult.Refused<>(
                new LinearizabilityViolation(
                    calls.operation(refused.call()), refused.possible(), 0));
        case SearchResult.Exhausted exhausted ->
            new SegmentResult.TooHard<>(
                ObjectMonitor.notChecked(
                    calls.operation(exhausted.call()).completion().orElseThrow().index(),
                    "a few concurrent operations have too many possible orders (%,d tried)"
                        .formatted(budget.configurations())));
      };
    }

    private Set<SegmentBoundaryState<S>> ends(SegmentSearchResult passage) {
      Set<SegmentBoundaryState<S>> ends = new LinkedHashSet<>();
      for (ResumeState at : passage.ends()) {
        S state = resumed.states().apply(at.state());
        ends.add(
            new SegmentBoundaryState<>(
                state, indices(calls, at.settled()), indices(calls, at.used())));
      }
      return ends;
    }
  }
}
