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
 * The periods of a run whose messages a trace keeps. Each operation causes dozens of events, so
 * those of a long run fit neither in memory nor in the time that somebody waits for a page.
 *
 * @param periods end by begin, in nanoseconds since the run began; they do not overlap
 */
public record TraceWindow(NavigableMap<Long, Long> periods) {
  public static final TraceWindow WHOLE =
      new TraceWindow(new TreeMap<>(Map.of(0L, Long.MAX_VALUE)));

  /** The longest history, in lines, that is traced as a whole. */
  private static final int WHOLE_MAX = 40_000;

  /** The lines of the history on each side of a moment that matters. */
  private static final int AROUND = 2_000;

  /**
   * Chooses the window for a history.
   *
   * @param to the end that the user chose; empty for the surroundings of the moments
   * @param moments that matter, such as those of a contradiction; may be empty
   */
  public static TraceWindow of(List<Op> history, long from, OptionalLong to, List<Long> moments) {
    if (history.size() <= WHOLE_MAX) {
      return WHOLE;
    }
    NavigableMap<Long, Long> periods = new TreeMap<>();
    if (to.isPresent()) {
      return new TraceWindow(new TreeMap<>(Map.of(from, to.getAsLong())));
    }
    List<Long> later = moments.stream().filter(moment -> moment >= from).sorted().toList();
    for (long moment : later.isEmpty() ? List.of(from) : later) {
      int line = firstLineAt(history, moment);
      long begin = Math.max(from, line <= AROUND ? 0 : history.get(line - AROUND).time());
      long end =
          line + AROUND < history.size() ? history.get(line + AROUND).time() : Long.MAX_VALUE;
      boolean overlaps = !periods.isEmpty() && periods.lastEntry().getValue() >= begin;
      periods.put(overlaps ? periods.lastKey() : begin, end);
    }
    return new TraceWindow(periods);
  }

  private static int firstLineAt(List<Op> history, long nanos) {
    return IntStream.range(0, history.size())
        .filter(line -> history.get(line).time() >= nanos)
        .findFirst()
        .orElse(history.size());
  }

  public boolean isWhole() {
    return periods.firstKey() == 0 && periods.firstEntry().getValue() == Long.MAX_VALUE;
  }

  /** The last moment that it has. */
  long end() {
    return periods.lastEntry().getValue();
  }

  private boolean contains(long nanos) {
    Map.Entry<Long, Long> period = periods.floorEntry(nanos);
    return period != null && nanos <= period.getValue();
  }

  /**
   * Whether the trace keeps an event; changes of the leader decide who leads later, so it keeps
   * all.
   */
  public boolean keeps(Traced event) {
    return isWhole()
        || contains(event.nanos())
        || (event instanceof Traced.Noted noted && TracedNodeEvent.isAboutLeadership(noted.line()));
  }

  /**
   * The faults, and the operations that begin or end in the window, each with both of its lines.
   */
  public History cut(History whole) {
    if (isWhole()) {
      return whole;
    }
    List<Op> kept = new ArrayList<>();
    Map<Integer, Op> open = new HashMap<>();
    for (Op op : whole.ops()) {
      if (op.isByNemesis()) {
        kept.add(op);
      } else if (op.type() == Op.Type.INVOKE) {
        open.put(op.process(), op);
      } else {
        Op invocation = open.remove(op.process());
        if (invocation != null && (contains(invocation.time()) || contains(op.time()))) {
          kept.addAll(List.of(invocation, op));
        }
      }
    }
    open.values().stream().filter(op -> contains(op.time())).forEach(kept::add);
    kept.sort(Comparator.comparingLong(Op::index));
    return new History(kept);
  }
}
