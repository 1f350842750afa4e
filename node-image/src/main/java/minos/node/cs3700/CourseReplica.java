package minos.node.cs3700;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.node.json.JsonFields;
import minos.node.json.JsonFormatter;
import minos.node.memory.InMemoryServer;
import minos.raft.Entry;
import minos.raft.Event;
import minos.raft.InvariantViolationException;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftConfig;
import minos.raft.RaftRules;
import minos.raft.Role;
import minos.wire.MessageCodec;

/**
 * A replica for the CS3700 course, as a pure state machine: JSON strings in and out, with no socket
 * or clock. All state is in memory, as the course allows, so a replica must not restart.
 *
 * <p>Requests wait until there is a leader. Only the leader that accepted a put answers it: with ok
 * when the put commits, or with a redirect if the leader is deposed first. The course's simulator
 * would count a later leader's answer as a duplicate or an error.
 */
final class CourseReplica implements InMemoryServer.Callbacks {
  /** As a destination, all replicas; as a leader, "unknown". */
  static final String BROADCAST_ID = "FFFF";

  private static final String OK = "ok";
  private static final String REDIRECT = "redirect";
  private static final String RAFT_MESSAGE_FIELD = "data";

  private final NodeId self;
  private final InMemoryServer server;
  private final RaftRules rules;
  private final Consumer<String> sender;
  private final Map<String, String> values = new HashMap<>();
  private final Map<Long, WaitingRequest> waitingRequests = new HashMap<>();
  private long lastRequestNumber;

  /** A request pending in the Raft core. */
  private record WaitingRequest(String client, String messageId, String key) {}

  /**
   * Creates a replica.
   *
   * @param sender sends a message; must not call this replica
   */
  CourseReplica(RaftConfig config, RaftRules rules, long nowNanos, Consumer<String> sender) {
    this.self = config.self();
    this.rules = rules;
    this.server = new InMemoryServer(config, rules, nowNanos, this);
    this.sender = sender;
  }

  /** Sends the message that registers this replica with the network. */
  void sendHello() {
    sender.accept(JsonFormatter.toJson(newMessage(BROADCAST_ID, "hello")));
  }

  void tick(long nanos) {
    server.step(new Event.Tick(nanos));
  }

  long nextDeadlineNanos() {
    return server.nextDeadlineNanos();
  }

  Role role() {
    return server.status().role();
  }

  /**
   * Handles a message from a client or replica.
   *
   * @throws IllegalArgumentException if the message is invalid, with a one-line reason
   */
  void receive(String json) {
    JsonFields message = JsonFields.of(json);
    switch (message.string("type")) {
      case "get" ->
          server.step(new Event.ReadRequested(assignRequestNumber(parseRequest(message))));
      case "put" -> {
        WaitingRequest put = parseRequest(message);
        PutCommand command = new PutCommand(put.key(), message.string("value"));
        server.step(new Event.Proposed(assignRequestNumber(put), command.encode()));
      }
      case "hello" -> {}
      default -> {
        NodeId peer = new NodeId(message.string("src"));
        Message raftMessage = MessageCodec.fromBase64(message.string(RAFT_MESSAGE_FIELD));
        server.step(new Event.Received(peer, raftMessage));
      }
    }
  }

  private static WaitingRequest parseRequest(JsonFields message) {
    return new WaitingRequest(message.string("src"), message.string("MID"), message.string("key"));
  }

  private long assignRequestNumber(WaitingRequest request) {
    waitingRequests.put(++lastRequestNumber, request);
    return lastRequestNumber;
  }

  @Override
  public void apply(Entry entry, OptionalLong request) {
    if (entry.kind() == Entry.Kind.COMMAND) {
      PutCommand put = PutCommand.decode(entry.payload());
      values.put(put.key(), put.value());
    }
    request.ifPresent(number -> respond(number, OK, /* withValue= */ false));
  }

  @Override
  public void serveRead(long request) {
    respond(request, OK, /* withValue= */ true);
  }

  @Override
  public void reject(long request) {
    respond(request, REDIRECT, /* withValue= */ false);
  }

  @Override
  public void abandon(long request) {
    // The leader was deposed before the put committed. Only a planted bug reports success.
    respond(request, rules.reportsSuccessWhenDeposed() ? OK : REDIRECT, /* withValue= */ false);
  }

  private void respond(long request, String type, boolean withValue) {
    WaitingRequest waiting = waitingRequests.remove(request);
    if (waiting != null) {
      Map<String, Object> message = newMessage(waiting.client(), type);
      message.put("MID", waiting.messageId());
      if (withValue) {
        message.put("value", values.getOrDefault(waiting.key(), ""));
      }
      sender.accept(JsonFormatter.toJson(message));
    }
  }

  @Override
  public void send(NodeId to, Message message) {
    Map<String, Object> fields = newMessage(to.name(), message.getClass().getSimpleName());
    fields.put(RAFT_MESSAGE_FIELD, MessageCodec.toBase64(message));
    sender.accept(JsonFormatter.toJson(fields));
  }

  private Map<String, Object> newMessage(String target, String type) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("src", self.name());
    fields.put("dst", target);
    fields.put("leader", server.status().leader().map(NodeId::name).orElse(BROADCAST_ID));
    fields.put("type", type);
    return fields;
  }

  /** A put command in the log. */
  private record PutCommand(String key, String value) {
    Payload encode() {
      return new Payload(new Encoder().string(key).string(value).toBytes());
    }

    static PutCommand decode(Payload payload) {
      try {
        Decoder decoder = new Decoder(payload.bytes());
        return new PutCommand(decoder.string(), decoder.string());
      } catch (MalformedBytesException e) {
        throw new InvariantViolationException("a committed entry is not a put: " + e.getMessage());
      }
    }
  }
}
