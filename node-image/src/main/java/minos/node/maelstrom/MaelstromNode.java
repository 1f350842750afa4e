package minos.node.maelstrom;

import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
import minos.wire.MessageCodec;

/**
 * A Maelstrom node as a pure state machine: JSON lines in and out, with no streams or clock. Every
 * request, reads included, goes through the log. A follower forwards requests to the leader, and
 * replies after applying them locally.
 */
final class MaelstromNode implements InMemoryServer.Callbacks {
  private static final int TEMPORARILY_UNAVAILABLE = 11; // Maelstrom's error code
  private static final String RAFT_MESSAGE_TYPE = "raft";
  private static final String FORWARDED_REQUEST_TYPE = "propose";
  private static final String DATA_FIELD = "data";

  private final NodeId self;
  private final InMemoryServer server;
  private final Consumer<String> out;
  private final MaelstromKvState store = new MaelstromKvState();

  /** The clients awaiting a reply from this node, by request number. */
  private final Map<Integer, Client> waitingClients = new HashMap<>();

  /**
   * Commands proposed to the Raft core whose outcome is not known yet, by proposal number. The
   * callbacks receive this number as {@code request}.
   */
  private final Map<Long, Payload> proposals = new HashMap<>();

  /**
   * Applied request numbers by node, for deduplication: the network may duplicate a forwarded
   * request.
   */
  private final Map<String, BitSet> appliedByNode = new HashMap<>();

  private int nextRequestNumber;
  private long lastProposalNumber;

  /** The recipient of a reply. */
  private record Client(String name, String requestId) {}

  MaelstromNode(RaftConfig config, RaftRules rules, long nowNanos, Consumer<String> out) {
    this.self = config.self();
    this.out = out;
    this.server = new InMemoryServer(config, rules, nowNanos, this);
  }

  void tick(long nanos) {
    server.step(new Event.Tick(nanos));
  }

  long nextDeadlineNanos() {
    return server.nextDeadlineNanos();
  }

  /**
   * Handles a message from a client or node.
   *
   * @throws IllegalArgumentException if the message is invalid, with a one-line reason
   */
  void receive(JsonFields message) {
    String source = message.string("src");
    JsonFields body = message.object("body");
    switch (body.string("type")) {
      case RAFT_MESSAGE_TYPE ->
          server.step(
              new Event.Received(
                  new NodeId(source), MessageCodec.fromBase64(body.string(DATA_FIELD))));
      case FORWARDED_REQUEST_TYPE ->
          propose(new Payload(Base64.getDecoder().decode(body.string(DATA_FIELD))));
      default -> { // a client's request
        waitingClients.put(nextRequestNumber, new Client(source, body.rawJson("msg_id")));
        propose(new MaelstromRequest(self.name(), nextRequestNumber++, body.toString()).encode());
      }
    }
  }

  private void propose(Payload command) {
    proposals.put(++lastProposalNumber, command);
    server.step(new Event.Proposed(lastProposalNumber, command));
  }

  @Override
  public void apply(Entry entry, OptionalLong request) {
    request.ifPresent(proposals::remove);
    if (entry.kind() != Entry.Kind.COMMAND) {
      return;
    }
    MaelstromRequest clientRequest = MaelstromRequest.decode(entry.payload());
    BitSet appliedNumbers =
        appliedByNode.computeIfAbsent(clientRequest.node(), node -> new BitSet());
    if (!appliedNumbers.get(clientRequest.number())) {
      appliedNumbers.set(clientRequest.number());
      replyIfLocal(clientRequest, store.execute(JsonFields.of(clientRequest.body())));
    }
  }

  /** Whether the client sent its request to this node. */
  private boolean isLocal(MaelstromRequest clientRequest) {
    return clientRequest.node().equals(self.name());
  }

  private void replyIfLocal(MaelstromRequest clientRequest, MaelstromReply reply) {
    if (!isLocal(clientRequest)) {
      return;
    }
    Client client = waitingClients.remove(clientRequest.number());
    if (client != null) {
      sendLine(client.name(), reply.body(client.requestId()));
    }
  }

  /**
   * Forwards a rejected request to the leader, or fails it if no leader is known. Drops a request
   * that another node has forwarded to this one.
   */
  @Override
  public void reject(long request) {
    Payload command = proposals.remove(request);
    Optional<NodeId> leader = server.status().leader();
    if (command == null) {
      return;
    }
    MaelstromRequest clientRequest = MaelstromRequest.decode(command);
    if (!isLocal(clientRequest)) {
      return;
    }
    if (leader.isPresent() && !leader.get().equals(self)) {
      sendLine(
          leader.get().name(),
          body(FORWARDED_REQUEST_TYPE, Base64.getEncoder().encodeToString(command.bytes())));
    } else {
      replyIfLocal(
          clientRequest, MaelstromReply.error(TEMPORARILY_UNAVAILABLE, "there is no leader"));
    }
  }

  /** Sends no reply now; the client gets one if the request commits later. */
  @Override
  public void abandon(long request) {
    proposals.remove(request);
  }

  @Override
  public void serveRead(long request) {
    throw new IllegalStateException("unexpected read: reads must go through the log");
  }

  @Override
  public void send(NodeId to, Message message) {
    sendLine(to.name(), body(RAFT_MESSAGE_TYPE, MessageCodec.toBase64(message)));
  }

  private static String body(String type, String data) {
    return JsonFormatter.toJson(Map.of("type", type, DATA_FIELD, data));
  }

  private void sendLine(String target, String body) {
    out.accept(formatLine(self.name(), target, body));
  }

  /** Formats a message. */
  static String formatLine(String source, String target, String body) {
    return "{\"src\":%s,\"dest\":%s,\"body\":%s}"
        .formatted(JsonFormatter.quote(source), JsonFormatter.quote(target), body);
  }

  /**
   * A client request in the log, with the name of the node that must answer it.
   *
   * @param number the number of the request at that node, from 0
   * @param body the body as the client sent it
   */
  private record MaelstromRequest(String node, int number, String body) {
    Payload encode() {
      return new Payload(new Encoder().string(node).varint(number).string(body).toBytes());
    }

    static MaelstromRequest decode(Payload payload) {
      try {
        Decoder decoder = new Decoder(payload.bytes());
        return new MaelstromRequest(decoder.string(), (int) decoder.varint(), decoder.string());
      } catch (MalformedBytesException e) {
        throw new InvariantViolationException(
            "a committed entry is not a request: " + e.getMessage());
      }
    }
  }

  /** The keys and values of a Maelstrom node, stored as raw JSON strings. */
  private static final class MaelstromKvState {
    // Error codes of Maelstrom's protocol.
    private static final int NOT_SUPPORTED = 10;
    private static final int MALFORMED_REQUEST = 12;
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;

    private final Map<String, String> values = new HashMap<>();

    /**
     * Executes a committed request. A malformed request gets an error reply, since it must not
     * crash the node.
     */
    MaelstromReply execute(JsonFields request) {
      try {
        return dispatch(request);
      } catch (IllegalArgumentException e) {
        return MaelstromReply.error(MALFORMED_REQUEST, String.valueOf(e.getMessage()));
      }
    }

    private MaelstromReply dispatch(JsonFields request) {
      return switch (request.string("type")) {
        case "read" -> read(request.rawJson("key"));
        case "write" -> {
          values.put(request.rawJson("key"), request.rawJson("value"));
          yield MaelstromReply.ok("write");
        }
        case "cas" -> compareAndSet(request.rawJson("key"), request);
        default ->
            MaelstromReply.error(
                NOT_SUPPORTED, "unknown type of request: " + request.string("type"));
      };
    }

    private MaelstromReply read(String key) {
      String current = values.get(key);
      return current == null ? noSuchKey(key) : MaelstromReply.read(current);
    }

    private MaelstromReply compareAndSet(String key, JsonFields request) {
      String current = values.get(key);
      boolean mayCreate = request.find("create_if_not_exists").equals(Optional.of("true"));
      if (current == null && !mayCreate) {
        return noSuchKey(key);
      }
      String expected = request.rawJson("from");
      if (current != null && !current.equals(expected)) {
        return MaelstromReply.error(
            PRECONDITION_FAILED, "expected " + expected + ", found " + current);
      }
      values.put(key, request.rawJson("to"));
      return MaelstromReply.ok("cas");
    }

    private static MaelstromReply noSuchKey(String key) {
      return MaelstromReply.error(KEY_DOES_NOT_EXIST, "key does not exist: " + key);
    }
  }

  /**
   * A node's answer to a client.
   *
   * @param fields the JSON fields other than the type and the id, each preceded by a comma
   */
  record MaelstromReply(String type, String fields) {
    static MaelstromReply ok(String type) {
      return new MaelstromReply(type + "_ok", /* fields= */ "");
    }

    /**
     * Creates the reply to a successful read.
     *
     * @param value the value as JSON
     */
    static MaelstromReply read(String value) {
      return new MaelstromReply("read_ok", ",\"value\":" + value);
    }

    /**
     * Creates an error reply.
     *
     * @param code an error code of Maelstrom's protocol
     */
    static MaelstromReply error(int code, String text) {
      return new MaelstromReply(
          "error", ",\"code\":" + code + ",\"text\":" + JsonFormatter.quote(text));
    }

    /** The body of the message as JSON. */
    String body(String requestId) {
      return "{\"type\":\"%s\",\"in_reply_to\":%s%s}".formatted(type, requestId, fields);
    }
  }
}
