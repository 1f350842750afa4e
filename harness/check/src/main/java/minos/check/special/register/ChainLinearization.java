package minos.check.special.register;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;

/**
 * Builds an order that explains all calls on a register, after {@link ZoneCheck} found no
 * contradiction. Forward zones are ordered by time; each backward zone is put at a moment that no
 * forward zone covers.
 */
final class ChainLinearization {
  private final Calls calls;
  private final int[] found;

  /** Calls that only read a value, sorted by the value. */
  private final int[] finders;

  /** For each value, the index of its first reader. */
  private final int[] firstFinder;

  /** Calls that neither find nor leave a value. */
  private final int[] silent;

  private final List<Run> runs = new ArrayList<>();

  /**
   * The calls of one chain, in order.
   *
   * @param first rank of the first return
   * @param last rank of the last invocation
   */
  private record Run(int first, int last, List<Integer> calls) {
    /**
     * The beginning of a forward zone, or for a backward zone the moment at which all its calls are
     * open. If a forward zone covers that moment, the backward zone comes right after it, before
     * any zone that begins later: no other zone lies between them, and its calls are still open
     * then.
     */
    long place() {
      return Math.min(first, last);
    }
  }

  /**
   * @param values how many there are
   * @param limit the rank of the last visible event
   */
  ChainLinearization(Calls calls, int[] found, int[] left, int values, int limit) {
    this.calls = calls;
    this.found = found;
    int[] reads =
        IntStream.range(0, found.length)
            .filter(
                call -> left[call] == RegisterTransitions.ANY && calls.returned()[call] <= limit)
            .toArray();
    silent = IntStream.of(reads).filter(call -> found[call] == RegisterTransitions.ANY).toArray();
    finders =
        CallSorting.sorted(
            IntStream.of(reads).filter(call -> found[call] != RegisterTransitions.ANY).toArray(),
            call -> found[call]);
    firstFinder = new int[values];
    Arrays.fill(firstFinder, finders.length);
    for (int i = finders.length - 1; i >= 0; i--) {
      firstFinder[found[finders[i]]] = i;
    }
  }

  void begin(int first, int last) {
    runs.add(new Run(first, last, new ArrayList<>()));
  }

  /** Appends a single call. */
  void add(int call) {
    runs.getLast().calls().add(call);
  }

  /** Appends the call that left a value, if any, and all reads of that value. */
  void leave(int call, int value) {
    List<Integer> run = runs.getLast().calls();
    if (call != SpecializedAlgorithm.NO_CALL) {
      run.add(call);
    }
    for (int at = firstFinder[value]; at < finders.length && found[finders[at]] == value; at++) {
      run.add(finders[at]);
    }
  }

  int[] order() {
    long[] places = new long[runs.size()];
    for (int i = 0; i < places.length; i++) {
      places[i] = (runs.get(i).place() + 1) << 32 | i;
    }
    Arrays.sort(places);
    int[] order =
        Arrays.stream(places)
            .mapToObj(place -> runs.get((int) place))
            .flatMap(run -> run.calls().stream())
            .mapToInt(Integer::intValue)
            .toArray();
    return CallSorting.insert(calls, order, silent);
  }
}
