package minos.check.special.register;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Indices;

/**
 * Builds an order that explains all calls on a register, after {@link ZoneCheck} found no
 * contradiction. Forward zones are ordered by time; each backward zone is put at a moment that no
 * forward zone covers.
 */
final class ChainLinearization {
  private final Calls calls;

  /** For each value, the calls that only read it. */
  private final Indices.Groups finders;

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
    int place() {
      return Math.min(first, last);
    }
  }

  /**
   * @param values how many there are
   * @param limit the rank of the last visible event
   */
  ChainLinearization(Calls calls, int[] found, int[] left, int values, int limit) {
    this.calls = calls;
    IntPredicate reads =
        call -> left[call] == RegisterTransitions.ANY && calls.returned()[call] <= limit;
    finders = Indices.grouped(found.length, values, call -> reads.test(call) ? found[call] : -1);
    silent =
        Indices.where(
            found.length, call -> reads.test(call) && found[call] == RegisterTransitions.ANY);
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
    for (int finder : finders.of(value)) {
      run.add(finder);
    }
  }

  int[] order() {
    int[] byPlace = Indices.sorted(runs.size(), run -> runs.get(run).place());
    int[] order =
        Arrays.stream(byPlace)
            .mapToObj(runs::get)
            .flatMap(run -> run.calls().stream())
            .mapToInt(Integer::intValue)
            .toArray();
    return CallSorting.insert(calls, order, silent);
  }
}
