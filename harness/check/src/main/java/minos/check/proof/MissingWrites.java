package minos.check.proof;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.history.Mismatch;
import minos.history.Operation;

/**
 * Adds the writes that a counterexample needs to fail for the same reason on its own. For example,
 * without the write of 1, a stale read of 1 would be reported as a read of an unwritten value.
 */
public final class MissingWrites {
  private MissingWrites() {}

  /**
   * Returns {@code core} plus the writes that its operations read from, directly or through a chain
   * of compare-and-sets, in invocation order.
   *
   * @param core the operations that contradict each other
   * @param objectHistory all operations on the same object
   */
  public static List<Operation> addTo(List<Operation> core, List<Operation> objectHistory) {
    Set<Operation> all = new LinkedHashSet<>(core);
    List<Operation> newlyAdded = core;
    while (!newlyAdded.isEmpty()) {
      Set<Object> valuesWithoutWriter =
          newlyAdded.stream().flatMap(MissingWrites::mentionedValues).collect(Collectors.toSet());
      all.forEach(
          operation -> valuesWithoutWriter.remove(OperationEffects.writtenValue(operation)));
      newlyAdded =
          objectHistory.stream()
              .filter(operation -> !operation.isFailed() && !all.contains(operation))
              .filter(operation ->
                  valuesWithoutWriter.contains(OperationEffects.writtenValue(operation)))
              .toList();
      all.addAll(newlyAdded);
    }
    return all.stream()
        .sorted(Comparator.comparingLong(operation -> operation.invocation().index()))
        .toList();
  }

  /**
   * The values in the operation's result and argument; a compare-and-set has both its values in the
   * argument.
   */
  private static Stream<Object> mentionedValues(Operation operation) {
    if (operation.isFailed() && Mismatch.of(operation) == Mismatch.NO) {
      return Stream.empty();
    }
    return Stream.of(
            Optional.ofNullable(operation.argument()), Optional.ofNullable(operation.result()))
        .flatMap(Optional::stream)
        .flatMap(value -> value instanceof List<?> elements ? elements.stream() : Stream.of(value))
        .filter(Objects::nonNull)
        .map(Object.class::cast);
  }
}
