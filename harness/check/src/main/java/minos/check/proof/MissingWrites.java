package minos.check.proof;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.history.Operation;

/**
 * Completes the operations of a contradiction to a history of its own: one that is found invalid
 * for the same reason. Without the write of a value that they only read, the reason would be that
 * nobody wrote it.
 */
public final class MissingWrites {
  private MissingWrites() {}

  /**
   * Returns the operations of the contradiction with those that wrote what they found, ordered by
   * start time.
   *
   * @param core the operations that contradict each other
   * @param object all operations on the same object
   */
  public static List<Operation> added(List<Operation> core, List<Operation> object) {
    Set<Operation> all = new LinkedHashSet<>(core);
    List<Operation> unexplained = core;
    while (!unexplained.isEmpty()) {
      Set<Object> found =
          unexplained.stream().flatMap(MissingWrites::values).collect(Collectors.toSet());
      all.forEach(operation -> found.remove(OperationEffects.put(operation)));
      unexplained =
          object.stream()
              .filter(operation -> !operation.isFailed() && !all.contains(operation))
              .filter(operation -> found.contains(OperationEffects.put(operation)))
              .toList();
      all.addAll(unexplained);
    }
    return all.stream()
        .sorted(Comparator.comparingLong(operation -> operation.invocation().index()))
        .toList();
  }

  /** What the operation found, and what it was called with: a compare-and-set names both there. */
  private static Stream<Object> values(Operation operation) {
    return !operation.isFailed()
        ? Stream.of(
                Optional.ofNullable(operation.invocation().value()),
                Optional.ofNullable(operation.result()))
            .flatMap(Optional::stream)
            .flatMap(value -> value instanceof List<?> many ? many.stream() : Stream.of(value))
            .filter(Objects::nonNull)
            .map(Object.class::cast)
        : Stream.empty();
  }
}
