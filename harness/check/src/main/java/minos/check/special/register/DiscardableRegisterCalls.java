package minos.check.special.register;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * Finds the register calls that an online check can discard. A {@link ValueChain} (a write, the
 * compare-and-sets that build on it, and the reads of their values) is discardable once its calls
 * have returned and no call can extend it. {@link ZoneCheck} must have found no contradiction.
 */
record DiscardableRegisterCalls(ReadsFromRelation readsFrom, ValueChainBuilder chains) {
  private static final int NO_CHAIN = SpecializedAlgorithm.NO_CALL;

  /** As an expected value: the call expects none. As a written value: the call writes none. */
  private static final int ANY = RegisterTransitions.ANY;

  /**
   * Returns the calls that can be discarded.
   *
   * @param rank the first event position at which future calls may begin or return
   */
  BitSet findBefore(int rank) {
    Calls calls = readsFrom.calls;
    int[] chainOf = chainOfEachCall();
    boolean[] isChainDiscardable = overwrittenChains(rank);
    for (int call = 0; call < calls.size(); call++) {
      boolean returnsLater = !calls.isCrashed(call) && calls.returned()[call] >= rank;
      if (chainOf[call] != NO_CHAIN && returnsLater) {
        isChainDiscardable[chainOf[call]] = false;
      }
    }
    BitSet discardable = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      boolean isNoOp = readsFrom.expected[call] == ANY && readsFrom.written[call] == ANY;
      discardable.set(
          call,
          chainOf[call] == NO_CHAIN
              ? isNoOp && calls.returned()[call] < rank
              : isChainDiscardable[chainOf[call]]);
    }
    return discardable;
  }

  /**
   * For each chain, whether it was overwritten before the given rank. Of the chains with a return
   * before that rank, the "latest" is the one with the last invocation. Discarding an overwritten
   * chain loses no violation: a later call that reads from it would contradict the latest chain,
   * which is kept. Nor can the two chains conflict, since the latest chain's last invocation
   * follows the overwritten chain's first return.
   */
  private boolean[] overwrittenChains(int rank) {
    List<ValueChain> all = chains.all();
    int latestInvocation =
        all.stream()
            .filter(chain -> chain.firstReturn() < rank)
            .mapToInt(ValueChain::lastInvocation)
            .reduce(ValueChain.BEFORE_ALL, Math::max);
    boolean[] isOverwritten = new boolean[all.size()];
    for (int i = 0; i < isOverwritten.length; i++) {
      boolean isLatestChain = all.get(i).lastInvocation() == latestInvocation;
      isOverwritten[i] = !isLatestChain && all.get(i).firstReturn() < latestInvocation;
    }
    return isOverwritten;
  }

  /** The chain of each call. An unapplied CAS maps to the chain of its expected value. */
  private int[] chainOfEachCall() {
    int[] chainByValue = new int[readsFrom.writerByValue.length];
    Arrays.fill(chainByValue, NO_CHAIN);
    for (int i = 0; i < chains.all().size(); i++) {
      int chainIndex = i;
      chainByValue[chains.all().get(i).firstValue()] = chainIndex;
      chains
          .casCalls(chains.all().get(i))
          .forEach(cas -> chainByValue[readsFrom.written[cas]] = chainIndex);
    }
    int[] chainByCall = new int[readsFrom.calls.size()];
    for (int call = 0; call < chainByCall.length; call++) {
      int written = readsFrom.written[call];
      boolean wasWriteApplied = written != ANY && chainByValue[written] != NO_CHAIN;
      int value = wasWriteApplied ? written : readsFrom.expected[call];
      chainByCall[call] = value == ANY ? NO_CHAIN : chainByValue[value];
    }
    return chainByCall;
  }
}
