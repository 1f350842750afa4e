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
 * Breaks ties where an operation starts exactly when its client's previous operation ends. This
 * happens with millisecond timestamps.
 *
 * <p>The two operations should stay in order, yet overlap other clients' operations at that
 * timestamp. A history can express this for only one client per timestamp. At that timestamp, that
 * client's events go after all other invocations and before all other completions.
 *
 * @param orderedClientByTime for each time, the client whose events keep their order
 * @param unorderedPairs the number of tied pairs that become concurrent
 */
record TimestampTies(Map<Long, Integer> orderedClientByTime, int unorderedPairs) {
  static final Comparator<TimedOperation> BY_TIME =
      Comparator.comparingLong(TimedOperation::start).thenComparingLong(TimedOperation::end);

  static TimestampTies of(List<TimedOperation> operations) {
    Map<Integer, List<TimedOperation>> byClient =
        operations.stream()
            .filter(TimestampTies::hasKnownOutcome)
            .sorted(BY_TIME)
            .collect(
                Collectors.groupingBy(TimedOperation::process, TreeMap::new, Collectors.toList()));
    Map<Long, Integer> orderedClientByTime = new HashMap<>();
    int unorderedPairs = 0;
    for (List<TimedOperation> clientOperations : byClient.values()) {
      if (!isSequential(clientOperations)) {
        continue;
      }
      for (int at = 1; at < clientOperations.size(); at++) {
        TimedOperation next = clientOperations.get(at);
        boolean isTied = clientOperations.get(at - 1).end() == next.start();
        if (isTied) {
          int orderedClient =
              orderedClientByTime.computeIfAbsent(next.start(), time -> next.process());
          unorderedPairs += orderedClient == next.process() ? 0 : 1;
        }
      }
    }
    return new TimestampTies(orderedClientByTime, unorderedPairs);
  }

  /**
   * Whether a client's operations never overlap. Overlaps occur if a recorder gives all clients the
   * same id.
   */
  private static boolean isSequential(List<TimedOperation> clientOperations) {
    return IntStream.range(1, clientOperations.size())
        .allMatch(at -> clientOperations.get(at - 1).end() <= clientOperations.get(at).start());
  }

  private static boolean hasKnownOutcome(TimedOperation operation) {
    return operation.request().type() != Op.Type.INFO;
  }

  boolean keepsOrder(TimedOperation operation, long time) {
    return hasKnownOutcome(operation)
        && Objects.equals(orderedClientByTime.get(time), operation.process());
  }
}
