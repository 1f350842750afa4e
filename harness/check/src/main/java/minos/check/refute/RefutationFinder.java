package minos.check.refute;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.check.proof.Certificate;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.FencedLock;
import minos.model.FifoQueue;
import minos.model.Model;
import minos.model.PriorityQueue;
import minos.model.Stack;

/**
 * Explains a violation: finds the first call that fits no order, a few calls that contradict it,
 * and the rule that they break.
 *
 * @param calls all calls that were checked
 */
public record RefutationFinder(
    Model<?> model, Calls calls, StateTransitions steps, SearchResult.Refused refused) {

  public Counterexample explain(SearchBudget budget) {
    return explain(ContradictionShrinker.core(calls, steps, refused.call(), budget));
  }

  /**
   * @param core calls that contradict each other, the refused one among them
   */
  public Counterexample explain(BitSet core) {
    Certificate certificate = named(core).orElseGet(() -> general(core));
    return new Counterexample(calls.operation(refused.call()), refused.possible(), certificate);
  }

  private Optional<Certificate> named(BitSet core) {
    return switch (model) {
      case Elements set -> new ElementContradictionFinder(this).rule();
      case Stack stack -> new ElementContradictionFinder(this).rule();
      case FifoQueue queue -> new ElementContradictionFinder(this).rule();
      case PriorityQueue queue -> new ElementContradictionFinder(this).rule();
      case FencedLock lock -> new LockContradictionFinder(calls, refused.call()).rule();
      default ->
          steps instanceof RegisterTransitions values
              ? new RegisterContradictionFinder(this, values, core).rule()
              : Optional.empty();
    };
  }

  /**
   * The certificate that no order exists. States that calls of unknown outcome may have left are
   * not listed, since the search does not visit those that explain nothing.
   */
  private Certificate general(BitSet core) {
    boolean mayBeMore =
        steps.mergesStates()
            || IntStream.range(0, calls.size())
                .filter(calls::isCrashed)
                .anyMatch(call -> calls.invoked()[call] < calls.returned()[refused.call()]);
    List<Operation> operations = calls.operations(core);
    return new Certificate.NoOrder(
        operations, calls.operation(refused.call()), refused.possible(), mayBeMore);
  }
}
