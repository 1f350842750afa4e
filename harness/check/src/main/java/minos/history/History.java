package minos.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A whole, well-formed history in memory. Indices increase, and time never decreases. Each client
 * process has at most one open operation, completes only what it invoked, and stops after an info.
 * The nemesis is exempt from the process rules.
 */
public record History(List<Op> ops) {

  /**
   * Copies and validates the ops.
   *
   * @throws IllegalArgumentException if the history is not well-formed; the message names the op
   */
  public History {
    ops = List.copyOf(ops);
    WellFormednessCheck rules = new WellFormednessCheck();
    for (Op op : ops) {
      Optional<String> error = rules.checkNext(op);
      if (error.isPresent()) {
        throw new IllegalArgumentException("op " + op.index() + ": " + error.get());
      }
    }
  }

  /** All operations of clients with their completions, in order of invocation. */
  public List<Operation> operations() {
    List<Operation> operations = new ArrayList<>(ops.size() / 2 + 1);
    Map<Integer, Integer> positionOfOpenByProcess = new HashMap<>();
    for (Op op : ops) {
      if (op.isByNemesis()) {
        continue;
      }
      if (op.type() == Op.Type.INVOKE) {
        positionOfOpenByProcess.put(op.process(), operations.size());
        operations.add(new Operation(op, Optional.empty()));
      } else {
        Integer position = positionOfOpenByProcess.remove(op.process());
        if (position != null) {
          operations.set(
              position, new Operation(operations.get(position).invocation(), Optional.of(op)));
        }
      }
    }
    return operations;
  }
}
