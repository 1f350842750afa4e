package minos.check.special.register;

import java.util.BitSet;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * Finds the calls on a register that given calls depend on: the writes of the values that were
 * read, and reads that prove that calls of unknown outcome took effect.
 *
 * @param writer for each value, the call that left it; {@link SpecializedAlgorithm#NO_CALL} if
 *     there is none
 * @param proof for each value, a call that found it
 * @param limit the rank of the last visible event
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record CallDependencies(
    Calls calls, int[] found, int[] left, int[] writer, int[] proof, int limit) {

  /**
   * The given calls, with all calls that they depend on; {@link SpecializedAlgorithm#NO_CALL} is
   * ignored.
   */
  BitSet of(int... some) {
    BitSet all = new BitSet();
    for (int call : some) {
      add(all, call);
    }
    return all;
  }

  private void add(BitSet all, int some) {
    for (int call = some; call != SpecializedAlgorithm.NO_CALL && !all.get(call); ) {
      all.set(call);
      int value = found[call];
      int source = value == RegisterTransitions.ANY ? SpecializedAlgorithm.NO_CALL : writer[value];
      call =
          source == SpecializedAlgorithm.NO_CALL || calls.invoked()[source] > limit
              ? SpecializedAlgorithm.NO_CALL
              : source;
    }
    int call = some;
    while (call != SpecializedAlgorithm.NO_CALL && calls.returned()[call] > limit) {
      call = proof[left[call]];
      all.set(call);
    }
  }
}
