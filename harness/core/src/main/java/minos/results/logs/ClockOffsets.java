package minos.results.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.history.History;
import minos.history.Op;

/**
 * Offsets of a node's wall clock during a run, measured inside the node.
 *
 * @param readings ordered by time; taken only during clock faults and shortly after
 */
public record ClockOffsets(String node, List<Reading> readings) {
  /**
   * One measurement of a clock.
   *
   * @param timeNanos time since the run began
   * @param offsetMillis how far the clock was ahead of the correct time
   */
  public record Reading(long timeNanos, double offsetMillis) {}

  /** The offsets of every node that was measured, sorted by name. */
  public static List<ClockOffsets> of(History history) {
    Map<String, List<Reading>> byNode = new TreeMap<>();
    for (Op op : history.ops()) {
      if (op.process() == Op.NEMESIS
          && op.f().equals(Op.CLOCK_OFFSETS)
          && op.value() instanceof Map<?, ?> offsets) {
        offsets.forEach((node, offset) -> {
          if (offset instanceof Number millis) {
            byNode
                .computeIfAbsent(String.valueOf(node), name -> new ArrayList<>())
                .add(new Reading(op.time(), millis.doubleValue()));
          }
        });
      }
    }
    return byNode.entrySet().stream()
        .map(entry -> new ClockOffsets(entry.getKey(), List.copyOf(entry.getValue())))
        .toList();
  }
}
