package minos.systems.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.process.message.MessageNetwork;
import org.jspecify.annotations.Nullable;

/** A client that uses Maelstrom's protocol. It never retries. */
final class MaelstromClient implements Client {
  private final String name;
  private int node;
  private final MaelstromProtocol dialect;
  private final MessageNetwork post;
  private final Optional<KafkaWorkloadClient> consumer;
  private @Nullable Asked asked;

  /** A request that has no answer yet. */
  private record OpenRequest(String node, String type) {}

  /**
   * The operation under way.
   *
   * @param open requests without an answer, by id
   * @param answers answers so far, by node, if all nodes are asked
   */
  private record Asked(
      Op op, Map<Long, OpenRequest> open, Map<String, Object> answers, Consumer<Completion> done) {}

  MaelstromClient(String name, int process, MaelstromProtocol dialect, MessageNetwork post) {
    this.name = name;
    this.node = process % dialect.nodes().size();
    this.dialect = dialect;
    this.post = post;
    this.consumer = dialect.newConsumer();
    post.join(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    Asked next = new Asked(invocation, new HashMap<>(), new TreeMap<>(), done);
    asked = next;
    node = Client.position(invocation, dialect.nodes(), node);
    List<String> targets =
        WorkloadRpcTranslator.isReadAll(invocation)
            ? dialect.nodes()
            : List.of(dialect.nodes().get(node));
    for (String target : targets) {
      send(
          next,
          target,
          consumer
              .map(each -> each.begin(invocation))
              .orElseGet(() -> dialect.rpc().request(invocation)));
    }
  }

  private void send(Asked now, String target, ObjectNode request) {
    long id = dialect.freshId();
    now.open.put(id, new OpenRequest(target, request.path("type").asText()));
    post.send(name, target, dialect.message(name, target, request.put("msg_id", id)));
  }

  /**
   * Why a message violates the protocol as an answer to this client; empty if it is a correct
   * answer, or no answer at all. Late and repeated answers, and those of other nodes to which the
   * request was forwarded, are ignored as in Maelstrom.
   *
   * @param from node that sent it
   */
  Optional<String> objection(String from, ObjectNode body) {
    Asked now = asked;
    if (now == null) {
      return Optional.empty();
    }
    String type = body.path("type").asText();
    JsonNode id = body.path("in_reply_to");
    if (!id.isIntegralNumber()) {
      return now.open.values().stream()
              .anyMatch(open -> open.node.equals(from) && type.equals(open.type + "_ok"))
          ? Optional.of("answered a client without 'in_reply_to'")
          : Optional.empty();
    }
    OpenRequest open = now.open.get(id.asLong());
    if (open == null) {
      return Optional.empty();
    }
    if (type.equals("error")) {
      return body.path("code").isIntegralNumber()
          ? Optional.empty()
          : Optional.of("sent an error whose 'code' is not a whole number");
    }
    String expected = open.type + "_ok";
    return type.equals(expected)
        ? Optional.empty()
        : Optional.of("answered with '%s' instead of '%s'".formatted(type, expected));
  }

  private void receive(ObjectNode message) {
    JsonNode body = message.path("body");
    Asked now = asked;
    OpenRequest open = now == null ? null : now.open.remove(body.path("in_reply_to").asLong());
    if (now == null || open == null) {
      return;
    }
    if (dialect.rpc().readsZero(body)) {
      dialect.remark(
          "the program returned 0 for keys that do not exist; Maelstrom's protocol asks for null");
    }
    Completion completion = dialect.rpc().completion(now.op, open.node, body);
    if (consumer.isPresent() && completion.type() == Op.Type.OK) {
      continueWith(consumer.get(), now, open.node, body);
      return;
    }
    if (!WorkloadRpcTranslator.isReadAll(now.op) || completion.type() != Op.Type.OK) {
      end(now, completion);
      return;
    }
    now.answers.put(open.node, Objects.requireNonNullElse(completion.value(), List.of()));
    if (now.open.isEmpty()) {
      end(now, new Completion(Op.Type.OK, now.answers, Map.of()));
    }
  }

  private void continueWith(KafkaWorkloadClient reader, Asked now, String target, JsonNode answer) {
    Optional<ObjectNode> next = reader.next(now.op, answer);
    if (next.isPresent()) {
      send(now, target, next.get());
    } else {
      end(now, new Completion(Op.Type.OK, reader.result(), Map.of("node", target)));
    }
  }

  private void end(Asked now, Completion completion) {
    asked = null;
    now.done.accept(completion);
  }

  @Override
  public void close() {
    post.leave(name);
  }
}
