package minos.history.read.operation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.history.Op;
import minos.history.read.operation.OperationHistoryBuilder.TimedOperation;

/**
 * Operations that start exactly when the same client's previous operation ends, as happens with
 * millisecond timestamps.
 *
 * <p>Such a pair is ordered, but concurrent with everything else at that time. A sequence of events
 * can express this for only one client: first the other clients' invocations, then this client's
 * events, then the other clients' completions.
 *
 * @param orderedClientByTime for each time, the client whose events keep their order
 * @param unorderedPairs the number of other clients' pairs that lose their order
 */
record TouchingOperations(Map<Long, Integer> orderedClientByTime, int unorderedPairs) {
  static final Comparator<TimedOperation> BY_TIME =
      Comparator.comparingLong(TimedOperation::start).thenComparingLong(TimedOperation::end);

  static TouchingOperations of(List<TimedOperation> operations) {
    Map<Integer, List<TimedOperation>> byClient =
        operations.stream()
            .filter(operation -> operation.exchange().type() != Op.Type.INFO)
            .sorted(BY_TIME)
            .collect(
                Collectors.groupingBy(TimedOperation::process, TreeMap::new, Collectors.toList()));
    Map<Long, Integer> orderedClientByTime = new HashMap<>();
    int unorderedPairs = 0;
    for (List<TimedOperation> clientOperations : byClient.values()) {
      for (int at = isSequential(clientOperations) ? 1 : clientOperations.size();
          at < clientOperations.size();
          at++) {
        TimedOperation next = clientOperations.get(at);
        if (clientOperations.get(at - 1).end() == next.start()
            && orderedClientByTime.computeIfAbsent(next.start(), time -> next.process())
                != next.process()) {
          unorderedPairs++;
        }
      }
    }
    return new TouchingOperations(orderedClientByTime, unorderedPairs);
  }

  /**
   * Whether a client's operations never overlap. They can overlap, because some recorders give all
   * clients the same number.
   */
  private static boolean isSequential(List<TimedOperation> clientOperations) {
    return IntStream.range(1, clientOperations.size())
        .allMatch(at -> clientOperations.get(at - 1).end() <= clientOperations.get(at).start());
  }

  boolean keepsOrder(TimedOperation operation, long time) {
    return operation.exchange().type() != Op.Type.INFO
        && Objects.equals(orderedClientByTime.get(time), operation.process());
  }
}
