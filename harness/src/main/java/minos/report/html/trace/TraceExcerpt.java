package minos.report.html.trace;

import static minos.report.picture.OperationSpan.seconds;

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
 * The part of a trace that is drawn: the clients involved in the contradiction, and the messages
 * nearest to its operations, as many as fit on a few screens.
 *
 * @param clients the processes that have a lane, sorted
 * @param nodes the nodes that have a lane
 * @param messages the messages, ordered by send time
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
   * @param from the start, in nanoseconds since the run began
   * @param to the end
   */
  record Period(List<Cut> cuts, long from, long to) {
    boolean shows(long nanos) {
      return nanos >= from
          && nanos <= to
          && cuts.stream().noneMatch(cut -> nanos > cut.from() && nanos < cut.to());
    }
  }

  static final String CLIENT_PREFIX = "client-";

  private static final int MESSAGES_MAX = 120;
  private static final int NODE_EVENTS_MAX = 60;
  private static final int CLIENTS_MAX = 4;
  private static final int NODES_MAX = 7;
  private static final int FIRST_OPERATIONS = 3;

  /** A message with its deliveries or its loss. */
  record Message(
      Traced.Sent sent, String type, List<Long> received, Optional<Traced.Dropped> lost) {
    String describe() {
      return "%s from %s to %s, sent at %s, %s%n%s"
          .formatted(
              type,
              sent.from(),
              sent.to(),
              seconds(sent.nanos()),
              lost.map(drop -> "lost: " + drop.why())
                  .orElseGet(() ->
                      received.isEmpty()
                          ? "never received"
                          : "received at " + seconds(received.getFirst())),
              sent.body());
    }

    Stream<Long> moments() {
      return Stream.concat(
          Stream.of(sent.nanos()),
          Stream.concat(received.stream(), lost.stream().map(Traced::nanos)));
    }
  }

  /**
   * A period cut from the diagram.
   *
   * @param from the last drawn moment before it
   * @param to the first drawn moment after it
   * @param messages the number of omitted messages
   */
  record Cut(long from, long to, int messages) {}

  static TraceExcerpt of(RunTrace trace, TraceFocus focus) {
    List<OperationSpan> spans =
        OperationSpan.of(trace.fullHistory()).stream()
            .filter(span -> span.from() <= focus.to() && span.waitedUntil() >= focus.from())
            .toList();
    List<OperationSpan> contradictionSpans = spans.stream().filter(focus::isCore).toList();
    List<OperationSpan> core =
        contradictionSpans.isEmpty()
            ? spans.stream().limit(FIRST_OPERATIONS).toList()
            : contradictionSpans;
    Set<Integer> clients = clients(core, focus);
    List<Long> anchors = anchors(trace, core, focus);
    List<Message> nearest = sortedByDistance(collectMessages(trace, focus, clients), anchors);
    Set<String> nodes = nodes(trace, nearest);
    List<Message> eligible = nearest.stream().filter(message -> hasLanes(message, nodes)).toList();
    List<Message> drawn =
        eligible.stream()
            .limit(MESSAGES_MAX)
            .sorted(Comparator.comparingLong(message -> message.sent().nanos()))
            .toList();
    NavigableSet<Long> moments = new TreeSet<>(anchors);
    moments.addAll(faultEdges(trace, moments));
    drawn.forEach(message -> message.moments().filter(focus::contains).forEach(moments::add));
    List<Cut> cuts = cuts(moments, eligible.subList(drawn.size(), eligible.size()));
    Period period =
        moments.isEmpty()
            ? new Period(cuts, focus.from(), focus.from())
            : new Period(cuts, moments.first(), moments.last());
    LongPredicate isDrawn = nanos -> !moments.isEmpty() && period.shows(nanos);
    return new TraceExcerpt(
        clients.stream().sorted().toList(),
        trace.nodes().stream().filter(nodes::contains).toList(),
        drawn,
        spans.stream()
            .filter(span -> clients.contains(span.process()))
            .filter(span ->
                core.contains(span)
                    || isDrawn.test(span.from())
                    || isDrawn.test(span.waitedUntil()))
            .toList(),
        trace.nodeEvents().stream()
            .filter(
                nodeEvent -> nodes.contains(nodeEvent.node()) && isDrawn.test(nodeEvent.nanos()))
            .sorted(Comparator.comparingLong(nodeEvent -> distance(nodeEvent.nanos(), anchors)))
            .limit(NODE_EVENTS_MAX)
            .sorted(Comparator.comparingLong(TracedNodeEvent::nanos))
            .toList(),
        period);
  }

  /** Whether a moment is within the drawn part. */
  boolean shows(long nanos) {
    return period.shows(nanos);
  }

  /** When faults began or ended between the first and the last moment. */
  private static List<Long> faultEdges(RunTrace trace, NavigableSet<Long> moments) {
    return trace.faults().stream()
        .flatMap(fault -> Stream.of(fault.appliedNanos(), fault.healedNanos()))
        .filter(Objects::nonNull)
        .filter(nanos -> !moments.isEmpty() && nanos > moments.first() && nanos < moments.last())
        .toList();
  }

  /**
   * Selects clients of the contradiction: first the client whose operation fits no order, then the
   * clients with the latest operations.
   */
  private static Set<Integer> clients(List<OperationSpan> core, TraceFocus focus) {
    return core.stream()
        .sorted(
            Comparator.comparing(
                    (OperationSpan span) -> !focus.refusedIndices().contains(span.index()))
                .thenComparing(Comparator.comparingLong(OperationSpan::from).reversed()))
        .map(OperationSpan::process)
        .distinct()
        .limit(CLIENTS_MAX)
        .collect(Collectors.toSet());
  }

  /** The moments that matter: operations of the contradiction, and changes of the leader. */
  private static List<Long> anchors(RunTrace trace, List<OperationSpan> core, TraceFocus focus) {
    List<Long> anchors = new ArrayList<>();
    for (OperationSpan span : core) {
      anchors.add(span.from());
      if (span.to() != Long.MAX_VALUE) {
        anchors.add(span.to());
      }
    }
    long start = anchors.stream().mapToLong(Long::longValue).min().orElse(focus.from());
    long end = anchors.stream().mapToLong(Long::longValue).max().orElse(focus.from());
    trace.nodeEvents().stream()
        .filter(nodeEvent ->
            nodeEvent.beginsLeadership() && nodeEvent.nanos() >= start && nodeEvent.nanos() <= end)
        .map(TracedNodeEvent::nanos)
        .forEach(anchors::add);
    return anchors.stream().filter(focus::contains).toList();
  }

  private static List<Message> collectMessages(
      RunTrace trace, TraceFocus focus, Set<Integer> clients) {
    Map<Long, Traced.Sent> sent = new LinkedHashMap<>();
    Map<Long, List<Long>> received = new HashMap<>();
    Map<Long, Traced.Dropped> dropped = new HashMap<>();
    for (Traced event : trace.events()) {
      switch (event) {
        case Traced.Sent out -> {
          if (focus.contains(out.nanos()) && hasRelevantEndpoints(out, trace.nodes(), clients)) {
            sent.put(out.message(), out);
          }
        }
        case Traced.Received in -> {
          if (sent.containsKey(in.message())) {
            received.computeIfAbsent(in.message(), none -> new ArrayList<>()).add(in.nanos());
          }
        }
        case Traced.Dropped drop -> dropped.put(drop.message(), drop);
        case Traced.Noted noted -> {}
      }
    }
    return sent.values().stream()
        .map(out ->
            new Message(
                out,
                RunTrace.messageType(out.body()),
                received.getOrDefault(out.message(), List.of()),
                Optional.ofNullable(dropped.get(out.message()))))
        .toList();
  }

  private static boolean hasRelevantEndpoints(
      Traced.Sent sent, List<String> nodes, Set<Integer> clients) {
    return Stream.of(sent.from(), sent.to())
        .allMatch(endpoint ->
            nodes.contains(endpoint)
                || clients.stream().anyMatch(id -> endpoint.equals(CLIENT_PREFIX + id)));
  }

  private static List<Message> sortedByDistance(List<Message> messages, List<Long> anchors) {
    record Ranked(Message message, long distance) {}
    return messages.stream()
        .map(message ->
            new Ranked(
                message,
                message.moments().mapToLong(time -> distance(time, anchors)).min().orElse(0)))
        .sorted(Comparator.comparingLong(Ranked::distance))
        .map(Ranked::message)
        .toList();
  }

  private static long distance(long nanos, List<Long> anchors) {
    return anchors.stream().mapToLong(anchor -> Math.abs(anchor - nanos)).min().orElse(nanos);
  }

  /** The nodes to draw: all of them or, if there are too many, those with the nearest messages. */
  private static Set<String> nodes(RunTrace trace, List<Message> nearest) {
    if (trace.nodes().size() <= NODES_MAX) {
      return Set.copyOf(trace.nodes());
    }
    return nearest.stream()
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

  private static List<Cut> cuts(NavigableSet<Long> moments, List<Message> omitted) {
    Map<Long, Cut> cuts = new TreeMap<>();
    for (Message message : omitted) {
      Long from = moments.floor(message.sent().nanos());
      Long to = moments.higher(message.sent().nanos());
      if (from != null && to != null) {
        cuts.merge(
            from, new Cut(from, to, 1), (cut, added) -> new Cut(from, to, cut.messages() + 1));
      }
    }
    return List.copyOf(cuts.values());
  }
}
