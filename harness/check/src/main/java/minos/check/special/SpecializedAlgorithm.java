package minos.check.special;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;

/**
 * A fast algorithm for one kind of object, which works only if the calls meet certain conditions.
 * An event's rank is its position among the object's events.
 */
public interface SpecializedAlgorithm {

  /**
   * A proof of non-linearizability.
   *
   * @param core calls that contradict each other, regardless of the other calls
   * @param certificate the rule that they break
   */
  record Contradiction(BitSet core, Certificate certificate) {

    /**
     * Creates a contradiction.
     *
     * @param involvedCalls the calls involved; {@link #NO_CALL} is ignored
     */
    public static Contradiction of(Certificate certificate, int... involvedCalls) {
      BitSet core = new BitSet();
      IntStream.of(involvedCalls).filter(call -> call != NO_CALL).forEach(core::set);
      return new Contradiction(core, certificate);
    }

    /** Creates the generic contradiction, for when no specific rule applies. */
    public static Contradiction noOrder(Calls calls, BitSet core, int violatingCall) {
      return new Contradiction(
          core,
          new Certificate.NoOrder(
              calls.operations(core),
              calls.operation(violatingCall),
              /* possibleStates= */ List.of(),
              /* hasUnlistedStates= */ false));
    }
  }

  int NO_CALL = -1;

  Calls calls();

  /** Whether the result of some completed call depends on the state. */
  boolean observesState();

  /**
   * Returns a contradiction among the events up to {@code lastRank}; empty if they are
   * linearizable. Calls that return later may or may not have happened, and calls that begin later
   * did not. Later events never resolve a contradiction.
   *
   * @param lastRank the rank of the last event
   */
  Optional<Contradiction> contradiction(int lastRank);

  /**
   * Calls that an online check can discard, since no later call depends on them.
   *
   * @param resultingState the state after the discarded calls, in the form of a read result; empty
   *     if unchanged
   */
  record Discardable(BitSet calls, Optional<Object> resultingState) {
    public static final Discardable NONE = new Discardable(new BitSet(), Optional.empty());
  }

  /**
   * The calls that can be discarded; requires that there is no contradiction.
   *
   * @param rank the first rank at which future calls may begin or return
   */
  Discardable discardable(int rank);

  /**
   * The calls in a legal order, for a prefix of the events; requires that there is no
   * contradiction.
   *
   * @param lastRank the rank of the last event of the prefix
   */
  int[] order(int lastRank);
}
