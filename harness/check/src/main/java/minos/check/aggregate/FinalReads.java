package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Finds the reads that show what the nodes hold at the end of a test. Minos has one operation for
 * them, {@code read-all}. Maelstrom lets each client read once more, after a pause.
 */
public final class FinalReads {
  /** The name of the operation that returns a map from nodes to values. */
  static final String READ_ALL = "read-all";

  /** The field with which Jepsen marks the operations at the end of a test. */
  public static final String MARK = "final?";

  /**
   * Maelstrom waits 10 s for the nodes to converge; it does not mark the reads of every workload.
   */
  private static final long PAUSE_NANOS = 9_000_000_000L;

  private FinalReads() {}

  /**
   * The value that a final read found on one node.
   *
   * @param node its name, or words for it
   */
  record Held(int read, String node, @Nullable Object value) {}

  /** What the final reads found; empty if none of them completed. */
  static List<Held> of(ObjectHistory part) {
    List<Held> held = new ArrayList<>();
    if (part.has(READ_ALL)) {
      part.named(READ_ALL).filter(part::isOk).max().ifPresent(read -> addNodes(part, read, held));
      return held;
    }
    int[] marked =
        part.named("read").filter(read -> Boolean.TRUE.equals(part.field(read, MARK))).toArray();
    Arrays.stream(marked.length > 0 ? marked : afterPause(part))
        .filter(part::isOk)
        .forEach(read ->
            held.add(
                new Held(
                    read,
                    "The node of process " + part.columns().process(read),
                    part.result(read))));
    return held;
  }

  private static void addNodes(ObjectHistory part, int read, List<Held> held) {
    if (!(part.result(read) instanceof Map<?, ?> byNode)) {
      throw part.wrong(read, READ_ALL + " returns a map of nodes, not " + part.result(read));
    }
    byNode.forEach((node, value) -> held.add(new Held(read, String.valueOf(node), value)));
  }

  /** The operations after the last long pause, if all of them are reads. */
  private static int[] afterPause(ObjectHistory part) {
    Columns columns = part.columns();
    for (int read = columns.size() - 1; read > 0 && part.f(read).equals("read"); read--) {
      int begin = part.invoked(read);
      if (columns.time(begin) - columns.time(begin - 1) >= PAUSE_NANOS) {
        return IntStream.range(read, columns.size()).toArray();
      }
    }
    return new int[0];
  }
}
