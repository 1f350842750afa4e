package minos.wire;

import java.util.List;
import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.SubscriptionEnd;
import minos.raft.Entry;
import minos.raft.Message;
import minos.raft.NodeId;

/**
 * A message on a connection: a 4-byte big-endian length, then the content. The connecting side
 * sends {@link Hello} first, then periodic {@link Ping}s. The other side answers each with a {@link
 * Pong}, so that both notice a dead connection.
 */
public sealed interface Frame {
  /** The maximum length of a frame; a longer one closes its connection. */
  int MAX_BYTES = 16 << 20;

  /**
   * The maximum length of a client's request, so that its log entry fits into a frame between
   * servers.
   */
  int MAX_REQUEST_BYTES = 8 << 20;

  /** The maximum length of a frame before the other side has identified itself. */
  int MAX_HELLO_BYTES = 512;

  /** Creates the error that closes a connection if this frame is unexpected. */
  default MalformedBytesException unexpectedError() {
    return new MalformedBytesException("unexpected frame: " + getClass().getSimpleName());
  }

  /**
   * The first frame on a connection, which identifies the connecting side.
   *
   * @param server the connecting server; empty for a client
   * @param to the intended receiver, or empty for any; a mismatch closes the connection
   * @param token the shared secret; may be empty
   */
  record Hello(Optional<Caller> server, Optional<NodeId> to, String token) implements Frame {
    public Hello(Optional<Caller> server, Optional<NodeId> to) {
      this(server, to, /* token= */ "");
    }

    /** Omits the token, since the string may be logged. */
    @Override
    public String toString() {
      return "Hello[server=" + server + ", to=" + to + "]";
    }
  }

  /**
   * The server that opened the connection.
   *
   * @param incarnation the random id of its disk
   * @param address its {@code host:port}, for receivers that do not know it yet
   */
  record Caller(NodeId id, long incarnation, String address) {}

  record Ping() implements Frame {}

  record Pong() implements Frame {}

  /** A message between servers; replies go over another connection. */
  record Peer(Message message) implements Frame {}

  /** A client's request to the cluster; an {@link Answer} carries the response. */
  record Ask(ClientRequest request) implements Frame {}

  record Answer(ClientResponse response) implements Frame {}

  /** An admin request to this one server; an {@link AdminAnswer} carries the response. */
  record Admin(ServerAdminRequest request) implements Frame {}

  record AdminAnswer(ServerAdminResponse response) implements Frame {}

  /**
   * Subscribes the client to all committed entries, in order; at most once per connection.
   *
   * @param from index of the first entry, at least 1; it may not exist yet
   */
  record Subscribe(long from) implements Frame {}

  /** The next committed entries, at least one. */
  record Committed(List<Entry> entries) implements Frame {}

  /** Ends a subscription. */
  record SubscriptionEnded(SubscriptionEnd why) implements Frame {}
}
