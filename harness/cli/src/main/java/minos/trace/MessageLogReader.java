package minos.trace;

import static minos.json.JsonTrees.JSON;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * Reads the log of messages that Minos relayed between programs: one line per send, receive or
 * loss.
 */
public final class MessageLogReader {
  private static final TypeReference<Map<String, Object>> MAP_TYPE = new TypeReference<>() {};

  /** Matches the number at the end of a client's name, such as {@code c12}. */
  private static final Pattern TRAILING_NUMBER = Pattern.compile("\\d{1,9}$");

  private final Set<String> nodeNames;

  /** Maps client names in the log to names such as {@code client-3}. */
  private final Map<String, String> clientNames = new HashMap<>();

  private final List<Traced> events = new ArrayList<>();

  /**
   * Events whose time cannot be computed until {@link #runStartNanos} is known. Each function takes
   * that start time and creates its event.
   */
  private final List<LongFunction<Traced>> pendingEvents = new ArrayList<>();

  private final TraceWindow window;

  private final Optional<Op> firstOperation;

  /** When the run began, by the clock of the log. */
  private OptionalLong runStartNanos = OptionalLong.empty();

  /** A client's number in the log minus its process number in the history. */
  private int clientNumberOffset;

  private MessageLogReader(List<String> nodes, History history, TraceWindow window) {
    this.window = window;
    this.nodeNames = new LinkedHashSet<>(nodes);
    this.firstOperation = history.ops().stream().filter(op -> !op.isByNemesis()).findFirst();
  }

  /**
   * Reads the trace of a run. Every recipient that is not a client counts as a node. Clients are
   * named after their processes: {@code client-0}, {@code client-1} and so on.
   *
   * @param start when the run began; if empty, it is derived from the first client message
   * @throws IllegalArgumentException with the number of the invalid line
   */
  public static RunTrace read(
      List<String> nodes,
      History history,
      Optional<Instant> start,
      Iterator<String> lines,
      TraceWindow window) {
    MessageLogReader reader = new MessageLogReader(nodes, history, window);
    long lineNumber = 0;
    while (lines.hasNext()) {
      lineNumber++;
      try {
        reader.add(JSON.readTree(lines.next()), start);
        reader.flushPendingEvents();
      } catch (JacksonException e) {
        throw new IllegalArgumentException("line %d is not JSON".formatted(lineNumber), e);
      }
    }
    return new RunTrace(
        List.copyOf(reader.nodeNames), history, /* faults= */ List.of(), reader.events);
  }

  private void flushPendingEvents() {
    if (runStartNanos.isEmpty()) {
      return;
    }
    pendingEvents.stream()
        .map(event -> event.apply(runStartNanos.getAsLong()))
        .filter(event -> event.nanos() >= 0 && window.keeps(event))
        .forEach(events::add);
    pendingEvents.clear();
  }

  private void add(JsonNode line, Optional<Instant> start) {
    long logNanos = line.path("time").asLong(0);
    // A line with "wall" is not a message: it relates the log's clock to the wall clock.
    if (line.has("wall")) {
      start.ifPresent(time -> {
        Instant wall = Instant.parse(line.path("wall").asString(""));
        runStartNanos = OptionalLong.of(logNanos + Duration.between(wall, time).toNanos());
      });
      return;
    }
    String source = line.path("source").asString("");
    String target = line.path("target").asString("");
    if (!nodeNames.contains(source) && !clientNames.containsKey(source)) {
      // An unknown name that sends before it has received anything belongs to a client.
      addClient(source, logNanos);
    }
    if (!clientNames.containsKey(target)) {
      nodeNames.add(target);
    }
    String from = clientNames.getOrDefault(source, source);
    String to = clientNames.getOrDefault(target, target);
    pendingEvents.add(startNanos -> event(line, logNanos - startNanos, from, to));
  }

  /** Adds a client. The first client message also sets the run's start time, if unknown. */
  private void addClient(String name, long logNanos) {
    Matcher digits = TRAILING_NUMBER.matcher(name);
    int number = digits.find() ? Integer.parseInt(digits.group()) : 0;
    if (clientNames.isEmpty()) {
      if (runStartNanos.isEmpty()) {
        runStartNanos = OptionalLong.of(logNanos - firstOperation.map(Op::time).orElse(0L));
      }
      clientNumberOffset = number - firstOperation.map(Op::process).orElse(0);
    }
    clientNames.put(name, "client-" + (number - clientNumberOffset));
  }

  private static Traced event(JsonNode line, long nanos, String source, String target) {
    long id = line.path("id").asLong(0);
    return switch (line.path("event").asString("")) {
      case "sent" -> new Traced.Sent(nanos, id, source, target, body(line.path("message")));
      case "arrived" -> new Traced.Received(nanos, id);
      default -> new Traced.Dropped(nanos, id, /* why= */ line.path("event").asString(""));
    };
  }

  /** The {@code body} of the message if it has one, else the whole message. */
  private static Map<String, Object> body(JsonNode message) {
    JsonNode body = message.path("body").isObject() ? message.path("body") : message;
    return JSON.convertValue(body, MAP_TYPE);
  }
}
