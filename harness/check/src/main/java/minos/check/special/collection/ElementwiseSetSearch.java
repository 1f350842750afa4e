package minos.check.special.collection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterTransitions;
import minos.check.refute.RefutationFinder;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Values;
import minos.model.Elements;

/**
 * Checks a set one element at a time. A set's history is linearizable if and only if each element's
 * history is (Horn and Kroening, Faster Linearizability Checking via P-Compositionality, 2015). An
 * element has two states and at most seven distinct kinds of calls. For bounded concurrency, each
 * search therefore takes linear time.
 */
public final class ElementwiseSetSearch {
  private static final int ABSENT = 0;
  private static final int PRESENT = 1;

  /** A call's expected and written states are each ABSENT, PRESENT, or ANY (-1) for none. */
  private static final int KIND_RADIX = 3;

  /** A call's kind encodes its (expected, written) pair as a two-digit number in that radix. */
  private static final int KIND_COUNT = KIND_RADIX * KIND_RADIX;

  private final Calls calls;
  private final int[] kind;

  /** For each element, its calls and the positions of their events. */
  private final int[][] callsByElement;

  private final int[][] eventRanksByElement;

  /** For each call, its index among its element's calls. Filled by {@link #searchInput}. */
  private final int[] indexInElement;

  private ElementwiseSetSearch(Calls calls, int[] element, int[] kind, int elementCount) {
    this.calls = calls;
    this.kind = kind;
    indexInElement = new int[calls.size()];
    callsByElement =
        Indices.grouped(element.length, elementCount, call -> element[call]).toArrays();
    int[] events = calls.events();
    eventRanksByElement =
        Indices.grouped(events.length, elementCount, rank -> element[Calls.callOf(events[rank])])
            .toArrays();
  }

  /** Creates the search; empty unless every call is a single-element set operation. */
  public static Optional<ElementwiseSetSearch> of(Calls calls) {
    Columns columns = calls.columns();
    DenseNumbering numbers = new DenseNumbering();
    int[] element = new int[calls.size()];
    int[] kind = new int[calls.size()];
    for (int call = 0; call < element.length; call++) {
      int op = calls.op()[call];
      if (columns.argument(op) == Values.NIL) {
        return Optional.empty();
      }
      element[call] = numbers.intern(columns.argument(op));
      try {
        Optional<Integer> callKind = kindOfCall(calls, call);
        if (callKind.isEmpty()) {
          return Optional.empty();
        }
        kind[call] = callKind.get();
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
    return Optional.of(new ElementwiseSetSearch(calls, element, kind, numbers.size()));
  }

  private static Optional<Integer> kindOfCall(Calls calls, int call) {
    Columns columns = calls.columns();
    int op = calls.op()[call];
    String f = calls.f(call);
    Optional<Boolean> booleanResult =
        calls.isCrashed(call) ? Optional.empty() : booleanResult(columns, f, op);
    return switch (f) {
      case "add" ->
          Optional.of(updateKind(booleanResult.map(added -> added ? ABSENT : PRESENT), PRESENT));
      case "remove" ->
          Optional.of(updateKind(booleanResult.map(removed -> removed ? PRESENT : ABSENT), ABSENT));
      case "contains" ->
          Optional.of(
              encodeKind(booleanResult.orElse(false) ? PRESENT : ABSENT, RegisterTransitions.ANY));
      default -> Optional.empty();
    };
  }

  /**
   * The boolean that a call returned, if any. Like {@link Elements#truth}, but without creating an
   * object for the most common result, {@code [element, boolean]}.
   */
  private static Optional<Boolean> booleanResult(Columns columns, String f, int op) {
    Values values = columns.values();
    int result = columns.result(op);
    if (values.first(result) == columns.argument(op)) {
      Object booleanResult = values.get(values.second(result));
      if (booleanResult instanceof Boolean answer) {
        return Optional.of(answer);
      }
    }
    Object argument = values.get(columns.argument(op));
    return argument == null ? Optional.empty() : Elements.truth(f, argument, values.get(result));
  }

  /**
   * Returns the kind of an addition or removal; a call that does not change the element counts as a
   * read.
   */
  private static int updateKind(Optional<Integer> expected, int written) {
    int expectedState = expected.orElse(RegisterTransitions.ANY);
    return encodeKind(expectedState, expectedState == written ? RegisterTransitions.ANY : written);
  }

  private static int encodeKind(int expected, int written) {
    return KIND_RADIX * (expected + 1) + (written + 1);
  }

  private static int expectedOf(int kind) {
    return kind / KIND_RADIX - 1;
  }

  private static int writtenOf(int kind) {
    return kind % KIND_RADIX - 1;
  }

  public boolean observesState() {
    return IntStream.range(0, kind.length)
        .anyMatch(
            call -> !calls.isCrashed(call) && expectedOf(kind[call]) != RegisterTransitions.ANY);
  }

  /**
   * The result for the whole set. If several elements are non-linearizable, the earliest-returning
   * call is reported.
   *
   * @param counterexample the contradiction, if any
   */
  public record Result(Optional<Counterexample> counterexample, Optional<String> unknownReason) {}

  public Result check(SearchBudget budget) {
    Optional<Counterexample> earliest = Optional.empty();
    Optional<String> unknownReason = Optional.empty();
    for (int element = 0; element < eventRanksByElement.length; element++) {
      CallsByObject.SearchInput input = searchInput(element);
      switch (LinearizationSearch.search(input.calls(), input.transitions(), budget)) {
        case SearchResult.Linearizable() -> {}
        case SearchResult.OutOfBudget outOfBudget ->
            unknownReason = Optional.of(outOfBudget.reason(input.calls(), budget));
        case SearchResult.NotLinearizable violation -> {
          Counterexample counterexample =
              new RefutationFinder(new Elements(), input.calls(), input.transitions(), violation)
                  .explain(budget);
          if (earliest.isEmpty()
              || completionIndex(counterexample) < completionIndex(earliest.get())) {
            earliest = Optional.of(counterexample);
          }
        }
      }
    }
    return new Result(earliest, unknownReason);
  }

  /** Returns a linearization; empty if time or memory ran out. The calls must be linearizable. */
  public Optional<int[]> order(SearchBudget budget) {
    List<Integer> linearized = new ArrayList<>();
    // The elements' orders are merged by sorting. A sort key's high 32 bits hold the first event at
    // which the call can take effect, and its low 32 bits the call's index in linearized.
    List<Long> sortKeys = new ArrayList<>();
    for (int element = 0; element < eventRanksByElement.length; element++) {
      int[] callsOfElement = callsByElement[element];
      CallsByObject.SearchInput input = searchInput(element);
      Optional<int[]> order =
          LinearizationSearch.findOrder(input.calls(), input.transitions(), budget);
      if (order.isEmpty()) {
        return Optional.empty();
      }
      long earliestEffect = 0;
      for (int localCall : order.get()) {
        earliestEffect = Math.max(earliestEffect, calls.invoked()[callsOfElement[localCall]]);
        sortKeys.add(earliestEffect << 32 | linearized.size());
        linearized.add(callsOfElement[localCall]);
      }
    }
    return Optional.of(
        sortKeys.stream()
            .sorted()
            .mapToInt(sortKey -> linearized.get(sortKey.intValue()))
            .toArray());
  }

  private static long completionIndex(Counterexample counterexample) {
    return counterexample.refused().completion().orElseThrow().index();
  }

  private CallsByObject.SearchInput searchInput(int element) {
    int[] callsOfElement = callsByElement[element];
    int[] op = new int[callsOfElement.length];
    int[] kinds = new int[callsOfElement.length];
    for (int at = 0; at < callsOfElement.length; at++) {
      indexInElement[callsOfElement[at]] = at;
      op[at] = calls.op()[callsOfElement[at]];
      kinds[at] = kind[callsOfElement[at]];
    }
    int[] events = new int[eventRanksByElement[element].length];
    for (int at = 0; at < events.length; at++) {
      int event = calls.events()[eventRanksByElement[element][at]];
      // Encode the event as Calls does, with the call's new number.
      events[at] = 2 * indexInElement[Calls.callOf(event)] + (Calls.isReturn(event) ? 1 : 0);
    }
    Calls elementCalls = Calls.fromEvents(calls.columns(), op, kinds, KIND_COUNT, events);
    return new CallsByObject.SearchInput(elementCalls, transitions(elementCalls));
  }

  private static RegisterTransitions transitions(Calls elementCalls) {
    int[] expected = new int[KIND_COUNT];
    int[] written = new int[KIND_COUNT];
    for (int number = 0; number < KIND_COUNT; number++) {
      expected[number] = expectedOf(number);
      written[number] = writtenOf(number);
    }
    Columns columns = elementCalls.columns();
    Object element = columns.argumentValue(elementCalls.op()[0]);
    return new RegisterTransitions(
        expected,
        written,
        /* valueCount= */ 2,
        state -> (state == PRESENT ? "a set with " : "a set without ") + element,
        /* initial= */ ABSENT);
  }
}
