package minos.report.run;

import static minos.report.picture.OperationSpan.seconds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import minos.cluster.DiskUse;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;

/**
 * What happened to the nodes from the last good state to a failure: faults, also healed ones,
 * elections, and the operations that contradict each other. It is empty without a failure.
 *
 * @param events ordered by time
 * @param omitted how many events in between were left out
 * @param losses which files its power losses have changed
 */
public record Story(List<String> nodes, List<Event> events, int omitted, List<String> losses) {
  /**
   * A store may show the harm of a fault this long after its healing, such as after the next
   * election.
   */
  private static final long AFTERMATH_NANOS = 3_000_000_000L;

  private static final int OPERATIONS_MAX = 6;

  public enum Kind {
    FAULT,
    HEALING,
    ELECTION,
    OPERATION,
    REFUSED_OPERATION
  }

  /**
   * @param states of each node just after it, such as {@code leads, cut off}
   */
  public record Event(long nanos, Kind kind, String what, List<String> states) {}

  /** When the story of a contradiction begins. */
  static long start(Contradiction found) {
    return Math.max(0, found.from() - AFTERMATH_NANOS);
  }

  /**
   * @param eventsMax if there are more, those nearest to the operations are kept
   */
  public static Story of(RunReport run, int eventsMax) {
    return of(run.timeline(), eventsMax);
  }

  public static Story of(Timeline timeline, int eventsMax) {
    Optional<Contradiction> found = timeline.contradiction();
    if (found.isEmpty() && timeline.failingSince().isEmpty()) {
      return new Story(List.of(), List.of(), 0, List.of());
    }
    long since = timeline.failingSince().orElse(0);
    long start = found.map(Story::start).orElse(since - AFTERMATH_NANOS);
    long end = found.map(Contradiction::seenNanos).orElse(since + AFTERMATH_NANOS);
    List<Event> all = new ArrayList<>();
    List<String> losses = new ArrayList<>();
    Consumer<Event> add =
        event -> {
          if (event.nanos() >= start && event.nanos() <= end) {
            all.add(event);
          }
        };
    for (FaultPeriod fault : timeline.faultPeriods()) {
      if (fault.proof().proven() && fault.overlaps(start, end)) {
        all.add(event(timeline, Math.min(fault.from(), end), Kind.FAULT, fault.label()));
        add.accept(event(timeline, fault.to(), Kind.HEALING, "end of " + fault.kind()));
        fault.proof().lines().stream()
            .filter(DiskUse::namesFiles)
            .forEach(line -> losses.add("at " + seconds(fault.from()) + ", " + line));
      }
    }
    timeline.nodes().stream()
        .flatMap(node -> node.periods().stream())
        .filter(period -> period.state() == NodeStates.State.LEADS)
        .forEach(
            period -> add.accept(event(timeline, period.from(), Kind.ELECTION, period.words())));
    List<Event> operations = found.map(it -> operations(timeline, it)).orElse(List.of());
    ToLongFunction<Event> distance =
        event ->
            operations.stream()
                .mapToLong(it -> Math.abs(it.nanos() - event.nanos()))
                .min()
                .orElse(Math.abs(since - event.nanos()));
    List<Event> kept =
        Stream.concat(operations.stream(), all.stream().sorted(Comparator.comparingLong(distance)))
            .limit(eventsMax)
            .sorted(Comparator.comparingLong(Event::nanos))
            .toList();
    return new Story(
        timeline.nodes().stream().map(NodeStates::node).toList(),
        kept,
        operations.size() + all.size() - kept.size(),
        losses);
  }

  private static List<Event> operations(Timeline timeline, Contradiction found) {
    List<Event> events = new ArrayList<>();
    for (OperationSpan span : found.excerpt(OPERATIONS_MAX)) {
      Kind kind = span.index() == found.refused() ? Kind.REFUSED_OPERATION : Kind.OPERATION;
      String at = span.node().isEmpty() ? "" : " at " + span.node();
      events.add(
          event(timeline, span.lastKnownTime(), kind, span.call() + at + ": " + span.result()));
    }
    return events;
  }

  private static Event event(Timeline timeline, long nanos, Kind kind, String what) {
    return new Event(
        nanos, kind, what, timeline.nodes().stream().map(node -> node.at(nanos)).toList());
  }

  public boolean hasFault() {
    return events.stream().anyMatch(event -> event.kind() == Kind.FAULT);
  }

  /** Whether it tells more than the list of active faults does. */
  public boolean hasSeveralFaults() {
    return events.stream().filter(event -> event.kind() == Kind.FAULT).count() > 1;
  }

  /** Says what was left out; empty if nothing was. */
  public Optional<String> cut() {
    return Optional.of("not shown: %d events that are further from the failure".formatted(omitted))
        .filter(any -> omitted > 0);
  }
}
