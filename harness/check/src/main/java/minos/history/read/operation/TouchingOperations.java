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
import minos.history.read.operation.OperationHistoryBuilder.Recorded;

/**
 * Operations that begin at the very time at which the previous one of their client ends, as with
 * times in milliseconds.
 *
 * <p>Such a pair is in order, but concurrent with all else at that time. One sequence of events can
 * say that for one client only: the invocations of others, then its own events, then the
 * completions of others.
 *
 * @param ordered by time, the client whose events keep their order then
 * @param unordered the number of pairs of further clients
 */
record TouchingOperations(Map<Long, Integer> ordered, int unordered) {
  static final Comparator<Recorded> BY_TIME =
      Comparator.comparingLong(Recorded::call).thenComparingLong(Recorded::end);

  static TouchingOperations of(List<Recorded> operations) {
    Map<Integer, List<Recorded>> byClient =
        operations.stream()
            .filter(operation -> operation.said().type() != Op.Type.INFO)
            .sorted(BY_TIME)
            .collect(Collectors.groupingBy(Recorded::process, TreeMap::new, Collectors.toList()));
    Map<Long, Integer> ordered = new HashMap<>();
    int unordered = 0;
    for (List<Recorded> own : byClient.values()) {
      for (int at = isSequential(own) ? 1 : own.size(); at < own.size(); at++) {
        Recorded next = own.get(at);
        if (own.get(at - 1).end() == next.call()
            && ordered.computeIfAbsent(next.call(), time -> next.process()) != next.process()) {
          unordered++;
        }
      }
    }
    return new TouchingOperations(ordered, unordered);
  }

  /** Some recorders give all their clients the same number. */
  private static boolean isSequential(List<Recorded> own) {
    return IntStream.range(1, own.size())
        .allMatch(at -> own.get(at - 1).end() <= own.get(at).call());
  }

  boolean keepsOrder(Recorded operation, long time) {
    return operation.said().type() != Op.Type.INFO
        && Objects.equals(ordered.get(time), operation.process());
  }
}
