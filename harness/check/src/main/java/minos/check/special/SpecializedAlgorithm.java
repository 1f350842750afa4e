package minos.check.special;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;

/**
 * A fast algorithm for one kind of object, which works only if the calls meet certain conditions.
 */
public interface SpecializedAlgorithm {

  /**
   * Calls that contradict each other, and the rule that they break.
   *
   * @param core the calls; nothing else in the history can explain them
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

    /** Creates the contradiction that some calls have no order, if no other rule names it. */
    public static Contradiction noOrder(Calls calls, BitSet core, int refused) {
      return new Contradiction(
          core,
          new Certificate.NoOrder(
              calls.operations(core), calls.operation(refused), List.of(), false));
    }
  }

  /** The number that stands for no call. */
  int NO_CALL = -1;

  Calls calls();

  /** Whether the result of some completed call depends on the state. */
  boolean observes();

  /**
   * Returns a contradiction among the events up to a given one; empty if some order explains them.
   * Calls that return later may or may not have happened, and calls that begin later did not. A
   * contradiction stays one whatever comes later.
   *
   * @param last the rank of the event
   */
  Optional<Contradiction> contradiction(int last);

  /**
   * Calls that an online check can forget, since no later call depends on them.
   *
   * @param calls the calls
   * @param resultingState what a read would return after these calls, which is the initial state
   *     for checking later calls; if empty, the initial state stays the same
   */
  record Forgettable(BitSet calls, Optional<Object> resultingState) {
    public static final Forgettable NONE = new Forgettable(new BitSet(), Optional.empty());
  }

  /**
   * The calls that can be forgotten; to be called only if there is no contradiction.
   *
   * @param rank the rank from which on yet unknown calls may begin and return
   */
  Forgettable forgettable(int rank);

  /**
   * An order that explains all calls up to an event; to be called only if there is no
   * contradiction.
   *
   * @param last the rank of the event
   */
  int[] order(int last);
}
