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
record DiscardableRegisterCalls(ReadsFromRelation values, ValueChainBuilder chains) {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;
  private static final int ANY = RegisterTransitions.ANY;

  /**
   * @param rank of an event: from it on, calls may begin and return of which nothing is known yet
   */
  BitSet before(int rank) {
    Calls calls = values.calls;
    int[] chainOf = chainOfEachCall();
    boolean[] over = over(rank);
    for (int call = 0; call < calls.size(); call++) {
      if (chainOf[call] != NONE && !calls.isCrashed(call) && calls.returned()[call] >= rank) {
        over[chainOf[call]] = false;
      }
    }
    BitSet past = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      boolean isSilent = values.found[call] == ANY && values.left[call] == ANY;
      past.set(
          call,
          chainOf[call] == NONE ? isSilent && calls.returned()[call] < rank : over[chainOf[call]]);
    }
    return past;
  }

  /**
   * For each chain, whether it has ended before an event, so that no later call can continue it.
   * Such a chain can be left out once all its calls have returned: whatever continued it would
   * contradict the chain that begins last, which is kept. The kept chain does not contradict any
   * that is left out, since it already begins after their first returns.
   */
  private boolean[] over(int rank) {
    List<ValueChain> all = chains.all();
    int latest =
        all.stream()
            .filter(chain -> chain.firstReturn() < rank)
            .mapToInt(ValueChain::lastBegin)
            .reduce(ValueChain.BEFORE_ALL, Math::max);
    boolean[] over = new boolean[all.size()];
    for (int i = 0; i < over.length; i++) {
      over[i] = all.get(i).lastBegin() != latest && latest > all.get(i).firstReturn();
    }
    return over;
  }

  /** The chain that each call belongs to or would have continued. */
  private int[] chainOfEachCall() {
    int[] ofValue = new int[values.writer.length];
    Arrays.fill(ofValue, NONE);
    for (int i = 0; i < chains.all().size(); i++) {
      int number = i;
      ofValue[chains.all().get(i).head()] = number;
      chains.swaps(chains.all().get(i)).forEach(swap -> ofValue[values.left[swap]] = number);
    }
    int[] ofCall = new int[values.calls.size()];
    for (int call = 0; call < ofCall.length; call++) {
      int left = values.left[call];
      int value = left != ANY && ofValue[left] != NONE ? left : values.found[call];
      ofCall[call] = value == ANY ? NONE : ofValue[value];
    }
    return ofCall;
  }
}
