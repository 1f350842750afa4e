package minos.systems.cs3700;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.process.message.MessageNetwork;
import minos.process.message.MessageProtocol;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The protocol of the course CS3700 (Northeastern University): each message is a datagram with a
 * JSON object.
 *
 * <p>Each has the fields {@code src}, {@code dst}, {@code leader} and {@code type}. An id has four
 * hexadecimal digits; FFFF means all replicas, or an unknown leader. A replica first sends {@code
 * hello}. Clients send {@code get} and {@code put} with a unique message id, {@code MID}, and
 * receive {@code ok}, {@code fail} or {@code redirect}. Replicas define the messages between
 * themselves.
 */
final class Cs3700Protocol implements MessageProtocol {
  static final String BROADCAST = "FFFF";
  static final String NO_LEADER = BROADCAST;
  private static final String ID_PATTERN = "[0-9A-Fa-f]{4}";
  private static final int FIRST_CLIENT_ID = 0x1000;
  private static final int CLIENT_ID_COUNT = 0xE000;

  private final List<String> nodes;
  private final Map<String, String> namesById = new HashMap<>();

  /** The leader id that each node last reported, with the most recent sender last. */
  private final Map<String, String> reportedLeaderByNode = new LinkedHashMap<>();

  private long nextMessageId;

  /** Whether a replica has sent a {@code src} other than its own id. */
  private boolean sawWrongSrc;

  Cs3700Protocol(List<String> nodes) {
    this.nodes = nodes;
    nodes.forEach(node -> namesById.put(id(node), node));
  }

  @Override
  public TransportKind transport() {
    return TransportKind.DATAGRAMS;
  }

  /** The id of a node: {@code 0000} for {@code n0}. */
  String id(String node) {
    return "%04X".formatted(Integer.parseInt(node.substring(1)));
  }

  /** The replica with this id; empty if there is none. */
  Optional<String> replicaWithId(String id) {
    return Optional.ofNullable(namesById.get(id)).filter(nodes::contains);
  }

  /**
   * Picks the replica for a client's next request. Prefers the currently reported leader. The
   * second choice is the leader from the client's last response, as the course's simulator does.
   * That leader is often re-elected, so a short election need not fail the request. If neither is
   * running, spreads the clients over the running replicas.
   *
   * @param lastLeader the leader id in the last response to this client
   * @param isRunning whether a replica is still running
   */
  String chooseReplica(int process, String lastLeader, Predicate<String> isRunning) {
    return Stream.of(lastReportedLeaderId(), lastLeader)
        .flatMap(id -> replicaWithId(id).stream())
        .filter(isRunning)
        .findFirst()
        .orElseGet(() -> {
          List<String> runningNodes = nodes.stream().filter(isRunning).toList();
          List<String> candidates = runningNodes.isEmpty() ? nodes : runningNodes;
          return candidates.get(process % candidates.size());
        });
  }

  @Override
  public List<String> command(List<String> userCommand, String node, OptionalInt port) {
    List<String> command = new ArrayList<>(userCommand);
    command.add(String.valueOf(port.orElseThrow()));
    command.add(id(node));
    nodes.stream().filter(other -> !other.equals(node)).map(this::id).forEach(command::add);
    return command;
  }

  @Override
  public Optional<ObjectNode> firstMessage(String node) {
    return Optional.empty();
  }

  @Override
  public String notReadyReason() {
    return "it sent no hello";
  }

  @Override
  public Interpretation interpret(String node, ObjectNode message) {
    for (String field : List.of("src", "dst", "leader", "type")) {
      if (!message.path(field).isString()) {
        return new Interpretation.Invalid("sent a message without the text field '" + field + "'");
      }
    }
    for (String field : List.of("src", "dst", "leader")) {
      if (!message.path(field).asString("").matches(ID_PATTERN)) {
        return new Interpretation.Invalid(
            "sent a message whose '" + field + "' does not have four hexadecimal digits");
      }
    }
    sawWrongSrc |= !message.path("src").asString("").equals(id(node));
    synchronized (reportedLeaderByNode) {
      reportedLeaderByNode.remove(node); // So that the put moves the node to the end.
      reportedLeaderByNode.put(node, message.path("leader").asString(""));
    }
    if (message.path("type").asString("").equals("hello")) {
      return new Interpretation.Ready();
    }
    String target = message.path("dst").asString("");
    if (target.equals(BROADCAST)) {
      return new Interpretation.Forward(
          nodes.stream().filter(other -> !other.equals(node)).toList());
    }
    return namesById.containsKey(target)
        ? new Interpretation.Forward(List.of(namesById.get(target)))
        : new Interpretation.Invalid("sent a message to unknown node " + target);
  }

  @Override
  public Client openClient(int process, MessageNetwork network) {
    String name = "client-" + process;
    String id = "%04X".formatted(FIRST_CLIENT_ID + process % CLIENT_ID_COUNT);
    namesById.put(id, name);
    return new Cs3700Client(name, id, process, network);
  }

  ObjectNode message(String source, String target, String type) {
    return JsonTrees.newObject()
        .put("src", source)
        .put("dst", target)
        .put("leader", lastReportedLeaderId())
        .put("type", type);
  }

  /** The most recently reported leader id. */
  String lastReportedLeaderId() {
    return List.copyOf(reportedLeaders().values()).reversed().stream()
        .filter(id -> !id.equals(NO_LEADER))
        .findFirst()
        .orElse(NO_LEADER);
  }

  /**
   * Reports a wrong {@code src}, which the course's simulator tolerates. Some replicas answer a
   * broadcast by copying its {@code dst} into {@code src}.
   */
  @Override
  public List<String> remarks() {
    return sawWrongSrc
        ? List.of(
            "the program sent messages whose 'src' is not the id of the replica; the course's"
                + " simulator tolerates that")
        : List.of();
  }

  /** The nodes that claim to be leader, sorted by most followers, then by most recent message. */
  @Override
  public List<String> primaries() {
    Map<String, String> reportedLeaders = reportedLeaders();
    return List.copyOf(reportedLeaders.keySet()).reversed().stream()
        .filter(node -> id(node).equals(reportedLeaders.get(node)))
        .sorted(
            Comparator.comparingInt(
                node -> -Collections.frequency(reportedLeaders.values(), id(node))))
        .toList();
  }

  /** Returns a copy of {@link #reportedLeaderByNode}; thread-safe. */
  private Map<String, String> reportedLeaders() {
    synchronized (reportedLeaderByNode) {
      return new LinkedHashMap<>(reportedLeaderByNode);
    }
  }

  /**
   * A client of CS3700 replicas; it sends each request to the last known leader.
   *
   * <p>Like the course's own clients, it avoids replicas that have exited. A redirected {@code get}
   * is retried. A redirected or failed {@code put} has an unknown outcome, since a deposed leader
   * may redirect a request that other replicas commit later. Counting such a put as failed would
   * cause false alarms for correct replicas.
   */
  private final class Cs3700Client implements Client {
    /** The maximum number of redirects that a read follows; reached only during an election. */
    private static final int REDIRECTS_MAX = 3;

    private final String name; // in Minos's message network
    private final String id; // in the messages of the course's protocol
    private final int process;
    private final MessageNetwork network;
    private @Nullable RequestInFlight pending;

    /** The id of the leader according to the last response. */
    private String lastLeaderId = NO_LEADER;

    private record RequestInFlight(
        String messageId, Op op, String node, int redirects, Consumer<Completion> done) {
      boolean isRead() {
        return op.f().equals("read");
      }
    }

    Cs3700Client(String name, String id, int process, MessageNetwork network) {
      this.name = name;
      this.id = id;
      this.process = process;
      this.network = network;
      network.register(name, this::receive);
    }

    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      send(
          invocation,
          chooseReplica(process, lastLeaderId, network::hasReceiver),
          /* redirects= */ 0,
          done);
    }

    private void send(Op op, String node, int redirects, Consumer<Completion> done) {
      RequestInFlight request =
          new RequestInFlight("M" + nextMessageId++, op, node, redirects, done);
      pending = request;
      ObjectNode message =
          message(id, id(node), request.isRead() ? "get" : "put")
              .put("MID", request.messageId)
              .put("key", String.valueOf(op.key()));
      if (!request.isRead()) {
        message.put("value", String.valueOf(op.value()));
      }
      network.send(name, node, message);
    }

    private void receive(ObjectNode message) {
      RequestInFlight request = pending;
      if (request == null || !request.messageId.equals(message.path("MID").asString(""))) {
        return; // a late answer, or a duplicate
      }
      pending = null;
      lastLeaderId = message.path("leader").asString("");
      Optional<String> leader = replicaWithId(lastLeaderId);
      String type = message.path("type").asString("");
      JsonNode returned = message.path("value");
      switch (type) {
        case "ok" -> {
          Object value =
              request.isRead()
                  ? parseValue(returned.isNull() ? "null" : returned.asString(""))
                  : request.op.value();
          request.done.accept(new Completion(Op.Type.OK, value, Map.of("node", request.node)));
        }
        case "redirect" -> {
          // Followers redirect to a killed leader until the next election; a request to it would
          // hang.
          boolean isLeaderRunning = leader.isPresent() && network.hasReceiver(leader.get());
          if (request.isRead() && isLeaderRunning && request.redirects < REDIRECTS_MAX) {
            send(request.op, leader.get(), request.redirects + 1, request.done);
          } else {
            completeWithError(request, "redirected to " + leader.orElse("no replica"));
          }
        }
        case "fail" -> completeWithError(request, "the replica answered fail");
        default -> completeWithError(request, "unexpected answer of type '" + type + "'");
      }
    }

    /** Parses a number if possible; otherwise returns the string, or null for the empty string. */
    private static @Nullable Object parseValue(String text) {
      if (text.isEmpty()) {
        return null;
      }
      try {
        return Long.valueOf(text);
      } catch (NumberFormatException e) {
        return text;
      }
    }

    private void completeWithError(RequestInFlight request, String why) {
      request.done.accept(
          new Completion(
              request.isRead() ? Op.Type.FAIL : Op.Type.INFO,
              request.op.value(),
              Map.of("error", why, "node", request.node)));
    }

    @Override
    public void close() {
      network.unregister(name);
    }
  }
}
