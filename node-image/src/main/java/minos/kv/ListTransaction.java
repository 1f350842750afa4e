package minos.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Atomically runs a sequence of list appends and reads; reads see earlier appends. The reply is
 * {@link Reply.Reads}. If any named object is not a list, does nothing and returns {@link
 * Reply.WrongKind}.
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
