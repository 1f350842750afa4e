package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Finds the reads that show each node's final state. A history of Minos has one {@code read-all}
 * for that, while one of Maelstrom has one read per client, after a pause.
 */
public final class FinalReads {
  /** The name of the operation that returns a map from nodes to values. */
  static final String READ_ALL = "read-all";

  /** The field with which Jepsen marks the operations at the end of a test. */
  public static final String FINAL_FIELD = "final?";

  /**
   * If no read has {@link #FINAL_FIELD}, the reads after a pause this long count as final.
   * Maelstrom pauses 10 s for the nodes to converge.
   */
  private static final long MIN_PAUSE_NANOS = 9_000_000_000L;

  private FinalReads() {}

  /**
   * The value that a final read found on one node.
   *
   * @param node the name or a description of the node
   */
  record FinalValue(int read, String node, @Nullable Object value) {}

  /** What the final reads found; empty if none of them completed. */
  static List<FinalValue> finalValues(ObjectHistory history) {
    List<FinalValue> finalValues = new ArrayList<>();
    if (history.hasOperation(READ_ALL)) {
      history
          .operationsNamed(READ_ALL)
          .filter(history::isOk)
          .max()
          .ifPresent(read -> addNodeValues(history, read, finalValues));
      return finalValues;
    }
    int[] marked =
        history
            .operationsNamed("read")
            .filter(read -> Boolean.TRUE.equals(history.extraField(read, FINAL_FIELD)))
            .toArray();
    Arrays.stream(marked.length > 0 ? marked : readsAfterPause(history))
        .filter(history::isOk)
        .forEach(read ->
            finalValues.add(
                new FinalValue(
                    read,
                    "The node of process " + history.columns().process(read),
                    history.result(read))));
    return finalValues;
  }

  private static void addNodeValues(ObjectHistory history, int read, List<FinalValue> finalValues) {
    if (!(history.result(read) instanceof Map<?, ?> byNode)) {
      throw history.badInput(
          read, READ_ALL + " returns a map of nodes, not " + history.result(read));
    }
    byNode.forEach(
        (node, value) -> finalValues.add(new FinalValue(read, String.valueOf(node), value)));
  }

  /** The operations after the last long pause, if all of them are reads. */
  private static int[] readsAfterPause(ObjectHistory history) {
    Columns columns = history.columns();
    for (int read = columns.size() - 1; read > 0 && history.f(read).equals("read"); read--) {
      int invocationEvent = history.invokedAt(read);
      long pauseNanos = columns.time(invocationEvent) - columns.time(invocationEvent - 1);
      if (pauseNanos >= MIN_PAUSE_NANOS) {
        return IntStream.range(read, columns.size()).toArray();
      }
    }
    return new int[0];
  }
}
