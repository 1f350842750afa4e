package minos.model;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set with {@code add}, {@code remove}, {@code contains} and {@code read}. The first three may
 * return {@code [element, boolean]}, where the boolean is what {@code java.util.Set} would return.
 * Other results of add and remove are not checked. {@code read} returns each element once, in any
 * order; a null read matches any state.
 */
public record Elements() implements Model<Set<Object>>, CellModel {

  @Override
  public String name() {
    return "set";
  }

  @Override
  public Set<Object> initial() {
    return Set.of();
  }

  @Override
  public Optional<Set<Object>> step(Set<Object> set, Call call) {
    if (call.f().equals("read")) {
      return read(set, call);
    }
    Object element = CollectionModelFunctions.requireElement(this, call);
    boolean isPresent = set.contains(element);
    Optional<Boolean> returnedFlag =
        call.known() ? truth(call.f(), element, call.result()) : Optional.empty();
    return switch (call.f()) {
      case "add" -> stateIfConsistent(returnedFlag, /* expected= */ !isPresent, with(set, element));
      case "remove" ->
          stateIfConsistent(returnedFlag, isPresent, isPresent ? without(set, element) : set);
      case "contains" -> stateIfConsistent(returnedFlag, isPresent, set);
      default -> throw new UnknownOperationException(this, "add, remove, contains and read", call);
    };
  }

  private static Optional<Set<Object>> stateIfConsistent(
      Optional<Boolean> returnedFlag, boolean expected, Set<Object> after) {
    return returnedFlag.isPresent() && returnedFlag.get() != expected
        ? Optional.empty()
        : Optional.of(after);
  }

  /**
   * Returns the boolean in the result of an operation; empty if there is none.
   *
   * @throws IllegalArgumentException if the operation cannot return this result
   */
  public static Optional<Boolean> truth(String f, Object element, @Nullable Object result) {
    if (result instanceof List<?> pair
        && pair.size() == 2
        && element.equals(pair.get(0))
        && pair.get(1) instanceof Boolean flag) {
      return Optional.of(flag);
    }
    if (result instanceof Boolean flag && !(element instanceof Boolean)) {
      return Optional.of(flag);
    }
    if (f.equals("contains")) {
      throw new IllegalArgumentException(
          "contains returns [%s, true] or [%s, false], not %s".formatted(element, element, result));
    }
    return Optional.empty();
  }

  /**
   * Applies a {@code read}: returns the unchanged set, or empty if the result does not match the
   * set.
   */
  static Optional<Set<Object>> read(Set<Object> set, Call call) {
    if (!call.known() || call.result() == null) {
      return Optional.of(set);
    }
    if (!(call.result() instanceof List<?> readElements)) {
      throw new IllegalArgumentException("a read of a set returns a list, not " + call.result());
    }
    return readElements.size() == set.size() && set.equals(new HashSet<>(readElements))
        ? Optional.of(set)
        : Optional.empty();
  }

  static Set<Object> with(Set<Object> set, Object element) {
    if (set.contains(element)) {
      return set;
    }
    Object[] larger = set.toArray(new Object[set.size() + 1]);
    larger[set.size()] = element;
    return Set.of(larger);
  }

  private static Set<Object> without(Set<Object> set, Object element) {
    return Set.of(set.stream().filter(other -> !other.equals(element)).toArray());
  }

  @Override
  public boolean onlyReads(Call call) {
    return switch (call.f()) {
      case "add", "remove" -> call.known() && reportsNoChange(call);
      default -> true;
    };
  }

  /** Each element is a cell that says whether the set has it. */
  @Override
  public Map<Object, Access> cellAccesses(Call call) {
    Map<Object, Access> accesses = new LinkedHashMap<>();
    if (!onlyReads(call)) {
      accesses.put(
          CollectionModelFunctions.requireElement(this, call),
          Access.write(call.f().equals("add")));
    } else if (call.f().equals("read") && call.result() instanceof List<?> elements) {
      elements.forEach(element -> accesses.put(element, Access.read(true)));
    }
    return accesses;
  }

  @Override
  public Object initialValueOf(Object cell) {
    return false;
  }

  private boolean reportsNoChange(Call call) {
    Object element = CollectionModelFunctions.requireElement(this, call);
    boolean mayHaveChanged = truth(call.f(), element, call.result()).orElse(true);
    return !mayHaveChanged;
  }

  @Override
  public String describe(Set<Object> set) {
    return set.stream().map(String::valueOf).sorted().toList().toString();
  }
}
