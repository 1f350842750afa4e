package minos.trace;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import minos.cluster.Traced;
import minos.json.JsonTrees;
import tools.jackson.databind.JsonNode;

/**
 * An event that a node reported, such as a won election.
 *
 * @param nanos when the event happened
 * @param event name of the event, such as {@code election-won}
 * @param term the event's term; 0 if it has none
 * @param index the event's log index; 0 if it has none
 * @param line the whole event as JSON
 */
public record TracedNodeEvent(
    long nanos, String node, String event, long term, long index, String line) {

  /** Selects the node events of a trace, ordered by time. */
  public static List<TracedNodeEvent> extractFrom(List<Traced> events) {
    return events.stream()
        .flatMap(
            event -> event instanceof Traced.Noted noted ? Stream.of(of(noted)) : Stream.empty())
        .sorted(Comparator.comparingLong(TracedNodeEvent::nanos))
        .toList();
  }

  private static TracedNodeEvent of(Traced.Noted noted) {
    JsonNode json = JsonTrees.parseTrusted(noted.line());
    return new TracedNodeEvent(
        noted.nanos(),
        noted.node(),
        json.path("event").asString(""),
        json.path("term").asLong(0),
        json.path("index").asLong(0),
        noted.line());
  }

  /** Whether a line of JSON may begin or end a leadership; much faster than parsing it. */
  static boolean isAboutLeadership(String line) {
    return line.contains("election-won")
        || line.contains("stepped-down")
        || line.contains("\"started\"")
        || line.contains("\"leads\"");
  }

  public boolean beginsLeadership() {
    return event.equals("election-won") || event.equals("leads");
  }

  /** Whether the node stops being leader with this event, for example because it was restarted. */
  public boolean endsLeadership() {
    return event.equals("stepped-down") || event.equals("started");
  }

  /** The label of the event in a diagram: {@code election-won, term 3}, {@code committed 7}. */
  public String describe() {
    return switch (event) {
      case "committed", "session-opened" -> event + " " + index;
      case "membership-changed" -> event;
      default -> term == 0 ? event : event + ", term " + term;
    };
  }
}
