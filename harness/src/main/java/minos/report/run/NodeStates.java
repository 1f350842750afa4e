package minos.report.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.trace.TracedNodeEvent;

/**
 * The periods of a run in which one node was leader, down or paused.
 *
 * @param periods in no particular order; outside them the node was a follower
 */
public record NodeStates(String node, List<StatePeriod> periods) {
  private static final Set<Family> ENDING = Set.of(Family.KILL, Family.WIPE, Family.CRASH);

  /** The states that reports show; a node in none of them is a follower. */
  public enum State {
    LEADS,
    DOWN,
    PAUSED
  }

  /**
   * @param from nanoseconds since the run began, as is {@code to}
   * @param words a description such as {@code n1 leads term 3}
   */
  public record StatePeriod(State state, long from, long to, String words) {}

  /**
   * @param notes leadership events, ordered by time
   * @param end of the run, in nanoseconds
   */
  public static List<NodeStates> of(
      List<String> nodes, List<FaultRecord> faults, List<TracedNodeEvent> notes, long end) {
    List<NodeStates> lines = new ArrayList<>();
    for (String node : nodes) {
      List<StatePeriod> broken = new ArrayList<>();
      for (FaultRecord fault : faults) {
        broken(node, fault, end, broken);
      }
      List<StatePeriod> periods = new ArrayList<>();
      leading(node, notes, end).forEach(leads -> periods.add(untilDown(leads, broken)));
      periods.addAll(broken);
      lines.add(new NodeStates(node, List.copyOf(periods)));
    }
    return lines;
  }

  /**
   * Ends the leadership of a node when the node goes down, since a killed node does not report that
   * it no longer leads.
   */
  private static StatePeriod untilDown(StatePeriod leads, List<StatePeriod> broken) {
    long to =
        broken.stream()
            .filter(period -> period.state() == State.DOWN && period.from() >= leads.from())
            .mapToLong(StatePeriod::from)
            .min()
            .orElse(leads.to());
    return new StatePeriod(leads.state(), leads.from(), Math.min(to, leads.to()), leads.words());
  }

  private static List<StatePeriod> leading(String node, List<TracedNodeEvent> notes, long end) {
    List<StatePeriod> periods = new ArrayList<>();
    Map<String, TracedNodeEvent> won = new HashMap<>();
    for (TracedNodeEvent note : notes) {
      if (!note.node().equals(node)) {
        continue;
      }
      TracedNodeEvent begun =
          note.endsLeadership() || note.beginsLeadership() ? won.remove(node) : null;
      if (begun != null) {
        periods.add(leads(begun, note.nanos()));
      }
      if (note.beginsLeadership()) {
        won.put(node, note);
      }
    }
    won.values().forEach(begun -> periods.add(leads(begun, Math.max(end, begun.nanos()))));
    return periods;
  }

  private static StatePeriod leads(TracedNodeEvent begun, long to) {
    String words = begun.node() + " leads" + (begun.term() == 0 ? "" : " term " + begun.term());
    return new StatePeriod(State.LEADS, begun.nanos(), to, words);
  }

  private static void broken(String node, FaultRecord fault, long end, List<StatePeriod> periods) {
    Family family = fault.fault().family();
    boolean pauses = family == Family.PAUSE;
    if ((pauses || ENDING.contains(family))
        && fault.appliedNanos() != null
        && fault.nodes().contains(node)) {
      long to = fault.healedNanos() == null ? end : fault.healedNanos();
      periods.add(
          new StatePeriod(
              pauses ? State.PAUSED : State.DOWN,
              fault.appliedNanos(),
              Math.max(to, fault.appliedNanos()),
              node + (pauses ? " is paused: " : " is down: ") + fault.fault().label()));
    }
  }
}
