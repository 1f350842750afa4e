package minos.check.special.register;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * The calls on a register that an online check can forget, since no later call depends on them.
 * They belong to chains that no later call can continue and whose calls have all returned; {@link
 * ZoneCheck} must have found no contradiction.
 */
record DiscardableRegisterCalls(ReadsFromRelation readsFrom, ValueChainBuilder chains) {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;
  private static final int ANY = RegisterTransitions.ANY;

  /**
   * Returns the calls that can be forgotten.
   *
   * @param rank the rank from which on yet unknown calls may begin and return
   */
  BitSet before(int rank) {
    Calls calls = readsFrom.calls;
    int[] chainOf = chainOfEachCall();
    boolean[] endedChains = endedChains(rank);
    for (int call = 0; call < calls.size(); call++) {
      if (chainOf[call] != NONE && !calls.isCrashed(call) && calls.returned()[call] >= rank) {
        endedChains[chainOf[call]] = false;
      }
    }
    BitSet discardable = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      boolean isNoOp = readsFrom.expected[call] == ANY && readsFrom.written[call] == ANY;
      discardable.set(
          call,
          chainOf[call] == NONE
              ? isNoOp && calls.returned()[call] < rank
              : endedChains[chainOf[call]]);
    }
    return discardable;
  }

  /**
   * For each chain, whether it has ended before an event, so that no later call can continue it.
   * Such a chain can be left out once all its calls have returned: whatever continued it would
   * contradict the chain that begins last, which is kept. The kept chain does not contradict any
   * that is left out, since it already begins after their first returns.
   */
  private boolean[] endedChains(int rank) {
    List<ValueChain> all = chains.all();
    int latest =
        all.stream()
            .filter(chain -> chain.firstReturn() < rank)
            .mapToInt(ValueChain::lastInvocation)
            .reduce(ValueChain.BEFORE_ALL, Math::max);
    boolean[] endedChains = new boolean[all.size()];
    for (int i = 0; i < endedChains.length; i++) {
      endedChains[i] = all.get(i).lastInvocation() != latest && latest > all.get(i).firstReturn();
    }
    return endedChains;
  }

  /** The chain that each call belongs to or would have continued. */
  private int[] chainOfEachCall() {
    int[] ofValue = new int[readsFrom.writer.length];
    Arrays.fill(ofValue, NONE);
    for (int i = 0; i < chains.all().size(); i++) {
      int number = i;
      ofValue[chains.all().get(i).head()] = number;
      chains.swaps(chains.all().get(i)).forEach(swap -> ofValue[readsFrom.written[swap]] = number);
    }
    int[] ofCall = new int[readsFrom.calls.size()];
    for (int call = 0; call < ofCall.length; call++) {
      int written = readsFrom.written[call];
      int value = written != ANY && ofValue[written] != NONE ? written : readsFrom.expected[call];
      ofCall[call] = value == ANY ? NONE : ofValue[value];
    }
    return ofCall;
  }
}
