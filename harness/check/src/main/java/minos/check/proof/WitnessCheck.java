package minos.check.proof;

import java.util.BitSet;
import java.util.Optional;
import minos.history.Columns;
import minos.history.Mismatch;
import minos.history.Operation;
import minos.model.Call;
import minos.model.MismatchCalls;
import minos.model.Model;

/**
 * Replays a witness (a claimed linearization) against the model and the history, by the definition
 * of linearizability (Herlihy and Wing 1990).
 */
public record WitnessCheck(Model<?> model, Columns columns) {

  /** Describes the witness's error in a sentence; empty if the witness is valid. */
  public Optional<String> findError(Witness witness) {
    return findError(model, witness);
  }

  private <S> Optional<String> findError(Model<S> model, Witness witness) {
    BitSet placed = new BitSet();
    S state = model.initial();
    int latestInvocationSoFar = -1;
    for (int op : witness.order()) {
      if (placed.get(op)
          || (columns.isFailed(op) && !isRequired(op))
          || columns.key(op) != witness.object()) {
        return Optional.of(describe(op) + " cannot be in an order of this object's operations.");
      }
      placed.set(op);
      latestInvocationSoFar = Math.max(latestInvocationSoFar, columns.invoked(op));
      if (isRequired(op) && columns.completed(op) < latestInvocationSoFar) {
        return Optional.of(
            describe(op) + " had returned before an earlier operation in the order began.");
      }
      Optional<S> next = model.step(state, Call.forModel(model, columns.operation(op)));
      if (next.isEmpty()) {
        return Optional.of(
            describe(op) + " cannot return its result in state " + model.describe(state) + ".");
      }
      state = next.get();
    }
    return columns
        .operations()
        .filter(op -> columns.key(op) == witness.object() && isRequired(op) && !placed.get(op))
        .mapToObj(op -> describe(op) + " happened, but is missing in the order.")
        .findFirst();
  }

  /** Whether the operation certainly took effect, or certainly read the object. */
  private boolean isRequired(int op) {
    return columns.isOk(op)
        || (columns.isFailed(op)
            && MismatchCalls.isKnownTo(model)
            && Mismatch.of(columns.operation(op)) == Mismatch.YES);
  }

  private String describe(int op) {
    Operation operation = columns.operation(op);
    return "The %s at index %d".formatted(operation.f(), operation.invocation().index());
  }
}
