package minos.results.logs;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import minos.history.History;
import minos.history.Op;

/**
 * How far the nodes' clocks were ahead during a run, as measured inside the nodes while a fault
 * changed them. Outside these times the clocks were right.
 */
public final class ClockOffsetCorrection {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * The longest time between two measurements of a clock: one is made every second, but slow nodes
   * answer later.
   */
  private static final long MEASURED_EVERY_NANOS = 2_000_000_000L;

  /** Answers of a busy node may be this late, which looks like an offset. */
  private static final long TOLERANCE_NANOS = 100 * NANOS_PER_MILLI;

  /** Offsets in nanoseconds, by node and time of the run. */
  private final Map<String, NavigableMap<Long, Long>> offsets = new HashMap<>();

  private ClockOffsetCorrection() {}

  public static ClockOffsetCorrection of(History history) {
    ClockOffsetCorrection clocks = new ClockOffsetCorrection();
    for (Op op : history.ops()) {
      if (op.isByNemesis()
          && op.f().equals(Op.CLOCK_OFFSETS)
          && op.value() instanceof Map<?, ?> measured) {
        measured.forEach((node, offset) -> {
          if (offset instanceof Number millis) {
            clocks
                .offsets
                .computeIfAbsent(String.valueOf(node), name -> new TreeMap<>())
                .put(op.time(), Math.round(millis.doubleValue() * NANOS_PER_MILLI));
          }
        });
      }
    }
    return clocks;
  }

  /** Whether a node's clock was right at a time, given in nanoseconds since the run began. */
  boolean isRight(String node, long nanos) {
    return offsets
        .getOrDefault(node, new TreeMap<>())
        .subMap(nanos - MEASURED_EVERY_NANOS, true, nanos + MEASURED_EVERY_NANOS, true)
        .values()
        .stream()
        .allMatch(offset -> Math.abs(offset) <= TOLERANCE_NANOS);
  }

  /**
   * Converts a time that a node's clock showed to the time of the run. It may have shown that time
   * twice; the lines of a log are in order, which tells which time is meant.
   *
   * @param shown nanoseconds between the start of the run and what the clock showed
   * @param earliest time of the line before
   */
  long corrected(String node, long shown, long earliest) {
    LongStream whileChanged =
        offsets.getOrDefault(node, new TreeMap<>()).entrySet().stream()
            .filter(measured -> Math.abs(measured.getValue()) > TOLERANCE_NANOS)
            .filter(measured ->
                Math.abs(shown - measured.getValue() - measured.getKey())
                    <= MEASURED_EVERY_NANOS / 2)
            .mapToLong(measured -> shown - measured.getValue());
    return LongStream.concat(
            isRight(node, shown) ? LongStream.of(shown) : LongStream.empty(), whileChanged)
        .filter(nanos -> nanos >= earliest - TOLERANCE_NANOS)
        .min()
        .orElse(Math.max(shown, earliest));
  }
}
