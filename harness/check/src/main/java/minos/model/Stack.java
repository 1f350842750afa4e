package minos.model;

import java.util.List;
import java.util.Optional;

/**
 * A stack: {@code push} adds a value, {@code pop} removes and returns the value pushed last, or
 * returns null if the stack is empty. A pop of unknown outcome removes that value, if any.
 */
public record Stack() implements Model<List<Object>> {

  @Override
  public String name() {
    return "stack";
  }

  /** The top of the stack is the last value of the list. */
  @Override
  public List<Object> initial() {
    return List.of();
  }

  @Override
  public Optional<List<Object>> step(List<Object> stack, Call call) {
    return switch (call.f()) {
      case "push" -> CollectionModelFunctions.append(this, stack, call);
      case "pop" -> CollectionModelFunctions.removeAt(stack, stack.size() - 1, call);
      default -> throw new UnknownOperationException(this, "push and pop", call);
    };
  }

  @Override
  public boolean onlyReads(Call call) {
    return CollectionModelFunctions.returnedNull("pop", call);
  }

  @Override
  public String describe(List<Object> stack) {
    return stack.toString();
  }
}
