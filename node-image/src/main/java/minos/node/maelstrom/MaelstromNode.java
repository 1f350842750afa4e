package minos.node.maelstrom;

import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import minos.node.json.JsonFields;
import minos.node.json.JsonFormatter;
import minos.node.memory.InMemoryServer;
import minos.raft.Entry;
import minos.raft.Event;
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
}
