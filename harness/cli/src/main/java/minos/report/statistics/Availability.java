package minos.report.statistics;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.history.Op;
import minos.report.FaultPeriod;
import minos.report.picture.OperationSpan;

/** How available the system was to clients during a run. Times are in nanoseconds. */
public final class Availability {
  private static final long SLICE_MIN_NANOS = 250_000_000L;
  private static final long SLICES_MAX = 1_000_000;

  /** Start times of successful operations, ascending. */
  private final long[] okStarts;

  /** End times of the same operations, in the order of {@link #okStarts}. */
  private final long[] okEnds;

  /** {@code earliestEndFrom[i] = min(okEnds[i..])}. */
  private final long[] earliestEndFrom;

  private final long sliceNanos;

  /** For each slice of time, whether an operation was pending. */
  private final boolean[] busySlices;

  /** For each slice of time, whether an operation succeeded. */
  private final boolean[] servedSlices;

  /** The faults, ordered by start time. */
  private final List<FaultPeriod> faults;

  /**
   * Indexes the operations by time.
   *
   * @param spans the operations, ordered by start time
   */
  public Availability(List<OperationSpan> spans, List<FaultPeriod> faults) {
    this.faults = faults.stream().sorted(Comparator.comparingLong(FaultPeriod::from)).toList();
    List<OperationSpan> ok = spans.stream().filter(span -> span.outcome() == Op.Type.OK).toList();
    okStarts = ok.stream().mapToLong(OperationSpan::startTime).toArray();
    okEnds = ok.stream().mapToLong(OperationSpan::latestEffectNanos).toArray();
    earliestEndFrom = Arrays.copyOf(okEnds, okEnds.length);
    for (int i = earliestEndFrom.length - 2; i >= 0; i--) {
      earliestEndFrom[i] = Math.min(earliestEndFrom[i], earliestEndFrom[i + 1]);
    }
    long end = spans.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(0);
    sliceNanos = Math.max(SLICE_MIN_NANOS, end / SLICES_MAX);
    int slices = (int) (end / sliceNanos) + 1;
    servedSlices = new boolean[slices];
    for (long okEnd : okEnds) {
      servedSlices[(int) (okEnd / sliceNanos)] = true;
    }
    busySlices = busySlices(spans, slices);
  }

  /** How a fault affected clients. */
  public FaultImpact impactOf(FaultPeriod fault) {
    long okCountDuringFault = 0;
    for (int i = firstStartAtOrAfter(fault.from());
        i < okStarts.length && okStarts[i] <= fault.to();
        i++) {
      okCountDuringFault += okEnds[i] <= fault.to() ? 1 : 0;
    }
    int firstAfterHeal = firstStartAtOrAfter(fault.to());
    OptionalLong nanosToFirstOk =
        firstAfterHeal < okStarts.length
            ? OptionalLong.of(faultFreeNanos(fault.to(), earliestEndFrom[firstAfterHeal]))
            : OptionalLong.empty();
    return new FaultImpact(
        okCountDuringFault, nanosToFirstOk, servedFraction(fault.from(), fault.to()));
  }

  /** The time within a period during which no fault was active. */
  private long faultFreeNanos(long from, long to) {
    long total = 0;
    long cursor = from;
    for (FaultPeriod fault : faults) {
      long gapBeforeFault = Math.clamp(fault.from() - cursor, 0, to - cursor);
      total += gapBeforeFault;
      cursor = Math.clamp(fault.to(), cursor, to);
    }
    return total + to - cursor;
  }

  /**
   * Splits the period into slices (250 ms; longer in very long runs), and returns (slices with a
   * success) / (slices with a pending operation).
   *
   * @return empty if no operation was pending
   */
  public OptionalDouble servedFraction(long from, long to) {
    int busyCount = 0;
    int servedCount = 0;
    long lastSlice = Math.min(to / sliceNanos, busySlices.length - 1L);
    for (int i = (int) Math.max(0, from / sliceNanos); i <= lastSlice; i++) {
      busyCount += busySlices[i] ? 1 : 0;
      servedCount += busySlices[i] && servedSlices[i] ? 1 : 0;
    }
    return busyCount == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) servedCount / busyCount);
  }

  private boolean[] busySlices(List<OperationSpan> spans, int slices) {
    int[] pendingCountDeltas = new int[slices + 1];
    for (OperationSpan span : spans) {
      pendingCountDeltas[(int) (span.startTime() / sliceNanos)]++;
      pendingCountDeltas[(int) (span.lastKnownTime() / sliceNanos) + 1]--;
    }
    boolean[] isBusy = new boolean[slices];
    int pending = 0;
    for (int i = 0; i < slices; i++) {
      pending += pendingCountDeltas[i];
      isBusy[i] = pending > 0;
    }
    return isBusy;
  }

  private int firstStartAtOrAfter(long nanos) {
    int low = 0;
    int high = okStarts.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (okStarts[middle] < nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
