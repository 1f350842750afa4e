package minos.trace;

import static minos.json.JsonTrees.JSON;

import java.util.Comparator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.cluster.Traced;
import minos.history.Op;
import minos.history.write.JsonLines;
import minos.json.JsonTrees;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a trace as JSON lines {@code {"time":...,"what":...}}, ordered by time. The {@code what}
 * field is {@code send}, {@code receive} or {@code drop} for messages, {@code event} for node
 * events, and {@code op} for history operations. No line refers to a later line, which allows trace
 * validation against a model.
 */
public final class TraceJsonLines {

  private TraceJsonLines() {}

  /** Formats the lines lazily, without line breaks. */
  public static Stream<String> of(RunTrace trace) {
    record LazyLine(long nanos, Supplier<ObjectNode> json) {}
    return Stream.concat(
            trace.events().stream().map(event -> new LazyLine(event.nanos(), () -> toJson(event))),
            trace.ops().stream().map(op -> new LazyLine(op.time(), () -> toJson(op))))
        .sorted(Comparator.comparingLong(LazyLine::nanos)) // Stable: ties keep their order.
        .map(line -> line.json().get().toString());
  }

  private static ObjectNode toJson(Traced event) {
    return switch (event) {
      case Traced.Sent sent ->
          line(sent, "send")
              .put("message", sent.message())
              .put("from", sent.from())
              .put("to", sent.to())
              .set("body", JSON.valueToTree(MessageBodyConverter.convert(sent.body())));
      case Traced.Received received -> line(received, "receive").put("message", received.message());
      case Traced.Dropped dropped ->
          line(dropped, "drop").put("message", dropped.message()).put("why", dropped.why());
      case Traced.Noted noted ->
          line(noted, "event")
              .put("node", noted.node())
              .set("says", JsonTrees.parseTrusted(noted.line()));
    };
  }

  private static ObjectNode toJson(Op op) {
    ObjectNode json = JSON.createObjectNode().put("time", op.time()).put("what", "op");
    return json.set("op", JsonTrees.parseTrusted(JsonLines.line(op)));
  }

  private static ObjectNode line(Traced event, String kind) {
    return JSON.createObjectNode().put("time", event.nanos()).put("what", kind);
  }
}
