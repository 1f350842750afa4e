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
  private final Indices.Groups readers;

  /** Calls that neither observe nor write a value. */
  private final int[] noOpCalls;

  private final List<ChainCalls> chains = new ArrayList<>();

  /**
   * The calls of one chain, in order.
   *
   * @param firstReturn rank of the first return
   * @param lastInvocation rank of the last invocation
   */
  private record ChainCalls(int firstReturn, int lastInvocation, List<Integer> calls) {
    /**
     * The beginning of a forward zone, or for a backward zone the moment at which all its calls are
     * open. If a forward zone covers that moment, the backward zone comes right after it, before
     * any zone that begins later: no other zone lies between them, and its calls are still open
     * then.
     */
    int sortKey() {
      return Math.min(firstReturn, lastInvocation);
    }
  }

  /**
   * Groups the reads by value.
   *
   * @param valueCount the number of values
   * @param lastRank the rank of the last visible event
   */
  ChainLinearization(Calls calls, int[] expected, int[] written, int valueCount, int lastRank) {
    this.calls = calls;
    IntPredicate reads =
        call -> written[call] == RegisterTransitions.ANY && calls.returned()[call] <= lastRank;
    readers =
        Indices.grouped(
            expected.length, valueCount, call -> reads.test(call) ? expected[call] : -1);
    noOpCalls =
        Indices.where(
            expected.length, call -> reads.test(call) && expected[call] == RegisterTransitions.ANY);
  }

  void startChain(int firstReturn, int lastInvocation) {
    chains.add(new ChainCalls(firstReturn, lastInvocation, new ArrayList<>()));
  }

  /** Appends a single call. */
  void add(int call) {
    chains.getLast().calls().add(call);
  }

  /** Appends the call that wrote a value, if any, and all reads of that value. */
  void addWriteAndReads(int call, int value) {
    List<Integer> chain = chains.getLast().calls();
    if (call != SpecializedAlgorithm.NO_CALL) {
      chain.add(call);
    }
    for (int reader : readers.membersOf(value)) {
      chain.add(reader);
    }
  }

  int[] order() {
    int[] byPlace = Indices.sorted(chains.size(), chain -> chains.get(chain).sortKey());
    int[] order =
        Arrays.stream(byPlace)
            .mapToObj(chains::get)
            .flatMap(chain -> chain.calls().stream())
            .mapToInt(Integer::intValue)
            .toArray();
    return CallSorting.insert(calls, order, noOpCalls);
  }
}
