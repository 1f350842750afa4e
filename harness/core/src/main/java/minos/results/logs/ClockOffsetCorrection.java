package minos.results.logs;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.history.History;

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

  /** Offsets beyond the tolerance in nanoseconds, by node and time of the run. */
  private final Map<String, NavigableMap<Long, Long>> offsets = new HashMap<>();

  private ClockOffsetCorrection() {}

  public static ClockOffsetCorrection of(History history) {
    ClockOffsetCorrection clocks = new ClockOffsetCorrection();
    for (ClockOffsets measured : ClockOffsets.of(history)) {
      NavigableMap<Long, Long> wrong = new TreeMap<>();
      measured.readings().stream()
          .filter(reading -> Math.abs(reading.millis() * NANOS_PER_MILLI) > TOLERANCE_NANOS)
          .forEach(it -> wrong.put(it.nanos(), Math.round(it.millis() * NANOS_PER_MILLI)));
      clocks.offsets.put(measured.node(), wrong);
    }
    return clocks;
  }

  /** Whether a node's clock was right at a time, given in nanoseconds since the run began. */
  boolean isRight(String node, long nanos) {
    Long measured = offsetsOf(node).ceilingKey(nanos - MEASURED_EVERY_NANOS);
    return measured == null || measured > nanos + MEASURED_EVERY_NANOS;
  }

  private NavigableMap<Long, Long> offsetsOf(String node) {
    return offsets.getOrDefault(node, Collections.emptyNavigableMap());
  }

  /**
   * Converts a time that a node's clock showed to the time of the run. It may have shown that time
   * twice; the lines of a log are in order, which tells which time is meant.
   *
   * @param shown nanoseconds between the start of the run and what the clock showed
   * @param earliest time of the line before
   */
  long corrected(String node, long shown, long earliest) {
    // No streams, since this runs for each line of a log.
    long least = earliest - TOLERANCE_NANOS;
    long best = shown >= least && isRight(node, shown) ? shown : Long.MAX_VALUE;
    for (Map.Entry<Long, Long> measured : offsetsOf(node).entrySet()) {
      long nanos = shown - measured.getValue();
      if (nanos >= least && Math.abs(nanos - measured.getKey()) <= MEASURED_EVERY_NANOS / 2) {
        best = Math.min(best, nanos);
      }
    }
    return best == Long.MAX_VALUE ? Math.max(shown, earliest) : best;
  }
}
