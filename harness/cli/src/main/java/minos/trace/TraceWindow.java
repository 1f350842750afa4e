package minos.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;

/**
 * The periods of a run for which messages are traced. Each operation causes dozens of events, so a
 * full trace of a long run takes too much memory and time.
 *
 * @param periods maps the start of each period to its end, in nanoseconds since the run began;
 *     periods do not overlap
 */
public record TraceWindow(NavigableMap<Long, Long> periods) {
  public static final TraceWindow WHOLE =
      new TraceWindow(new TreeMap<>(Map.of(0L, Long.MAX_VALUE)));

  /** The longest history, in lines, that is traced as a whole. */
  private static final int WHOLE_HISTORY_LINES_MAX = 40_000;

  /** The number of history lines to keep on each side of a moment of interest. */
  private static final int CONTEXT_LINES = 2_000;

  /**
   * Chooses the window for a history.
   *
   * @param from the earliest time of interest, in nanoseconds since the run began
   * @param to the end that the user chose; if empty, the window surrounds the given moments
   * @param moments the moments of interest, such as the times of a contradiction; may be empty
   */
  public static TraceWindow of(List<Op> history, long from, OptionalLong to, List<Long> moments) {
    if (history.size() <= WHOLE_HISTORY_LINES_MAX) {
      return WHOLE;
    }
    if (to.isPresent()) {
      return new TraceWindow(new TreeMap<>(Map.of(from, to.getAsLong())));
    }
    NavigableMap<Long, Long> periods = new TreeMap<>();
    List<Long> anchors = moments.stream().filter(moment -> moment >= from).sorted().toList();
    for (long moment : anchors.isEmpty() ? List.of(from) : anchors) {
      int line = firstLineAtOrAfter(history, moment);
      long contextStart = line <= CONTEXT_LINES ? 0 : history.get(line - CONTEXT_LINES).time();
      long start = Math.max(from, contextStart);
      long end =
          line + CONTEXT_LINES < history.size()
              ? history.get(line + CONTEXT_LINES).time()
              : Long.MAX_VALUE;
      boolean extendsLastPeriod = !periods.isEmpty() && periods.lastEntry().getValue() >= start;
      periods.put(extendsLastPeriod ? periods.lastKey() : start, end);
    }
    return new TraceWindow(periods);
  }

  private static int firstLineAtOrAfter(List<Op> history, long timeNanos) {
    return IntStream.range(0, history.size())
        .filter(line -> history.get(line).time() >= timeNanos)
        .findFirst()
        .orElse(history.size());
  }

  public boolean isWhole() {
    return periods.firstKey() == 0 && periods.firstEntry().getValue() == Long.MAX_VALUE;
  }

  /** The end of the last period. */
  long endNanos() {
    return periods.lastEntry().getValue();
  }

  private boolean contains(long timeNanos) {
    Map.Entry<Long, Long> period = periods.floorEntry(timeNanos);
    return period != null && timeNanos <= period.getValue();
  }

  /**
   * Whether the trace keeps an event. All leadership changes are kept, since they determine who
   * leads later.
   */
  public boolean keeps(Traced event) {
    return isWhole()
        || contains(event.nanos())
        || (event instanceof Traced.Noted noted && TracedNodeEvent.isAboutLeadership(noted.line()));
  }

  /**
   * Keeps all faults, and only the client operations that begin or end in the window, each with its
   * invocation and its completion.
   */
  public History restrict(History history) {
    if (isWhole()) {
      return history;
    }
    List<Op> kept = new ArrayList<>();
    Map<Integer, Op> pendingInvocations = new HashMap<>();
    for (Op op : history.ops()) {
      if (op.isByNemesis()) {
        kept.add(op);
      } else if (op.type() == Op.Type.INVOKE) {
        pendingInvocations.put(op.process(), op);
      } else {
        Op invocation = pendingInvocations.remove(op.process());
        if (invocation != null && (contains(invocation.time()) || contains(op.time()))) {
          kept.addAll(List.of(invocation, op));
        }
      }
    }
    pendingInvocations.values().stream().filter(op -> contains(op.time())).forEach(kept::add);
    kept.sort(Comparator.comparingLong(Op::index));
    return new History(kept);
  }
}
