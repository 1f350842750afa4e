package minos.check.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.Operation;

/**
 * When values were certainly in a queue or stack, according to its whole history: from the return
 * of the operation that put the value in, until an operation began that took it or may have done
 * so.
 */
record CertainPresence(OperationEffects contents, List<Operation> history) {
  private static final Set<String> TAKES = Set.of("dequeue", "pop");

  /** All operations that took a value out, or may have done so. */
  Stream<Operation> takes() {
    return history.stream()
        .filter(operation -> TAKES.contains(operation.f()) && !operation.isFailed());
  }

  /** The operation that certainly took the value; if there are several, the first to return. */
  Optional<Operation> taker(Object value) {
    return takes()
        .filter(take -> contents.found(take, value))
        .min(Comparator.comparingLong(RealTimeOrder::ended));
  }

  /** Whether no other operation can have put in the same value. */
  boolean isOnlyPut(Operation put) {
    return history.stream().filter(operation -> contents.mayPut(operation, value(put))).count() == 1
        && contents.mayPut(put, value(put));
  }

  /** The first event at which the value may have left. */
  long end(Operation put) {
    return taker(value(put))
        .map(RealTimeOrder::began)
        .orElseGet(() ->
            takes()
                .filter(take -> !take.isOk())
                .mapToLong(RealTimeOrder::began)
                .min()
                .orElse(RealTimeOrder.NEVER));
  }

  /** Whether some of the values was certainly inside at every moment between two events. */
  boolean covers(List<Operation> puts, long from, long to) {
    List<long[]> spans = new ArrayList<>();
    for (Operation put : puts) {
      if (isOnlyPut(put)) {
        spans.add(new long[] {RealTimeOrder.ended(put), end(put)});
      }
    }
    spans.sort((one, other) -> Long.compare(one[0], other[0]));
    long covered = from;
    for (long[] span : spans) {
      covered = span[0] <= covered ? Math.max(covered, span[1]) : covered;
    }
    return covered >= to;
  }

  static Object value(Operation put) {
    return Objects.requireNonNull(put.invocation().value());
  }
}
