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
  private final MaelstromProtocol protocol;
  private final MessageNetwork network;
  private final Optional<KafkaWorkloadClient> consumer;
  private @Nullable PendingOperation pending;

  /** A request that has no answer yet. */
  private record OpenRequest(String node, String type) {}

  /**
   * The operation under way.
   *
   * @param open requests without an answer, by id
   * @param answers answers so far, by node, if all nodes are asked
   */
  private record PendingOperation(
      Op op, Map<Long, OpenRequest> open, Map<String, Object> answers, Consumer<Completion> done) {}

  MaelstromClient(String name, int process, MaelstromProtocol protocol, MessageNetwork network) {
    this.name = name;
    this.node = process % protocol.nodes().size();
    this.protocol = protocol;
    this.network = network;
    this.consumer = protocol.newConsumer();
    network.join(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    PendingOperation next =
        new PendingOperation(invocation, new HashMap<>(), new TreeMap<>(), done);
    pending = next;
    node = Client.position(invocation, protocol.nodes(), node);
    List<String> targets =
        WorkloadRpcTranslator.isReadAll(invocation)
            ? protocol.nodes()
            : List.of(protocol.nodes().get(node));
    for (String target : targets) {
      send(
          next,
          target,
          consumer
              .map(each -> each.begin(invocation))
              .orElseGet(() -> protocol.rpc().request(invocation)));
    }
  }

  private void send(PendingOperation operation, String target, ObjectNode request) {
    long id = protocol.freshId();
    operation.open.put(id, new OpenRequest(target, request.path("type").asText()));
    network.send(name, target, protocol.message(name, target, request.put("msg_id", id)));
  }

  /**
   * Why a message violates the protocol as an answer to this client; empty if it is a correct
   * answer, or not an answer. As in Maelstrom, late and repeated answers are ignored, and so are
   * answers of other nodes to which the request was forwarded.
   *
   * @param from the sending node
   */
  Optional<String> protocolViolation(String from, ObjectNode body) {
    PendingOperation operation = pending;
    if (operation == null) {
      return Optional.empty();
    }
    String type = body.path("type").asText();
    JsonNode id = body.path("in_reply_to");
    if (!id.isIntegralNumber()) {
      return operation.open.values().stream()
              .anyMatch(open -> open.node.equals(from) && type.equals(open.type + "_ok"))
          ? Optional.of("answered a client without 'in_reply_to'")
          : Optional.empty();
    }
    OpenRequest open = operation.open.get(id.asLong());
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
    PendingOperation operation = pending;
    OpenRequest open =
        operation == null ? null : operation.open.remove(body.path("in_reply_to").asLong());
    if (operation == null || open == null) {
      return;
    }
    if (protocol.rpc().readsZero(body)) {
      protocol.addRemark(
          "the program returned 0 for keys that do not exist; Maelstrom's protocol asks for null");
    }
    Completion completion = protocol.rpc().completion(operation.op, open.node, body);
    if (consumer.isPresent() && completion.type() == Op.Type.OK) {
      continueWith(consumer.get(), operation, open.node, body);
      return;
    }
    if (!WorkloadRpcTranslator.isReadAll(operation.op) || completion.type() != Op.Type.OK) {
      complete(operation, completion);
      return;
    }
    operation.answers.put(open.node, Objects.requireNonNullElse(completion.value(), List.of()));
    if (operation.open.isEmpty()) {
      complete(operation, new Completion(Op.Type.OK, operation.answers, Map.of()));
    }
  }

  private void continueWith(
      KafkaWorkloadClient reader, PendingOperation operation, String target, JsonNode answer) {
    Optional<ObjectNode> next = reader.next(operation.op, answer);
    if (next.isPresent()) {
      send(operation, target, next.get());
    } else {
      complete(operation, new Completion(Op.Type.OK, reader.result(), Map.of("node", target)));
    }
  }

  private void complete(PendingOperation operation, Completion completion) {
    pending = null;
    operation.done.accept(completion);
  }

  @Override
  public void close() {
    network.leave(name);
  }
}
