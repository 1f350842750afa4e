package minos.check.special.register;

import java.util.BitSet;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Finds the chains of values that may be last in an order of all calls. A chain can be the last if
 * all others can begin before its first return, as if somebody read its last value after the end.
 * Calls of unknown outcome that no call needs are not considered.
 *
 * @param firstReturn of a chain; before all events for that of the initial value
 * @param lastBegin last invocation in a chain; before all events if it has no calls
 */
record PossibleLastChainFinder(
    List<ValueChain> chains,
    ToIntFunction<ValueChain> firstReturn,
    ToIntFunction<ValueChain> lastBegin) {
  private static final int BEFORE_ALL = -1;

  /** The last value of each chain that may come last. */
  BitSet tails() {
    int latest = BEFORE_ALL;
    int second = BEFORE_ALL;
    for (ValueChain chain : chains) {
      second = Math.max(second, Math.min(latest, lastBegin.applyAsInt(chain)));
      latest = Math.max(latest, lastBegin.applyAsInt(chain));
    }
    BitSet tails = new BitSet();
    for (ValueChain chain : chains) {
      int others = lastBegin.applyAsInt(chain) == latest ? second : latest;
      boolean isAlone = firstReturn.applyAsInt(chain) == BEFORE_ALL && chains.size() == 1;
      if (firstReturn.applyAsInt(chain) > others || isAlone) {
        tails.set(chain.tail());
      }
    }
    return tails;
  }

  /**
   * For each chain, whether it has ended before an event, so that no later call can continue it.
   * Such a chain can be left out once all its calls have returned: whatever continued it would
   * contradict the chain that begins last, which is kept. The kept chain does not contradict any
   * that is left out, since it already begins after their first returns.
   *
   * @param rank of the event
   */
  boolean[] over(int rank) {
    int latest = BEFORE_ALL;
    for (ValueChain chain : chains) {
      if (firstReturn.applyAsInt(chain) < rank) {
        latest = Math.max(latest, lastBegin.applyAsInt(chain));
      }
    }
    boolean[] over = new boolean[chains.size()];
    for (int i = 0; i < over.length; i++) {
      boolean isLatest = lastBegin.applyAsInt(chains.get(i)) == latest;
      over[i] = !isLatest && latest > firstReturn.applyAsInt(chains.get(i));
    }
    return over;
  }
}
