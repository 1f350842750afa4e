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
 * A node of a Maelstrom cluster as a pure state machine: receives and returns JSON lines, without
 * streams and clock. Every request, reads included, goes through the log. A node that does not lead
 * forwards requests to the leader, and answers once it has applied them itself.
 */
final class MaelstromNode implements InMemoryServer.Callbacks {
  private static final int TEMPORARILY_UNAVAILABLE = 11;
  private static final String RAFT = "raft";
  private static final String PROPOSE = "propose";
  private static final String DATA = "data";

  private final NodeId self;
  private final InMemoryServer server;
  private final Consumer<String> out;
  private final MaelstromKvState store = new MaelstromKvState();

  /** The clients that wait for an answer of this node, by the number of the request. */
  private final Map<Integer, Client> clients = new HashMap<>();

  /**
   * Commands that were passed to the core and whose outcome is not known yet, by their numbers in
   * the core.
   */
  private final Map<Long, Payload> proposed = new HashMap<>();

  /**
   * Applied requests of each node: the network may duplicate a forwarded request, which must take
   * effect once.
   */
  private final Map<String, BitSet> appliedByNode = new HashMap<>();

  private int nextRequestNumber;
  private long lastProposalNumber;

  /** The receiver of an answer. */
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
   * Handles a message of a client or node.
   *
   * @throws IllegalArgumentException with one line if it is invalid
   */
  void receive(JsonFields message) {
    String source = message.string("src");
    JsonFields body = message.object("body");
    switch (body.string("type")) {
      case RAFT ->
          server.step(
              new Event.Received(new NodeId(source), MessageCodec.fromBase64(body.string(DATA))));
      case PROPOSE -> propose(new Payload(Base64.getDecoder().decode(body.string(DATA))));
      default -> {
        clients.put(nextRequestNumber, new Client(source, body.json("msg_id")));
        propose(new MaelstromRequest(self.name(), nextRequestNumber++, body.toString()).encode());
      }
    }
  }

  private void propose(Payload command) {
    proposed.put(++lastProposalNumber, command);
    server.step(new Event.Proposed(lastProposalNumber, command));
  }

  @Override
  public void apply(Entry entry, OptionalLong request) {
    request.ifPresent(proposed::remove);
    if (entry.kind() != Entry.Kind.COMMAND) {
      return;
    }
    MaelstromRequest clientRequest = MaelstromRequest.decode(entry.payload());
    BitSet appliedNumbers =
        appliedByNode.computeIfAbsent(clientRequest.node(), node -> new BitSet());
    if (!appliedNumbers.get(clientRequest.number())) {
      appliedNumbers.set(clientRequest.number());
      answer(clientRequest, store.execute(JsonFields.of(clientRequest.body())));
    }
  }

  /** Answers requests that this node received itself. */
  private void answer(MaelstromRequest clientRequest, MaelstromReply answer) {
    Client client =
        clientRequest.node().equals(self.name()) ? clients.remove(clientRequest.number()) : null;
    if (client != null) {
      sendLine(client.name(), answer.body(client.requestId()));
    }
  }

  /**
   * Forwards a rejected request to the leader, or tells the client that there is none; drops a
   * request that another node has forwarded.
   */
  @Override
  public void reject(long request) {
    Payload command = proposed.remove(request);
    Optional<NodeId> leader = server.status().leader();
    if (command == null) {
      return;
    }
    MaelstromRequest clientRequest = MaelstromRequest.decode(command);
    if (!clientRequest.node().equals(self.name())) {
      return;
    }
    if (leader.isPresent() && !leader.get().equals(self)) {
      sendLine(
          leader.get().name(), body(PROPOSE, Base64.getEncoder().encodeToString(command.bytes())));
    } else {
      answer(clientRequest, MaelstromReply.error(TEMPORARILY_UNAVAILABLE, "there is no leader"));
    }
  }

  /** Sends no answer: if the request is committed after all, it is answered then. */
  @Override
  public void abandon(long request) {
    proposed.remove(request);
  }

  @Override
  public void serveRead(long request) {
    throw new IllegalStateException("unexpected read: reads must go through the log");
  }

  @Override
  public void send(NodeId to, Message message) {
    sendLine(to.name(), body(RAFT, MessageCodec.toBase64(message)));
  }

  private static String body(String type, String data) {
    return JsonFormatter.of(Map.of("type", type, DATA, data));
  }

  private void sendLine(String target, String body) {
    out.accept(line(self.name(), target, body));
  }

  /** Formats a message. */
  static String line(String source, String target, String body) {
    return "{\"src\":%s,\"dest\":%s,\"body\":%s}"
        .formatted(JsonFormatter.quote(source), JsonFormatter.quote(target), body);
  }
}
