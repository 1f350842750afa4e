package minos.report.statistics;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.history.Op;
import minos.report.FaultPeriod;
import minos.report.picture.OperationSpan;

/** How available the system was to clients during a run. */
public final class Availability {
  private static final long SLICE_NANOS = 250_000_000L;
  private static final long SLICES_MAX = 1_000_000;

  /** Start times of successful operations, ascending. */
  private final long[] began;

  private final long[] ended;

  /** For each successful operation, the earliest completion among itself and all later ones. */
  private final long[] earliestEnd;

  private final long slice;
  private final boolean[] busy;
  private final boolean[] served;

  /** The faults, ordered by start time. */
  private final List<FaultPeriod> faults;

  /**
   * @param spans ordered by start time
   */
  public Availability(List<OperationSpan> spans, List<FaultPeriod> faults) {
    this.faults = faults.stream().sorted(Comparator.comparingLong(FaultPeriod::from)).toList();
    List<OperationSpan> ok = spans.stream().filter(span -> span.outcome() == Op.Type.OK).toList();
    began = ok.stream().mapToLong(OperationSpan::from).toArray();
    ended = ok.stream().mapToLong(OperationSpan::to).toArray();
    earliestEnd = Arrays.copyOf(ended, ended.length);
    for (int i = earliestEnd.length - 2; i >= 0; i--) {
      earliestEnd[i] = Math.min(earliestEnd[i], earliestEnd[i + 1]);
    }
    long end = spans.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(0);
    slice = Math.max(SLICE_NANOS, end / SLICES_MAX);
    int slices = (int) (end / slice) + 1;
    served = new boolean[slices];
    for (long each : ended) {
      served[(int) (each / slice)] = true;
    }
    busy = busy(spans, slices);
  }

  /** How a fault affected clients. */
  public FaultImpact impactOf(FaultPeriod fault) {
    long ok = 0;
    for (int i = firstBegunFrom(fault.from()); i < began.length && began[i] <= fault.to(); i++) {
      ok += ended[i] <= fault.to() ? 1 : 0;
    }
    int after = firstBegunFrom(fault.to());
    return new FaultImpact(
        ok,
        after < began.length
            ? OptionalLong.of(undisturbed(fault.to(), earliestEnd[after]))
            : OptionalLong.empty(),
        share(fault.from(), fault.to()));
  }

  /** The part of a period in which no fault was in force. */
  private long undisturbed(long from, long to) {
    long free = 0;
    long at = from;
    for (FaultPeriod fault : faults) {
      free += Math.clamp(fault.from() - at, 0, to - at);
      at = Math.clamp(fault.to(), at, to);
    }
    return free + to - at;
  }

  /**
   * The share of 250 ms intervals with pending operations in which at least one operation
   * succeeded.
   *
   * @return empty if no operation was pending
   */
  public OptionalDouble share(long from, long to) {
    int tried = 0;
    int good = 0;
    long last = Math.min(to / slice, busy.length - 1L);
    for (int i = (int) Math.max(0, from / slice); i <= last; i++) {
      tried += busy[i] ? 1 : 0;
      good += busy[i] && served[i] ? 1 : 0;
    }
    return tried == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) good / tried);
  }

  private boolean[] busy(List<OperationSpan> spans, int slices) {
    int[] change = new int[slices + 1];
    for (OperationSpan span : spans) {
      change[(int) (span.from() / slice)]++;
      change[(int) (span.lastKnownTime() / slice) + 1]--;
    }
    boolean[] any = new boolean[slices];
    int open = 0;
    for (int i = 0; i < slices; i++) {
      open += change[i];
      any[i] = open > 0;
    }
    return any;
  }

  private int firstBegunFrom(long nanos) {
    int low = 0;
    int high = began.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (began[middle] < nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
