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
  private int nodeIndex;
  private final MaelstromProtocol protocol;
  private final MessageNetwork network;
  private final Optional<KafkaWorkloadClient> kafkaClient;
  private @Nullable PendingOperation pending;

  /** A request that has no answer yet. */
  private record OpenRequest(String node, String type) {}

  /**
   * The current operation.
   *
   * @param openRequests unanswered requests, by id
   * @param answers for {@code read-all}, the answers so far by node
   */
  private record PendingOperation(
      Op op,
      Map<Long, OpenRequest> openRequests,
      Map<String, Object> answers,
      Consumer<Completion> done) {}

  MaelstromClient(String name, int process, MaelstromProtocol protocol, MessageNetwork network) {
    this.name = name;
    this.nodeIndex = process % protocol.nodes().size();
    this.protocol = protocol;
    this.network = network;
    this.kafkaClient = protocol.newKafkaClient();
    network.register(name, this::receive);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    PendingOperation operation =
        new PendingOperation(invocation, new HashMap<>(), new TreeMap<>(), done);
    pending = operation;
    // Switch nodes if the operation names one.
    nodeIndex = Client.position(invocation, protocol.nodes(), nodeIndex);
    List<String> targets =
        WorkloadRpcTranslator.isReadAll(invocation)
            ? protocol.nodes()
            : List.of(protocol.nodes().get(nodeIndex));
    for (String target : targets) {
      send(
          operation,
          target,
          kafkaClient
              .map(kafka -> kafka.startOperation(invocation))
              .orElseGet(() -> protocol.translator().request(invocation)));
    }
  }

  private void send(PendingOperation operation, String target, ObjectNode request) {
    long id = protocol.newRequestId();
    operation.openRequests.put(id, new OpenRequest(target, request.path("type").asText()));
    network.send(name, target, protocol.message(name, target, request.put("msg_id", id)));
  }

  /**
   * Describes how a reply violates the protocol; empty if it is valid or not a reply. Like
   * Maelstrom, tolerates late replies, duplicates, and replies from a node that received a
   * forwarded request.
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
      boolean looksLikeReply =
          operation.openRequests.values().stream()
              .anyMatch(request -> request.node.equals(from) && type.equals(request.type + "_ok"));
      return looksLikeReply
          ? Optional.of("answered a client without 'in_reply_to'")
          : Optional.empty();
    }
    OpenRequest request = operation.openRequests.get(id.asLong());
    if (request == null) {
      return Optional.empty();
    }
    if (type.equals("error")) {
      return body.path("code").isIntegralNumber()
          ? Optional.empty()
          : Optional.of("sent an error whose 'code' is not a whole number");
    }
    String expected = request.type + "_ok";
    return type.equals(expected)
        ? Optional.empty()
        : Optional.of("answered with '%s' instead of '%s'".formatted(type, expected));
  }

  private void receive(ObjectNode message) {
    JsonNode body = message.path("body");
    PendingOperation operation = pending;
    if (operation == null) {
      return;
    }
    OpenRequest request = operation.openRequests.remove(body.path("in_reply_to").asLong());
    if (request == null) {
      return; // a late answer, or a duplicate
    }
    if (protocol.translator().readsZeroForMissingKey(body)) {
      protocol.addRemark(
          "the program returned 0 for keys that do not exist; Maelstrom's protocol asks for null");
    }
    Completion completion = protocol.translator().completion(operation.op, request.node, body);
    if (kafkaClient.isPresent() && completion.type() == Op.Type.OK) {
      continueKafka(kafkaClient.get(), operation, request.node, body);
      return;
    }
    if (!WorkloadRpcTranslator.isReadAll(operation.op) || completion.type() != Op.Type.OK) {
      complete(operation, completion);
      return;
    }
    // A read-all succeeds once every node has answered.
    operation.answers.put(request.node, Objects.requireNonNullElse(completion.value(), List.of()));
    if (operation.openRequests.isEmpty()) {
      complete(operation, new Completion(Op.Type.OK, operation.answers, Map.of()));
    }
  }

  private void continueKafka(
      KafkaWorkloadClient kafka, PendingOperation operation, String target, JsonNode answer) {
    Optional<ObjectNode> next = kafka.nextRequest(operation.op, answer);
    if (next.isPresent()) {
      send(operation, target, next.get());
    } else {
      complete(operation, new Completion(Op.Type.OK, kafka.result(), Map.of("node", target)));
    }
  }

  private void complete(PendingOperation operation, Completion completion) {
    pending = null;
    operation.done.accept(completion);
  }

  @Override
  public void close() {
    network.unregister(name);
  }
}
