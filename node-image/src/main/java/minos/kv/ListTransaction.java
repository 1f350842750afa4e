package minos.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Appends to several lists and reads them, atomically and in order; a read sees the appends before
 * it. The reply is {@link Reply.Reads}. If a name does not belong to a list, nothing is done and
 * the reply is {@link Reply.WrongKind}.
 */
public record ListTransaction(List<Step> steps) implements Command.Change {
  public ListTransaction {
    steps = List.copyOf(steps);
  }

  /** A step of a transaction. */
  public sealed interface Step {
    String name();
  }

  /** Appends an element to a list. */
  public record Append(String name, String element) implements Step {}

  /** Reads a list. */
  public record Read(String name) implements Step {}

  static Reply execute(ListTransaction transaction, NamedObjects store) {
    for (Step step : transaction.steps) {
      Optional<Reply> mismatch = store.wrongKindReply(step.name(), ObjectKind.LIST);
      if (mismatch.isPresent()) {
        return mismatch.get();
      }
    }
    List<List<String>> reads = new ArrayList<>();
    for (Step step : transaction.steps) {
      switch (step) {
        case Append(String name, String element) ->
            StoredList.execute(new StoredList.Append(name, element), store);
        case Read(String name) -> {
          if (StoredList.query(new StoredList.Read(name), store)
              instanceof Reply.Values(var elements)) {
            reads.add(elements);
          }
        }
      }
    }
    return new Reply.Reads(reads);
  }
}
