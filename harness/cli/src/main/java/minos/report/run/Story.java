package minos.report.run;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import minos.cluster.DiskUse;
import minos.fault.BuiltInFaultType;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;

/**
 * The events leading up to a failure: faults, heals, elections, and the contradicting operations.
 * Empty if the run did not fail.
 *
 * @param events the events, ordered by time
 * @param omittedCount how many events were left out
 * @param powerLossNotes notes on the files that power losses changed
 */
public record Story(
    List<String> nodes, List<Event> events, int omittedCount, List<String> powerLossNotes) {
  /** Damage may appear this long after its fault was healed, for example at the next election. */
  private static final long DAMAGE_DELAY_NANOS = 3_000_000_000L;

  private static final int OPERATIONS_MAX = 6;
  private static final Story EMPTY = new Story(List.of(), List.of(), 0, List.of());

  public enum Kind {
    FAULT,
    HEALING,
    ELECTION,
    OPERATION,
    /** The operation whose result the model does not allow. */
    REFUSED_OPERATION
  }

  /**
   * One event.
   *
   * @param states the state of each node just after the event, such as {@code leads, cut off}
   */
  public record Event(long timeNanos, Kind kind, String description, List<String> states) {}

  /** The time of the earliest event to include for a contradiction. */
  static long startNanos(Contradiction contradiction) {
    return Math.max(0, contradiction.startNanos() - DAMAGE_DELAY_NANOS);
  }

  /**
   * Collects the events of a run.
   *
   * @param eventsMax the maximum number of events; keeps the events nearest to the failure
   */
  public static Story of(Timeline timeline, int eventsMax) {
    Optional<Contradiction> contradiction = timeline.contradiction();
    if (contradiction.isEmpty() && timeline.failingSinceNanos().isEmpty()) {
      return EMPTY;
    }
    // Matters only for a failure without a contradiction, such as a crash.
    long failureNanos = timeline.failingSinceNanos().orElse(0);
    long start = contradiction.map(Story::startNanos).orElse(failureNanos - DAMAGE_DELAY_NANOS);
    long end = contradiction.map(Contradiction::endNanos).orElse(failureNanos + DAMAGE_DELAY_NANOS);
    List<Event> candidates = new ArrayList<>();
    List<String> powerLossNotes = new ArrayList<>();
    Consumer<Event> addIfInRange =
        event -> {
          if (event.timeNanos() >= start && event.timeNanos() <= end) {
            candidates.add(event);
          }
        };
    for (FaultPeriod fault : timeline.faultPeriods()) {
      if (fault.proof().proven() && fault.overlaps(start, end)) {
        candidates.add(event(timeline, Math.min(fault.from(), end), Kind.FAULT, fault.label()));
        String healing =
            "end of "
                + fault.kind()
                + (fault.kind().startsWith(BuiltInFaultType.ERROR_AT_CALL.label())
                    ? ", by a restart"
                    : "");
        addIfInRange.accept(event(timeline, fault.to(), Kind.HEALING, healing));
        // The evidence of a power loss names the files that lost changes.
        fault.proof().lines().stream()
            .filter(DiskUse::namesFiles)
            .forEach(line -> powerLossNotes.add("at " + formatSeconds(fault.from()) + ", " + line));
      }
    }
    timeline.nodes().stream()
        .flatMap(node -> node.periods().stream())
        .filter(period -> period.state() == NodeStates.State.LEADS)
        .forEach(period ->
            addIfInRange.accept(
                event(timeline, period.fromNanos(), Kind.ELECTION, period.description())));
    List<Event> operations =
        contradiction.map(it -> operationEvents(timeline, it)).orElse(List.of());
    ToLongFunction<Event> distanceToFailure =
        event ->
            operations.stream()
                .mapToLong(it -> Math.abs(it.timeNanos() - event.timeNanos()))
                .min()
                .orElse(Math.abs(failureNanos - event.timeNanos()));
    List<Event> kept =
        Stream.concat(
                operations.stream(),
                candidates.stream().sorted(Comparator.comparingLong(distanceToFailure)))
            .limit(eventsMax)
            .sorted(Comparator.comparingLong(Event::timeNanos))
            .toList();
    return new Story(
        timeline.nodes().stream().map(NodeStates::node).toList(),
        kept,
        operations.size() + candidates.size() - kept.size(),
        powerLossNotes);
  }

  private static List<Event> operationEvents(Timeline timeline, Contradiction contradiction) {
    List<Event> events = new ArrayList<>();
    for (OperationSpan span : contradiction.excerpt(OPERATIONS_MAX)) {
      Kind kind =
          span.index() == contradiction.illegalIndex() ? Kind.REFUSED_OPERATION : Kind.OPERATION;
      String nodeSuffix = span.node().isEmpty() ? "" : " at " + span.route();
      events.add(
          event(
              timeline,
              span.lastKnownTime(),
              kind,
              span.callText() + nodeSuffix + ": " + span.resultText()));
    }
    return events;
  }

  private static Event event(Timeline timeline, long nanos, Kind kind, String description) {
    return new Event(
        nanos,
        kind,
        description,
        timeline.nodes().stream().map(node -> node.describeAt(nanos)).toList());
  }

  public boolean hasFault() {
    return events.stream().anyMatch(event -> event.kind() == Kind.FAULT);
  }

  /** Whether several faults are involved. For a single fault, reports just name it. */
  public boolean hasSeveralFaults() {
    return events.stream().filter(event -> event.kind() == Kind.FAULT).count() > 1;
  }

  /** Returns a note on the omitted events; empty if there are none. */
  public Optional<String> omissionNote() {
    String note = "not shown: %d events that are further from the failure".formatted(omittedCount);
    return omittedCount > 0 ? Optional.of(note) : Optional.empty();
  }
}
