package minos.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.history.Op;
import minos.outcome.Finding;
import minos.report.picture.OperationSpan;
import minos.trace.TracedNodeEvent;

/**
 * The periods of a run in which one node was leader, down, paused or cut off.
 *
 * @param periods in no particular order; outside them the node was a follower
 */
public record NodeStates(String node, List<StatePeriod> periods) {
  private static final Set<Family> ENDING = Set.of(Family.KILL, Family.WIPE, Family.CRASH);

  /** The states that reports show; a node in none of them is a follower. */
  public enum State {
    LEADS,
    DOWN,
    PAUSED,
    /** It reaches no majority of the nodes. */
    CUT_OFF
  }

  /**
   * @param from nanoseconds since the run began, as is {@code to}
   * @param words a description such as {@code n1 leads term 3}
   */
  public record StatePeriod(State state, long from, long to, String words) {}

  /**
   * @param notes leadership events, ordered by time
   * @param spans the operations of clients
   * @param end of the run, in nanoseconds
   */
  public static List<NodeStates> of(
      List<String> nodes,
      List<FaultRecord> faults,
      List<TracedNodeEvent> notes,
      List<OperationSpan> spans,
      long end) {
    List<NodeStates> lines = new ArrayList<>();
    for (String node : nodes) {
      List<StatePeriod> broken = new ArrayList<>();
      faults.forEach(fault -> broken(node, nodes, fault, end).ifPresent(broken::add));
      broken.replaceAll(period -> untilServing(node, period, spans));
      List<StatePeriod> periods = new ArrayList<>();
      leading(node, notes, end).forEach(leads -> periods.add(untilDown(leads, broken)));
      periods.addAll(broken);
      lines.add(new NodeStates(node, List.copyOf(periods)));
    }
    return lines;
  }

  /** A copy in which it is down from each of its crashes until it answers a client again. */
  NodeStates withCrashes(List<Finding> crashes, List<OperationSpan> spans, long end) {
    List<StatePeriod> down =
        crashes.stream()
            .map(Finding::evidence)
            .filter(crash -> crash.node().equals(Optional.of(node)))
            .flatMapToLong(crash -> crash.nanos().stream())
            .mapToObj(nanos ->
                untilServing(
                    node,
                    new StatePeriod(
                        State.DOWN, nanos, Math.max(nanos, end) + 1, node + " has exited"),
                    spans))
            .toList();
    Stream<StatePeriod> others =
        periods.stream()
            .map(period -> period.state() == State.LEADS ? untilDown(period, down) : period);
    return new NodeStates(node, Stream.concat(others, down.stream()).toList());
  }

  /** Its states at a moment, in a few words. */
  String at(long nanos) {
    Set<State> states =
        periods.stream()
            .filter(period -> period.from() <= nanos && nanos < period.to())
            .map(StatePeriod::state)
            .collect(Collectors.toSet());
    if (states.contains(State.DOWN)) {
      return "down";
    }
    return (states.contains(State.LEADS) ? "leads" : "up")
        + (states.contains(State.PAUSED) ? ", paused" : "")
        + (states.contains(State.CUT_OFF) ? ", cut off" : "");
  }

  /**
   * A kill or a pause counts as healed when its last node is ready; one that has answered a client
   * is up already.
   */
  private static StatePeriod untilServing(
      String node, StatePeriod period, List<OperationSpan> spans) {
    long to =
        period.state() == State.CUT_OFF
            ? period.to()
            : spans.stream()
                .filter(span ->
                    span.from() > period.from()
                        && span.from() < period.to()
                        && span.outcome() == Op.Type.OK
                        && span.node().equals(node))
                // A request waits at a paused node, but is refused by one that is down.
                .mapToLong(span ->
                    period.state() == State.DOWN ? span.from() : Math.min(span.to(), period.to()))
                .min()
                .orElse(period.to());
    return new StatePeriod(period.state(), period.from(), to, period.words());
  }

  /** The period in which a fault kept a node away; empty if it did not. */
  private static Optional<StatePeriod> broken(
      String node, List<String> nodes, FaultRecord fault, long end) {
    Long from = fault.appliedNanos();
    if (from == null) {
      return Optional.empty();
    }
    long to = Objects.requireNonNullElse(fault.healedNanos(), end);
    String label = fault.fault().label();
    if (fault.value() instanceof FaultValue.CutLinks(Grudge grudge)) {
      long reached =
          nodes.stream().filter(it -> !grudge.cuts(node, it) && !grudge.cuts(it, node)).count();
      return Optional.of(
              new StatePeriod(State.CUT_OFF, from, to, node + " reaches no majority: " + label))
          .filter(any -> 2 * reached <= nodes.size());
    }
    boolean pauses = fault.fault().family() == Family.PAUSE;
    String words = node + (pauses ? " is paused: " : " is down: ") + label;
    return Optional.of(
            new StatePeriod(pauses ? State.PAUSED : State.DOWN, from, Math.max(to, from), words))
        .filter(any -> pauses || ENDING.contains(fault.fault().family()))
        .filter(any -> fault.nodes().contains(node));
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
    TracedNodeEvent won = null;
    for (TracedNodeEvent note : notes) {
      if (note.node().equals(node) && (note.beginsLeadership() || note.endsLeadership())) {
        if (won != null) {
          periods.add(leads(won, note.nanos()));
        }
        won = note.beginsLeadership() ? note : null;
      }
    }
    if (won != null) {
      periods.add(leads(won, Math.max(end, won.nanos())));
    }
    return periods;
  }

  private static StatePeriod leads(TracedNodeEvent begun, long to) {
    String words = begun.node() + " leads" + (begun.term() == 0 ? "" : " term " + begun.term());
    return new StatePeriod(State.LEADS, begun.nanos(), to, words);
  }
}
