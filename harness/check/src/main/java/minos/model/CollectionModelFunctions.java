package minos.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Helpers for collection models, such as queues. A call is "known" if its outcome is. */
final class CollectionModelFunctions {
  private CollectionModelFunctions() {}

  /** Returns the argument, which must not be null. */
  static Object requireElement(Model<?> model, Call call) {
    if (call.argument() == null) {
      throw new IllegalArgumentException(
          "%s of %s takes a value, not null".formatted(call.f(), model.name()));
    }
    return call.argument();
  }

  /** Adds the argument at the end. */
  static Optional<List<Object>> append(Model<?> model, List<Object> elements, Call call) {
    List<Object> appended = new ArrayList<>(elements);
    appended.add(requireElement(model, call));
    return Optional.of(List.copyOf(appended));
  }

  /** Removes the element at an index; empty if the call returned a different value. */
  static Optional<List<Object>> removeAt(List<Object> elements, int index, Call call) {
    if (elements.isEmpty()) {
      boolean returnedElement = call.known() && call.result() != null;
      return returnedElement ? Optional.empty() : Optional.of(elements);
    }
    if (call.known() && !elements.get(index).equals(call.result())) {
      return Optional.empty();
    }
    List<Object> remaining = new ArrayList<>(elements);
    remaining.remove(index);
    return Optional.of(List.copyOf(remaining));
  }

  /** Whether the call has the name {@code f}, succeeded, and returned null. */
  static boolean returnedNull(String f, Call call) {
    return call.f().equals(f) && call.known() && call.result() == null;
  }
}
