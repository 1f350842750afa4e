package minos.results.logs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.cluster.ClockSetting;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault.Family;
import minos.fault.NodeChange;
import minos.history.History;
import minos.history.Op;

/**
 * Corrects the timestamps in node logs by the nodes' clock offsets: those that faults have set, or
 * else those that were measured inside the nodes. At other times the clocks were accurate.
 */
public final class ClockOffsetCorrection {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NO_MATCH = Long.MAX_VALUE;

  /** The longest gap between clock measurements: nominally a second, but slow nodes answer late. */
  private static final long MEASUREMENT_GAP_MAX_NANOS = 2_000_000_000L;

  /** A busy node's reply delay can look like an offset of up to this size. */
  private static final long TOLERANCE_NANOS = 100 * NANOS_PER_MILLI;

  /**
   * A period in which a clock had an offset; all in nanoseconds.
   *
   * @param margin how long before and after it the clock may have been wrong, too
   */
  private record Skew(long from, long to, long offset, long margin) {
    boolean covers(long nanos) {
      return from <= nanos && nanos <= to;
    }

    boolean mayCover(long nanos) {
      return from <= nanos + margin && nanos - margin <= to;
    }
  }

  private final Map<String, List<Skew>> skews = new HashMap<>();

  ClockOffsetCorrection() {}

  public static ClockOffsetCorrection of(History history) {
    ClockOffsetCorrection correction = new ClockOffsetCorrection();
    correction.addFaults(history.ops().stream().filter(Op::isByNemesis).toList());
    ClockOffsets.of(history).forEach(correction::addMeasurements);
    return correction;
  }

  /** A short fault falls between two measurements, and so does a node that restarts during one. */
  private void addFaults(List<Op> ops) {
    long requested = 0;
    for (Op op : ops) {
      if (!op.f().equals(BuiltInFaultType.CLOCK_JUMP.operationName())) {
        continue;
      }
      if (!isProof(op)) {
        requested = op.time();
      } else if (op.value() instanceof Map<?, ?> settings) {
        long healed =
            ops.stream()
                .filter(it -> it.index() > op.index() && isProof(it))
                .filter(it -> it.f().equals(Family.CLOCK.healOperation()))
                .mapToLong(Op::time)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        // A node's timestamps are rounded down to milliseconds.
        long from = requested - NANOS_PER_MILLI;
        settings.forEach((node, setting) ->
            add(String.valueOf(node), new Skew(from, healed, offsetOf(setting), /* margin= */ 0)));
      }
    }
  }

  private static boolean isProof(Op op) {
    return op.extra().containsKey("evidence");
  }

  /** 0 for a clock that runs at another rate, whose offset only measurements tell. */
  private static long offsetOf(Object setting) {
    NodeChange change = NodeChange.parse(Family.CLOCK, String.valueOf(setting));
    if (change instanceof NodeChange.Clock(ClockSetting.Jump jump)) {
      return jump.millis() * NANOS_PER_MILLI;
    }
    return change instanceof NodeChange.Clock(ClockSetting.Strobe strobe)
        ? strobe.millis() * NANOS_PER_MILLI
        : 0;
  }

  private void addMeasurements(ClockOffsets measured) {
    List<Skew> ofFaults = List.copyOf(skewsOf(measured.node()));
    long reach = MEASUREMENT_GAP_MAX_NANOS / 2;
    for (ClockOffsets.Reading reading : measured.readings()) {
      long nanos = reading.timeNanos();
      if (ofFaults.stream().noneMatch(it -> it.covers(nanos))) {
        long offset = Math.round(reading.offsetMillis() * NANOS_PER_MILLI);
        add(measured.node(), new Skew(nanos - reach, nanos + reach, offset, /* margin= */ reach));
      }
    }
  }

  private void add(String node, Skew skew) {
    if (Math.abs(skew.offset()) > TOLERANCE_NANOS) {
      skews.computeIfAbsent(node, any -> new ArrayList<>()).add(skew);
    }
  }

  boolean wasAlwaysAccurate(String node) {
    return skewsOf(node).isEmpty();
  }

  /** Whether a node's clock was right at a time, given in nanoseconds since the run began. */
  boolean wasAccurate(String node, long nanos) {
    for (Skew skew : skewsOf(node)) {
      if (skew.mayCover(nanos)) {
        return false;
      }
    }
    return true;
  }

  private List<Skew> skewsOf(String node) {
    return skews.getOrDefault(node, List.of());
  }

  /**
   * Converts a node's clock reading to run time. After a backward jump, a reading can occur twice.
   * The result is the earliest matching time that is not before the previous log line.
   *
   * @param nodeNanos the clock's reading, in nanoseconds since the run began
   * @param previousNanos the time of the previous line
   */
  long toRunTime(String node, long nodeNanos, long previousNanos) {
    // No streams, since this runs for each line of a log.
    long lowerBound = previousNanos - TOLERANCE_NANOS;
    // The candidates: the reading itself, if the clock was right then, and the reading minus each
    // offset that the clock had at the resulting time.
    long earliestMatch =
        nodeNanos >= lowerBound && wasAccurate(node, nodeNanos) ? nodeNanos : NO_MATCH;
    for (Skew skew : skewsOf(node)) {
      long correctedNanos = nodeNanos - skew.offset();
      if (correctedNanos >= lowerBound && skew.covers(correctedNanos)) {
        earliestMatch = Math.min(earliestMatch, correctedNanos);
      }
    }
    return earliestMatch == NO_MATCH ? Math.max(nodeNanos, previousNanos) : earliestMatch;
  }
}
