package minos.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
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
  private static final Set<Family> KILLING_FAMILIES =
      Set.of(Family.KILL, Family.WIPE, Family.CRASH);

  /** Exceptions to {@link #KILLING_FAMILIES}: the server may keep running. */
  private static final Set<FaultType> NON_KILLING_TYPES =
      Set.of(BuiltInFaultType.STALL_AT_CALL, BuiltInFaultType.ERROR_AT_CALL);

  /** The states that reports show; a node in none of them is a follower. */
  public enum State {
    LEADS,
    DOWN,
    PAUSED,
    /** The node cannot reach a majority. */
    CUT_OFF
  }

  /**
   * A period in which a node was in one state.
   *
   * @param fromNanos the start; like {@code toNanos}, in nanoseconds since the run began
   * @param description a description such as {@code n1 leads term 3}
   */
  public record StatePeriod(State state, long fromNanos, long toNanos, String description) {}

  /**
   * Derives the states of each node.
   *
   * @param events leadership events, ordered by time
   * @param spans the operations of clients
   * @param end the end of the run, in nanoseconds
   */
  public static List<NodeStates> of(
      List<String> nodes,
      List<FaultRecord> faults,
      List<TracedNodeEvent> events,
      List<OperationSpan> spans,
      long end) {
    List<NodeStates> allStates = new ArrayList<>();
    for (String node : nodes) {
      List<StatePeriod> outages = new ArrayList<>();
      faults.forEach(fault -> outageCausedBy(node, nodes, fault, end).ifPresent(outages::add));
      outages.replaceAll(period -> endAtFirstSuccess(node, period, spans));
      List<StatePeriod> periods = new ArrayList<>();
      leadershipPeriods(node, events, end)
          .forEach(leadership -> periods.add(endWhenDown(leadership, outages)));
      periods.addAll(outages);
      allStates.add(new NodeStates(node, List.copyOf(periods)));
    }
    return allStates;
  }

  /** Returns a copy in which the node is down from each crash until it answers a client again. */
  NodeStates withCrashes(List<Finding> crashes, List<OperationSpan> spans, long end) {
    List<StatePeriod> crashPeriods =
        crashes.stream()
            .map(Finding::evidence)
            .filter(crash -> crash.node().equals(Optional.of(node)))
            .flatMapToLong(crash -> crash.nanos().stream())
            // The end of a period is exclusive; + 1 keeps the node down at the end of the run.
            .mapToObj(nanos ->
                new StatePeriod(State.DOWN, nanos, Math.max(nanos, end) + 1, node + " has exited"))
            .map(period -> endAtFirstSuccess(node, period, spans))
            .toList();
    Stream<StatePeriod> existingPeriods =
        periods.stream()
            .map(period ->
                period.state() == State.LEADS ? endWhenDown(period, crashPeriods) : period);
    return new NodeStates(node, Stream.concat(existingPeriods, crashPeriods.stream()).toList());
  }

  /** Describes the node's state at the given time, such as {@code leads, cut off}. */
  String describeAt(long nanos) {
    Set<State> states =
        periods.stream()
            .filter(period -> period.fromNanos() <= nanos && nanos < period.toNanos())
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
   * Ends an outage when the node first serves a client. The fault's own end may be later, since
   * healing waits for all nodes.
   */
  private static StatePeriod endAtFirstSuccess(
      String node, StatePeriod period, List<OperationSpan> spans) {
    if (period.state() == State.CUT_OFF) {
      return period;
    }
    boolean isDown = period.state() == State.DOWN;
    long to =
        spans.stream()
            .filter(span ->
                span.startTime() > period.fromNanos() && span.startTime() < period.toNanos())
            .filter(span -> span.outcome() == Op.Type.OK && span.node().equals(node))
            // A node that is down refuses requests, so it was up when this one was sent. A paused
            // node only delays them, so only the response proves that it resumed.
            .mapToLong(span ->
                isDown ? span.startTime() : Math.min(span.latestEffectNanos(), period.toNanos()))
            .min()
            .orElse(period.toNanos());
    return new StatePeriod(period.state(), period.fromNanos(), to, period.description());
  }

  /** The period in which a fault made a node unavailable; empty if it did not. */
  private static Optional<StatePeriod> outageCausedBy(
      String node, List<String> nodes, FaultRecord fault, long end) {
    Long from = fault.injectedNanos();
    if (from == null) {
      return Optional.empty();
    }
    long to = Objects.requireNonNullElse(fault.healedNanos(), end);
    String label = fault.fault().label();
    if (fault.value() instanceof FaultValue.CutLinks(Grudge grudge)) {
      long reachableCount =
          nodes.stream()
              .filter(peer -> !grudge.cuts(node, peer) && !grudge.cuts(peer, node))
              .count();
      boolean reachesMajority = 2 * reachableCount > nodes.size();
      if (reachesMajority) {
        return Optional.empty();
      }
      return Optional.of(
          new StatePeriod(State.CUT_OFF, from, to, node + " reaches no majority: " + label));
    }
    boolean isPause = fault.fault().family() == Family.PAUSE;
    boolean stopsServer =
        (isPause || KILLING_FAMILIES.contains(fault.fault().family()))
            && !NON_KILLING_TYPES.contains(fault.fault().type());
    if (!stopsServer || !fault.nodes().contains(node)) {
      return Optional.empty();
    }
    State state = isPause ? State.PAUSED : State.DOWN;
    String description = node + (isPause ? " is paused: " : " is down: ") + label;
    return Optional.of(new StatePeriod(state, from, Math.max(to, from), description));
  }

  /** Ends a leadership when the node goes down, since a killed leader logs no step-down. */
  private static StatePeriod endWhenDown(StatePeriod leadership, List<StatePeriod> outages) {
    long to =
        outages.stream()
            .filter(period ->
                period.state() == State.DOWN && period.fromNanos() >= leadership.fromNanos())
            .mapToLong(StatePeriod::fromNanos)
            .min()
            .orElse(leadership.toNanos());
    return new StatePeriod(
        leadership.state(),
        leadership.fromNanos(),
        Math.min(to, leadership.toNanos()),
        leadership.description());
  }

  private static List<StatePeriod> leadershipPeriods(
      String node, List<TracedNodeEvent> events, long end) {
    List<StatePeriod> periods = new ArrayList<>();
    TracedNodeEvent election = null;
    for (TracedNodeEvent event : events) {
      if (event.node().equals(node) && (event.beginsLeadership() || event.endsLeadership())) {
        if (election != null) {
          periods.add(leadership(election, event.nanos()));
        }
        election = event.beginsLeadership() ? event : null;
      }
    }
    if (election != null) {
      periods.add(leadership(election, Math.max(end, election.nanos())));
    }
    return periods;
  }

  private static StatePeriod leadership(TracedNodeEvent election, long to) {
    String description =
        election.node() + " leads" + (election.term() == 0 ? "" : " term " + election.term());
    return new StatePeriod(State.LEADS, election.nanos(), to, description);
  }
}
