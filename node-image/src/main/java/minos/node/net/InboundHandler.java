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
  /** Called when a peer has connected. The Raft core checks whether the peer is a member. */
  void peerConnected(Frame.Caller peer);

  /** Handles a peer's message, or drops it under overload; Raft tolerates message loss. */
  void onMessage(Frame.Caller peer, Frame.Peer message);

  /**
   * Handles a client's request to the cluster.
   *
   * @param callback called exactly once, unless the process dies; must not block
   */
  void onRequest(Frame.Ask frame, Consumer<ClientResponse> callback);

  /**
   * Handles an admin request to this server.
   *
   * @param callback called exactly once, unless the process dies; must not block
   */
  void onRequest(ServerAdminRequest request, Consumer<ServerAdminResponse> callback);

  /** The answer to a subscriber that waits for entries. */
  sealed interface WatchUpdate {
    /** Committed entries, beginning with the requested one. */
    record Entries(List<Entry> entries) implements WatchUpdate {}

    /** The requested entry was compacted; the log now starts at this index. */
    record Compacted(long firstIndex) implements WatchUpdate {}
  }

  /**
   * Requests committed entries from an index on.
   *
   * @param watcher called once, as soon as there is at least one entry; must not block
   * @return false if the server is overloaded; the watcher is then never called
   */
  boolean watchEntries(long from, Consumer<WatchUpdate> watcher);

  /** Cancels {@link #watchEntries}. */
  void cancelWatch(Consumer<WatchUpdate> watcher);
}
