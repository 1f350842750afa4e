package minos.systems.maelstrom;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.process.message.MessageNetwork;
import minos.process.message.MessageProtocol;
import minos.workload.maelstrom.BroadcastTopology;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maelstrom's protocol: one JSON object per line, with {@code src}, {@code dest} and {@code body}.
 *
 * <p>A program first receives {@code init} with its id and all node ids. In broadcast workloads, it
 * then receives {@code topology}. The program is ready once it has answered these handshake
 * messages. A reply repeats the request's {@code msg_id} as {@code in_reply_to}. Nodes define their
 * own peer messages, may forward messages with the original {@code src}, and may call {@link
 * MaelstromServices}.
 */
final class MaelstromProtocol implements MessageProtocol {
  /** Sender of the first messages, before there are clients. */
  private static final String HANDSHAKE_SENDER = "c0";

  private static final long INIT_REQUEST_ID = 1;
  private static final long TOPOLOGY_REQUEST_ID = 2;

  private final List<String> nodes;
  private final WorkloadRpcTranslator translator;
  private final BroadcastTopology topology;
  private final MaelstromServices services;
  private final Map<String, MaelstromClient> clients = new HashMap<>();

  /** For each node, the id of the handshake message that it has not answered yet. */
  private final Map<String, Long> pendingHandshakes = new ConcurrentHashMap<>();

  /** For the {@code id} of a whole message, which is not the {@code msg_id} in its body. */
  private final AtomicLong nextMessageId = new AtomicLong();

  private final Set<String> remarks = new TreeSet<>();

  /** The logs that clients have used in the kafka workload. */
  private final Set<String> kafkaLogs = new TreeSet<>();

  private long lastRequestId = TOPOLOGY_REQUEST_ID;

  /**
   * Creates the protocol for one cluster.
   *
   * @param topology the topology for broadcast workloads
   * @param seed random seed of the services
   */
  MaelstromProtocol(
      List<String> nodes, WorkloadRpcTranslator translator, BroadcastTopology topology, long seed) {
    this.nodes = nodes;
    this.translator = translator;
    this.topology = topology;
    this.services = new MaelstromServices(seed);
  }

  @Override
  public TransportKind transport() {
    return TransportKind.LINES;
  }

  @Override
  public void beforeStart(MessageNetwork network) {
    services.registerWith(network, this);
  }

  @Override
  public List<String> command(List<String> userCommand, String node, OptionalInt port) {
    return userCommand;
  }

  @Override
  public Optional<ObjectNode> firstMessage(String node) {
    ObjectNode body = body("init", INIT_REQUEST_ID).put("node_id", node);
    nodes.forEach(body.putArray("node_ids")::add);
    pendingHandshakes.put(node, INIT_REQUEST_ID);
    return Optional.of(message(HANDSHAKE_SENDER, node, body));
  }

  private ObjectNode topologyMessage(String node) {
    ObjectNode body = body("topology", TOPOLOGY_REQUEST_ID);
    body.set("topology", JsonTrees.toTree(topology.neighbors(nodes)));
    return message(HANDSHAKE_SENDER, node, body);
  }

  private static ObjectNode body(String type, long id) {
    return JsonTrees.newObject().put("type", type).put("msg_id", id);
  }

  /** Creates a message with a new top-level {@code id}, since some programs require that field. */
  ObjectNode message(String source, String target, ObjectNode body) {
    return JsonTrees.newObject()
        .put("id", nextMessageId.getAndIncrement())
        .put("src", source)
        .put("dest", target)
        .set("body", body);
  }

  /** Until a program has answered {@code init}, it receives only messages from services. */
  @Override
  public boolean canDeliverBeforeReady(ObjectNode message) {
    return services.contains(message.path("src").asString(""));
  }

  @Override
  public String notReadyReason() {
    return "it sent no init_ok";
  }

  @Override
  public Interpretation interpret(String node, ObjectNode message) {
    for (String field : List.of("src", "dest")) {
      if (!message.path(field).isString()) {
        return new Interpretation.Invalid("sent a message without the text field '" + field + "'");
      }
    }
    String source = message.path("src").asString("");
    if (!isKnownAddress(source)) {
      return new Interpretation.Invalid("sent a message in the name of unknown node " + source);
    }
    if (!(message.path("body") instanceof ObjectNode body)) {
      return new Interpretation.Invalid("sent a message whose 'body' is not an object");
    }
    String target = message.path("dest").asString("");
    if (target.equals(HANDSHAKE_SENDER)) {
      return interpretHandshake(node, body);
    }
    if (!isKnownAddress(target)) {
      return new Interpretation.Invalid("sent a message to unknown node " + target);
    }
    Optional<String> violation =
        Optional.ofNullable(clients.get(target))
            .flatMap(client -> client.protocolViolation(node, body));
    if (violation.isPresent()) {
      return new Interpretation.Invalid(violation.get());
    }
    message.put("id", nextMessageId.getAndIncrement());
    return new Interpretation.Forward(List.of(target));
  }

  /** Whether there is such a node, client or service. */
  private boolean isKnownAddress(String name) {
    return nodes.contains(name)
        || clients.containsKey(name)
        || services.contains(name)
        || name.equals(HANDSHAKE_SENDER);
  }

  /** Interprets an answer to {@code init} or {@code topology}; repeated answers are ignored. */
  private Interpretation interpretHandshake(String node, ObjectNode body) {
    Long id = pendingHandshakes.get(node);
    if (id == null) {
      return new Interpretation.Forward(List.of()); // to nobody
    }
    String requestType = id == INIT_REQUEST_ID ? "init" : "topology";
    String type = body.path("type").asString("");
    if (!type.equals(requestType + "_ok")) {
      return new Interpretation.Invalid(
          "answered %s with '%s'".formatted(requestType, type.isEmpty() ? "nothing" : type));
    }
    pendingHandshakes.remove(node);
    if (id == INIT_REQUEST_ID && translator.workload().equals(WorkloadRpcTranslator.BROADCAST)) {
      pendingHandshakes.put(node, TOPOLOGY_REQUEST_ID);
      return new Interpretation.Reply(topologyMessage(node));
    }
    return new Interpretation.Ready();
  }

  @Override
  public Client openClient(int process, MessageNetwork network) {
    String name = "c" + (process + 1);
    MaelstromClient client = new MaelstromClient(name, process, network);
    clients.put(name, client);
    return client;
  }

  /** Records a tolerated protocol mistake, without duplicates. */
  void addRemark(String line) {
    remarks.add(line);
  }

  @Override
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** Returns nothing, because Maelstrom's protocol has no message about leaders. */
  @Override
  public List<String> primaries() {
    return List.of();
  }

  /** A client that uses Maelstrom's protocol. It never retries. */
  private final class MaelstromClient implements Client {
    private final String name;
    private int nodeIndex;
    private final MessageNetwork network;

    /** The additional state for the workload kafka. */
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

    MaelstromClient(String name, int process, MessageNetwork network) {
      this.name = name;
      this.nodeIndex = process % nodes.size();
      this.network = network;
      this.kafkaClient =
          translator.workload().equals(WorkloadRpcTranslator.KAFKA)
              ? Optional.of(new KafkaWorkloadClient(kafkaLogs))
              : Optional.empty();
      network.register(name, this::receive);
    }

    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      PendingOperation operation =
          new PendingOperation(invocation, new HashMap<>(), new TreeMap<>(), done);
      pending = operation;
      // Switch nodes if the operation names one.
      nodeIndex = Client.position(invocation, nodes, nodeIndex);
      List<String> targets =
          WorkloadRpcTranslator.isReadAll(invocation) ? nodes : List.of(nodes.get(nodeIndex));
      for (String target : targets) {
        send(
            operation,
            target,
            kafkaClient
                .map(kafka -> kafka.startOperation(invocation))
                .orElseGet(() -> translator.request(invocation)));
      }
    }

    private void send(PendingOperation operation, String target, ObjectNode request) {
      long id = ++lastRequestId;
      operation.openRequests.put(id, new OpenRequest(target, request.path("type").asString("")));
      network.send(name, target, message(name, target, request.put("msg_id", id)));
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
      String type = body.path("type").asString("");
      JsonNode id = body.path("in_reply_to");
      if (!id.isIntegralNumber()) {
        boolean looksLikeReply =
            operation.openRequests.values().stream()
                .anyMatch(
                    request -> request.node.equals(from) && type.equals(request.type + "_ok"));
        return looksLikeReply
            ? Optional.of("answered a client without 'in_reply_to'")
            : Optional.empty();
      }
      OpenRequest request = operation.openRequests.get(id.asLong(0));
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
      OpenRequest request = operation.openRequests.remove(body.path("in_reply_to").asLong(0));
      if (request == null) {
        return; // a late answer, or a duplicate
      }
      if (translator.readsZeroForMissingKey(body)) {
        addRemark(
            "the program returned 0 for keys that do not exist; Maelstrom's protocol asks for"
                + " null");
      }
      Completion completion = translator.completion(operation.op, request.node, body);
      if (kafkaClient.isPresent() && completion.type() == Op.Type.OK) {
        continueKafka(kafkaClient.get(), operation, request.node, body);
        return;
      }
      if (!WorkloadRpcTranslator.isReadAll(operation.op) || completion.type() != Op.Type.OK) {
        complete(operation, completion);
        return;
      }
      // A read-all succeeds once every node has answered.
      operation.answers.put(
          request.node, Objects.requireNonNullElse(completion.value(), List.of()));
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
}
