package minos.check.proof;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.history.Operation;
import minos.model.Access;
import minos.model.Call;
import minos.model.Elements;
import minos.model.Model;
import minos.model.Mutex;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;

/**
 * Uses a model to determine which values an operation added, observed or removed. On a register,
 * its {@link Access} says whether it reads ({@code finds}) and writes ({@code leaves}), and which
 * values ({@code found}, {@code left}).
 */
record OperationEffects(Model<?> model) {
  private static final Set<String> ADD_NAMES = Set.of("enqueue", "push", "add", "append");

  /** Whether the operation may have added the value. */
  boolean mayHaveAdded(Operation operation, @Nullable Object value) {
    if (operation.isFailed()) {
      return false;
    }
    Optional<Access> access = access(operation);
    if (access.isPresent()) {
      return access.get().leaves() && Objects.equals(access.get().left(), value);
    }
    // A register operation without an access, such as a string append, may produce any value.
    return model instanceof OneValue
        || (ADD_NAMES.contains(operation.f()) && Objects.equals(operation.argument(), value));
  }

  /** The value that an operation adds, whether or not it took effect. */
  static @Nullable Object writtenValue(Operation operation) {
    Object argument = operation.argument();
    return operation.f().equals("cas") && argument instanceof List<?> pair && pair.size() == 2
        ? pair.get(1)
        : argument;
  }

  /** Whether the operation is a read that certainly found a value. */
  boolean isPureRead(Operation operation) {
    return operation.isOk()
        && access(operation).filter(access -> access.finds() && !access.leaves()).isPresent();
  }

  /** The value that an operation read from a single-value object. */
  @Nullable Object readValue(Operation operation) {
    return access(operation).map(Access::found).orElse(null);
  }

  /** Whether the object contains a single value, so that each write replaces it. */
  boolean holdsSingleValue() {
    return model instanceof OneValue || model instanceof Mutex;
  }

  /** An element that a read found more often than it was added. */
  static Optional<Object> duplicateElement(Operation read, List<Operation> all) {
    List<?> elements = read.f().equals("read") ? resultList(read) : List.of();
    return elements.stream()
        .filter(Objects::nonNull)
        .filter(element -> Collections.frequency(elements, element) > 1)
        .filter(element -> Collections.frequency(elements, element) > timesAdded(element, all))
        .map(Object.class::cast)
        .findFirst();
  }

  private static long timesAdded(Object element, List<Operation> all) {
    return all.stream()
        .filter(add -> ADD_NAMES.contains(add.f()) && element.equals(writtenValue(add)))
        .count();
  }

  /** Whether two reads found the same elements in any order. */
  static boolean haveSameElements(Operation one, Operation other) {
    return hasAllElementsOf(one, other) && hasAllElementsOf(other, one);
  }

  static boolean hasAllElementsOf(Operation read, Operation otherRead) {
    return new HashSet<Object>(resultList(read)).containsAll(resultList(otherRead));
  }

  /** Whether the operation definitely saw the value, either as its result or as an element. */
  boolean observed(Operation operation, @Nullable Object value) {
    if (!operation.isOk()) {
      return false;
    }
    Optional<Access> access = access(operation);
    if (access.isPresent()) {
      return access.get().finds() && Objects.equals(access.get().found(), value);
    }
    Object result = operation.result();
    return switch (operation.f()) {
      case "read" -> result instanceof List<?> elements && elements.contains(value);
      case "add", "remove", "contains" ->
          targetsElement(operation, value) && wasPresent(operation).orElse(false);
      case "dequeue", "pop" -> value != null && value.equals(result);
      default -> false;
    };
  }

  /** Whether the operation certainly looked for the value and did not find it. */
  boolean observedAbsent(Operation operation, Object value) {
    if (!operation.isOk()) {
      return false;
    }
    return operation.f().equals("read")
        ? operation.result() instanceof List<?> elements && !elements.contains(value)
        : targetsElement(operation, value) && wasPresent(operation).equals(Optional.of(false));
  }

  private boolean targetsElement(Operation operation, @Nullable Object element) {
    return model instanceof Elements && Objects.equals(operation.argument(), element);
  }

  /** Whether the set contained the operation's element; empty if the result does not show that. */
  static Optional<Boolean> wasPresent(Operation operation) {
    Object element = operation.argument();
    if (element == null || !operation.isOk()) {
      return Optional.empty();
    }
    // An add returns true if the element was absent; remove and contains, if it was present.
    return Elements.truth(operation.f(), element, operation.result())
        .map(result -> operation.f().equals("add") ? !result : result);
  }

  /** Whether the operation removed or replaced the value. */
  boolean removes(Operation operation, @Nullable Object value) {
    return observed(operation, value)
        && access(operation)
            .map(access -> access.leaves() && !Objects.equals(access.left(), value))
            .orElse(!operation.f().equals("read"));
  }

  /** Whether the object certainly held another value just after the operation took effect. */
  boolean provesReplaced(Operation operation, @Nullable Object value) {
    return operation.isOk()
        && access(operation).map(access -> showsOtherValue(access, value)).orElse(false);
  }

  private static boolean showsOtherValue(Access access, @Nullable Object value) {
    return access.leaves()
        ? !Objects.equals(access.left(), value)
        : access.finds() && !Objects.equals(access.found(), value);
  }

  /** Whether the operation's result is legal in the initial state. */
  boolean fitsInitialState(Operation reader) {
    return isLegalInitially(model, reader);
  }

  private static <S> boolean isLegalInitially(Model<S> model, Operation reader) {
    return model.step(model.initial(), Call.forModel(model, reader)).isPresent();
  }

  private Optional<Access> access(Operation operation) {
    return model.access(Call.forModel(model, operation));
  }

  static List<?> resultList(Operation operation) {
    return operation.result() instanceof List<?> elements ? elements : List.of();
  }
}
