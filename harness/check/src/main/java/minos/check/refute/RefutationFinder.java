package minos.check.refute;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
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
 * Explains a violation. Given the refused (first non-linearizable) call, finds a few calls that
 * contradict it and the rule that they break.
 *
 * @param calls all calls that were checked
 */
public record RefutationFinder(
    Model<?> model,
    Calls calls,
    StateTransitions transitions,
    SearchResult.NotLinearizable violation) {

  public Counterexample explain(SearchBudget budget) {
    return explain(ContradictionShrinker.findCore(calls, transitions, violation.call(), budget));
  }

  /**
   * Explains a contradiction that is already shrunk.
   *
   * @param core calls that contradict each other, including the refused call
   */
  public Counterexample explain(BitSet core) {
    Certificate certificate = specificCertificate(core).orElseGet(() -> noOrderCertificate(core));
    return new Counterexample(
        calls.operation(violation.call()), violation.possibleStates(), certificate);
  }

  private Optional<Certificate> specificCertificate(BitSet core) {
    return switch (model) {
      case Elements set -> new ElementContradictionFinder(this).findCertificate();
      case Stack stack -> new ElementContradictionFinder(this).findCertificate();
      case FifoQueue queue -> new ElementContradictionFinder(this).findCertificate();
      case PriorityQueue queue -> new ElementContradictionFinder(this).findCertificate();
      case FencedLock lock ->
          new LockContradictionFinder(calls, violation.call()).findCertificate();
      default ->
          transitions instanceof RegisterTransitions register
              ? new RegisterContradictionFinder(this, register, core).findCertificate()
              : Optional.empty();
    };
  }

  /**
   * The fallback proof: these calls have no legal order. Its list of the object's possible states
   * may be incomplete, since the search applies calls of unknown outcome only when a result needs
   * them.
   */
  private Certificate noOrderCertificate(BitSet core) {
    boolean mayHaveMoreStates =
        transitions.mergesStates()
            || calls
                .where(calls::isCrashed)
                .anyMatch(call -> calls.mayPrecede(call, violation.call()));
    List<Operation> operations = calls.operations(core);
    return new Certificate.NoOrder(
        operations,
        calls.operation(violation.call()),
        violation.possibleStates(),
        mayHaveMoreStates);
  }
}
