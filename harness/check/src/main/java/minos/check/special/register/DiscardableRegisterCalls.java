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
 *
 * @param found for each call, the value it found, or {@link RegisterTransitions#ANY}
 * @param left for each call, the value it left, or {@link RegisterTransitions#ANY}
 * @param swap for each value, the call that swapped it for the next value of its chain
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardableRegisterCalls(
    Calls calls, int[] found, int[] left, int[] swap, List<ValueChain> chains) {

  /**
   * @param rank of an event: from it on, calls may begin and return of which nothing is known yet
   * @param isOver for each chain, whether no later call can continue it
   */
  BitSet before(int rank, boolean[] isOver) {
    int[] chainOf = chainOf();
    boolean[] over = isOver.clone();
    for (int call = 0; call < calls.size(); call++) {
      int chain = chainOf(chainOf, call);
      if (chain != SpecializedAlgorithm.NO_CALL
          && !calls.isCrashed(call)
          && calls.returned()[call] >= rank) {
        over[chain] = false;
      }
    }
    BitSet past = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      int chain = chainOf(chainOf, call);
      past.set(
          call,
          chain == SpecializedAlgorithm.NO_CALL
              ? isSilent(call) && calls.returned()[call] < rank
              : over[chain]);
    }
    return past;
  }

  /** The chain of each value. */
  private int[] chainOf() {
    int[] chainOf = new int[swap.length];
    Arrays.fill(chainOf, SpecializedAlgorithm.NO_CALL);
    for (int i = 0; i < chains.size(); i++) {
      int value = chains.get(i).head();
      chainOf[value] = i;
      while (value != chains.get(i).tail()) {
        value = left[swap[value]];
        chainOf[value] = i;
      }
    }
    return chainOf;
  }

  /** The chain that the call belongs to or would have continued. */
  private int chainOf(int[] chainOfValue, int call) {
    if (left[call] != RegisterTransitions.ANY
        && chainOfValue[left[call]] != SpecializedAlgorithm.NO_CALL) {
      return chainOfValue[left[call]];
    }
    return found[call] == RegisterTransitions.ANY
        ? SpecializedAlgorithm.NO_CALL
        : chainOfValue[found[call]];
  }

  private boolean isSilent(int call) {
    return found[call] == RegisterTransitions.ANY && left[call] == RegisterTransitions.ANY;
  }
}
