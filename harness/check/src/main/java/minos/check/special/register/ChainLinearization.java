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
 * Builds a linearization for a register that passed {@link ZoneCheck}. A chain is a write, the
 * compare-and-sets that follow from its value, and the reads of all these values. Its zone is the
 * interval between its first return and its last invocation: forward if the return comes first, and
 * otherwise backward.
 *
 * <p>Forward zones are ordered by time. Each backward zone is placed outside all forward zones.
 */
final class ChainLinearization {

  private final ReadsFromRelation readsFrom;

  /** For each value, the calls that only read it. */
  private final Indices.Groups readers;

  /** Calls that neither observe nor write a value. */
  private final int[] noOpCalls;

  private final List<ChainCalls> chains = new ArrayList<>();

  /**
   * The calls of one chain, in order.
   *
   * @param firstReturn the position of the first return among the events
   * @param lastInvocation the position of the last invocation
   */
  private record ChainCalls(int firstReturn, int lastInvocation, List<Integer> calls) {
    /**
     * The start of the chain's zone. A backward zone that starts inside a forward zone sorts right
     * after that forward zone. This is legal, since the calls of the backward zone are still open
     * when the forward zone ends.
     */
    int sortKey() {
      return Math.min(firstReturn, lastInvocation);
    }
  }

  /**
   * Groups the reads by value.
   *
   * @param expected for each call, the value that it observed, or {@code ANY} for none
   * @param written for each call, the value that it wrote, or {@code ANY} for none
   */
  ChainLinearization(ReadsFromRelation readsFrom, int[] expected, int[] written) {
    this.readsFrom = readsFrom;
    int valueCount = readsFrom.writerByValue.length;
    IntPredicate isCompletedRead =
        call ->
            written[call] == RegisterTransitions.ANY && readsFrom.returnedAt(call) != Calls.NEVER;
    // A call with group -1, which is also ANY, belongs to no group.
    readers =
        Indices.grouped(
            expected.length, valueCount, call -> isCompletedRead.test(call) ? expected[call] : -1);
    noOpCalls =
        Indices.where(
            expected.length,
            call -> isCompletedRead.test(call) && expected[call] == RegisterTransitions.ANY);
  }

  void startChain(int firstReturn, int lastInvocation) {
    chains.add(new ChainCalls(firstReturn, lastInvocation, new ArrayList<>()));
  }

  /** Appends a single call to the current chain. */
  void add(int call) {
    chains.getLast().calls().add(call);
  }

  /** Appends the writes and reads of all values of a chain to the current chain. */
  void addAll(ValueChain chain, ValueChainBuilder builder) {
    addWriteAndReads(readsFrom.writerByValue[chain.firstValue()], chain.firstValue());
    builder.casCalls(chain).forEach(call -> addWriteAndReads(call, readsFrom.written[call]));
  }

  /** Appends the call that wrote a value, if any, and all reads of that value. */
  private void addWriteAndReads(int call, int value) {
    List<Integer> chain = chains.getLast().calls();
    if (call != SpecializedAlgorithm.NO_CALL) {
      chain.add(call);
    }
    for (int reader : readers.membersOf(value)) {
      chain.add(reader);
    }
  }

  int[] order() {
    int[] sortedChains = Indices.sorted(chains.size(), chain -> chains.get(chain).sortKey());
    int[] order =
        Arrays.stream(sortedChains)
            .mapToObj(chains::get)
            .flatMap(chain -> chain.calls().stream())
            .mapToInt(Integer::intValue)
            .toArray();
    return CallSorting.insertByRealTime(readsFrom.calls, order, noOpCalls);
  }
}
