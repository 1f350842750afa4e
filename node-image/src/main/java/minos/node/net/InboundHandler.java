package minos.node.net;

import java.util.List;
import java.util.function.Consumer;
import minos.client.ClientResponse;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.raft.Entry;
import minos.wire.Frame;

/** Handles the messages and requests that arrive over a server's connections. */
public interface InboundHandler {
  /** Called when a server has connected; the protocol decides whether it is a member. */
  void peerConnected(Frame.Caller peer);

  /** Handles a message of a peer; drops it if the server is overloaded, as a network may do. */
  void received(Frame.Caller peer, Frame.Peer message);

  /**
   * Handles a client's request to the cluster.
   *
   * @param answer called exactly once, unless the process ends before; must not block
   */
  void request(Frame.Ask ask, Consumer<ClientResponse> answer);

  /**
   * Handles a request about this server.
   *
   * @param answer called exactly once, unless the process ends before; must not block
   */
  void request(ServerAdminRequest request, Consumer<ServerAdminResponse> answer);

  /** The answer to a subscriber that waits for entries. */
  sealed interface News {
    /** Committed entries, beginning with the requested one. */
    record Entries(List<Entry> entries) implements News {}

    /** The requested entry is no longer in the log, which begins with this index. */
    record Compacted(long first) implements News {}
  }

  /**
   * Requests committed entries from an index on.
   *
   * @param watcher called once, as soon as there is at least one entry; must not block
   * @return false if the server is overloaded; the callback is then never called
   */
  boolean awaitEntries(long from, Consumer<News> watcher);

  /** Cancels {@link #awaitEntries}. */
  void cancel(Consumer<News> watcher);
}
