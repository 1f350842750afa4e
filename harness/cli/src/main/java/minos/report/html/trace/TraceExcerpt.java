package minos.report.html.trace;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Traced;
import minos.report.picture.OperationSpan;
import minos.trace.RunTrace;
import minos.trace.TracedNodeEvent;

/**
 * The part of a trace that is drawn, limited to a few screens. It has the contradiction's clients,
 * and the messages closest in time to the contradiction's operations.
 *
 * @param clients the processes that have a lane (their own line in the diagram), sorted
 * @param nodes the nodes that have a lane
 * @param messages ordered by send time
 * @param operations the operations of these clients
 * @param nodeEvents the events of these nodes
 */
record TraceExcerpt(
    List<Integer> clients,
    List<String> nodes,
    List<Message> messages,
    List<OperationSpan> operations,
    List<TracedNodeEvent> nodeEvents,
    Period period) {

  /**
   * The drawn time range.
   *
   * @param cuts periods that were left out
   * @param fromNanos the start, in nanoseconds since the run began
   * @param toNanos the end
   */
  record Period(List<Cut> cuts, long fromNanos, long toNanos) {
    boolean shows(long nanos) {
      return nanos >= fromNanos
          && nanos <= toNanos
          && cuts.stream().noneMatch(cut -> nanos > cut.fromNanos() && nanos < cut.toNanos());
    }
  }

  static final String CLIENT_PREFIX = "client-";

  private static final int MESSAGES_MAX = 120;
  private static final int NODE_EVENTS_MAX = 60;
  private static final int CLIENTS_MAX = 4;
  private static final int NODES_MAX = 7;
  private static final int OPS_WITHOUT_CONTRADICTION_MAX = 3;

  /** A message with its deliveries or its loss. */
  record Message(
      Traced.Sent sent, String type, List<Long> receiveTimes, Optional<Traced.Dropped> lost) {
    String describe() {
      String receipt =
          receiveTimes.isEmpty()
              ? "never received"
              : "received at " + formatSeconds(receiveTimes.getFirst());
      String fate = lost.map(drop -> "lost: " + drop.why()).orElse(receipt);
      return "%s from %s to %s, sent at %s, %s%n%s"
          .formatted(type, sent.from(), sent.to(), formatSeconds(sent.nanos()), fate, sent.body());
    }

    Stream<Long> eventTimes() {
      return Stream.concat(
          Stream.of(sent.nanos()),
          Stream.concat(receiveTimes.stream(), lost.stream().map(Traced::nanos)));
    }
  }

  /**
   * A period cut from the diagram.
   *
   * @param fromNanos the last drawn moment before it
   * @param toNanos the first drawn moment after it
   * @param omittedMessageCount the number of omitted messages
   */
  record Cut(long fromNanos, long toNanos, int omittedMessageCount) {}

  static TraceExcerpt of(RunTrace trace, TraceFocus focus) {
    List<OperationSpan> spans =
        OperationSpan.of(trace.fullHistory()).stream()
            .filter(span ->
                span.startTime() <= focus.toNanos() && span.waitEndNanos() >= focus.fromNanos())
            .toList();
    List<OperationSpan> contradictionSpans =
        spans.stream().filter(focus::isInContradiction).toList();
    List<OperationSpan> focusOps =
        contradictionSpans.isEmpty()
            ? spans.stream().limit(OPS_WITHOUT_CONTRADICTION_MAX).toList()
            : contradictionSpans;
    Set<Integer> clients = clients(focusOps, focus);
    List<Long> anchorTimes = anchorTimes(trace, focusOps, focus);
    List<Message> nearestFirst =
        sortedByDistance(collectMessages(trace, focus, clients), anchorTimes);
    Set<String> nodes = nodes(trace, nearestFirst);
    List<Message> messagesWithLanes =
        nearestFirst.stream().filter(message -> hasLanes(message, nodes)).toList();
    List<Message> drawnMessages =
        messagesWithLanes.stream()
            .limit(MESSAGES_MAX)
            .sorted(Comparator.comparingLong(message -> message.sent().nanos()))
            .toList();
    NavigableSet<Long> eventTimes = new TreeSet<>(anchorTimes);
    eventTimes.addAll(faultBoundaries(trace, eventTimes));
    drawnMessages.forEach(
        message -> message.eventTimes().filter(focus::contains).forEach(eventTimes::add));
    List<Message> omitted =
        messagesWithLanes.subList(drawnMessages.size(), messagesWithLanes.size());
    List<Cut> cuts = cuts(eventTimes, omitted);
    Period period =
        eventTimes.isEmpty()
            ? new Period(cuts, focus.fromNanos(), focus.fromNanos())
            : new Period(cuts, eventTimes.first(), eventTimes.last());
    LongPredicate isDrawn = nanos -> !eventTimes.isEmpty() && period.shows(nanos);
    List<OperationSpan> drawnOperations =
        spans.stream()
            .filter(span -> clients.contains(span.process()))
            .filter(span ->
                focusOps.contains(span)
                    || isDrawn.test(span.startTime())
                    || isDrawn.test(span.waitEndNanos()))
            .toList();
    List<TracedNodeEvent> drawnNodeEvents =
        trace.nodeEvents().stream()
            .filter(
                nodeEvent -> nodes.contains(nodeEvent.node()) && isDrawn.test(nodeEvent.nanos()))
            .sorted(Comparator.comparingLong(nodeEvent -> distance(nodeEvent.nanos(), anchorTimes)))
            .limit(NODE_EVENTS_MAX)
            .sorted(Comparator.comparingLong(TracedNodeEvent::nanos))
            .toList();
    return new TraceExcerpt(
        clients.stream().sorted().toList(),
        trace.nodes().stream().filter(nodes::contains).toList(),
        drawnMessages,
        drawnOperations,
        drawnNodeEvents,
        period);
  }

  /** Whether a moment is within the drawn part. */
  boolean shows(long nanos) {
    return period.shows(nanos);
  }

  /** The start and end times of faults that lie between the first and the last event time. */
  private static List<Long> faultBoundaries(RunTrace trace, NavigableSet<Long> eventTimes) {
    return trace.faults().stream()
        .flatMap(fault -> Stream.of(fault.injectedNanos(), fault.healedNanos()))
        .filter(Objects::nonNull)
        .filter(nanos ->
            !eventTimes.isEmpty() && nanos > eventTimes.first() && nanos < eventTimes.last())
        .toList();
  }

  /**
   * Selects the contradiction's clients: the client of the illegal operation first, then the most
   * recently active.
   */
  private static Set<Integer> clients(List<OperationSpan> focusOps, TraceFocus focus) {
    Comparator<OperationSpan> illegalFirst =
        Comparator.comparing(span -> !focus.illegalIndices().contains(span.index()));
    return focusOps.stream()
        .sorted(
            illegalFirst.thenComparing(
                Comparator.comparingLong(OperationSpan::startTime).reversed()))
        .map(OperationSpan::process)
        .distinct()
        .limit(CLIENTS_MAX)
        .collect(Collectors.toSet());
  }

  /**
   * The times to focus on: the starts and ends of these operations, and the leader changes between
   * them.
   */
  private static List<Long> anchorTimes(
      RunTrace trace, List<OperationSpan> focusOps, TraceFocus focus) {
    List<Long> anchorTimes = new ArrayList<>();
    for (OperationSpan span : focusOps) {
      anchorTimes.add(span.startTime());
      boolean hasKnownOutcome = span.latestEffectNanos() != Long.MAX_VALUE;
      if (hasKnownOutcome) {
        anchorTimes.add(span.latestEffectNanos());
      }
    }
    long start = anchorTimes.stream().mapToLong(Long::longValue).min().orElse(focus.fromNanos());
    long end = anchorTimes.stream().mapToLong(Long::longValue).max().orElse(focus.fromNanos());
    trace.nodeEvents().stream()
        .filter(nodeEvent ->
            nodeEvent.beginsLeadership() && nodeEvent.nanos() >= start && nodeEvent.nanos() <= end)
        .map(TracedNodeEvent::nanos)
        .forEach(anchorTimes::add);
    return anchorTimes.stream().filter(focus::contains).toList();
  }

  private static List<Message> collectMessages(
      RunTrace trace, TraceFocus focus, Set<Integer> clients) {
    // These maps are keyed by message(), the id of a message.
    Map<Long, Traced.Sent> sent = new LinkedHashMap<>();
    Map<Long, List<Long>> received = new HashMap<>();
    Map<Long, Traced.Dropped> dropped = new HashMap<>();
    for (Traced event : trace.events()) {
      switch (event) {
        case Traced.Sent sendEvent -> {
          if (focus.contains(sendEvent.nanos())
              && hasRelevantEndpoints(sendEvent, trace.nodes(), clients)) {
            sent.put(sendEvent.message(), sendEvent);
          }
        }
        case Traced.Received receiveEvent -> {
          if (sent.containsKey(receiveEvent.message())) {
            received
                .computeIfAbsent(receiveEvent.message(), none -> new ArrayList<>())
                .add(receiveEvent.nanos());
          }
        }
        case Traced.Dropped drop -> dropped.put(drop.message(), drop);
        case Traced.Noted noted -> {}
      }
    }
    return sent.values().stream()
        .map(sendEvent ->
            new Message(
                sendEvent,
                RunTrace.messageType(sendEvent.body()),
                received.getOrDefault(sendEvent.message(), List.of()),
                Optional.ofNullable(dropped.get(sendEvent.message()))))
        .toList();
  }

  private static boolean hasRelevantEndpoints(
      Traced.Sent sent, List<String> nodes, Set<Integer> clients) {
    return Stream.of(sent.from(), sent.to())
        .allMatch(endpoint ->
            nodes.contains(endpoint)
                || clients.stream().anyMatch(id -> endpoint.equals(CLIENT_PREFIX + id)));
  }

  private static List<Message> sortedByDistance(List<Message> messages, List<Long> anchorTimes) {
    record Ranked(Message message, long distance) {}
    return messages.stream()
        .map(message ->
            new Ranked(
                message,
                message
                    .eventTimes()
                    .mapToLong(time -> distance(time, anchorTimes))
                    .min()
                    .orElse(0)))
        .sorted(Comparator.comparingLong(Ranked::distance))
        .map(Ranked::message)
        .toList();
  }

  private static long distance(long nanos, List<Long> anchorTimes) {
    return anchorTimes.stream().mapToLong(anchor -> Math.abs(anchor - nanos)).min().orElse(nanos);
  }

  /** The nodes to draw. If there are too many, keeps the endpoints of the nearest messages. */
  private static Set<String> nodes(RunTrace trace, List<Message> nearestFirst) {
    if (trace.nodes().size() <= NODES_MAX) {
      return Set.copyOf(trace.nodes());
    }
    return nearestFirst.stream()
        .flatMap(message -> Stream.of(message.sent().from(), message.sent().to()))
        .filter(trace.nodes()::contains)
        .distinct()
        .limit(NODES_MAX)
        .collect(Collectors.toSet());
  }

  private static boolean hasLanes(Message message, Set<String> nodes) {
    return Stream.of(message.sent().from(), message.sent().to())
        .allMatch(endpoint -> endpoint.startsWith(CLIENT_PREFIX) || nodes.contains(endpoint));
  }

  /** Cuts out each gap between drawn times in which an omitted message was sent. */
  private static List<Cut> cuts(NavigableSet<Long> eventTimes, List<Message> omitted) {
    Map<Long, Cut> cuts = new TreeMap<>();
    for (Message message : omitted) {
      Long from = eventTimes.floor(message.sent().nanos());
      Long to = eventTimes.higher(message.sent().nanos());
      if (from != null && to != null) {
        cuts.merge(
            from,
            new Cut(from, to, /* omittedMessageCount= */ 1),
            (cut, added) -> new Cut(from, to, cut.omittedMessageCount() + 1));
      }
    }
    return List.copyOf(cuts.values());
  }
}
