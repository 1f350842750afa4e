package minos.check.search;

import java.util.List;
import minos.check.calls.Calls;
import minos.history.Operation;

/** The result of a search on one object. */
public sealed interface SearchResult {
  /** The calls are linearizable. */
  record Linearizable() implements SearchResult {}

  /**
   * The calls are not linearizable.
   *
   * @param call the earliest-returning call that cannot be linearized
   * @param possibleStates describes the object's possible states at that point; empty unless all
   *     are known
   */
  record NotLinearizable(int call, List<String> possibleStates) implements SearchResult {}

  /**
   * The search ran out of time or memory.
   *
   * @param call the call at whose return the search stopped
   * @param returnedCount how many calls had returned before
   */
  record OutOfBudget(int call, int returnedCount) implements SearchResult {

    /** Describes which limit was reached, how far the search got, and what to do. */
    public String reason(Calls calls, SearchBudget budget) {
      Operation operation = calls.operation(call);
      return ("%s, or test with fewer operations on each key. A search grows with repeated values,"
              + " and with operations of unknown outcome (here %,d). Checked up to index %d (%s by"
              + " process %d): %,d of %,d operations are explained, %,d configurations were tried.")
          .formatted(
              budget.stopReason(),
              calls.where(calls::isCrashed).count(),
              operation.completion().orElseThrow().index(),
              operation.f(),
              operation.process(),
              returnedCount,
              calls.size(),
              budget.configurationsTried());
    }
  }
}
