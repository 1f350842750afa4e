package minos.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.node.admin.ServerCounters;
import minos.node.net.HostPort;
import minos.node.net.InboundHandler;
import minos.node.net.PeerLinks;
import minos.node.replica.Replica;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.wire.Frame;
import minos.wire.FrameSizeEstimate;

/**
 * Passes messages and requests from connections to the server's event loop.
 *
 * @param detached whether an admin request has cut this server off from all other servers
 * @param shuttingDown if true, client requests are rejected
 */
record InboundDispatcher(
    PeerLinks peers,
    ReplicaLoop loop,
    AtomicBoolean detached,
    ServerCounters counters,
    BooleanSupplier shuttingDown)
    implements InboundHandler {
  @Override
  public void peerConnected(Frame.Caller peer) {
    peers.peerConnected(peer);
  }

  @Override
  public void onMessage(Frame.Caller peer, Frame.Peer frame) {
    Message message = frame.message();
    // If the loop is overloaded, the message is lost, as in a network.
    boolean ignored =
        loop.tryEnqueue(
            FrameSizeEstimate.bytes(frame),
            replica -> replica.onMessage(peer.id(), peer.incarnation(), message));
  }

  @Override
  public void onRequest(Frame.Ask frame, Consumer<ClientResponse> callback) {
    ClientRequest request = frame.request();
    long start = System.nanoTime();
    Consumer<ClientResponse> countingCallback =
        response -> {
          counters.recordResponse(request, response, System.nanoTime() - start);
          callback.accept(response);
        };
    Optional<String> addressError = PeerLinks.findAddressError(request);
    if (addressError.isPresent()) {
      countingCallback.accept(new ClientResponse.Declined(request.id(), addressError.get()));
      return;
    }
    boolean isEnqueued =
        !shuttingDown.getAsBoolean()
            && loop.tryEnqueue(
                FrameSizeEstimate.bytes(frame),
                replica -> replica.onRequest(request, countingCallback));
    if (!isEnqueued) {
      countingCallback.accept(
          new ClientResponse.Rejected(request.id(), /* leader= */ Optional.empty()));
    }
  }

  @Override
  public void onRequest(ServerAdminRequest request, Consumer<ServerAdminResponse> callback) {
    // Run on the event loop, so that a response proves the loop is alive.
    if (!loop.trySubmit(replica -> callback.accept(handleAdmin(request, replica)))) {
      callback.accept(new ServerAdminResponse.Refused("the server is overloaded; try again later"));
    }
  }

  @Override
  public boolean watchEntries(long from, Consumer<WatchUpdate> watcher) {
    return loop.trySubmit(replica -> replica.watchers().add(from, watcher));
  }

  @Override
  public void cancelWatch(Consumer<WatchUpdate> watcher) {
    // If the loop is overloaded, the watcher stays until the next committed entry removes it.
    boolean ignored = loop.trySubmit(replica -> replica.watchers().remove(watcher));
  }

  private ServerAdminResponse handleAdmin(ServerAdminRequest request, Replica replica) {
    return switch (request) {
      case ServerAdminRequest.Status() -> status(replica);
      case ServerAdminRequest.Entries(long from, int max) ->
          new ServerAdminResponse.LogEntries(
              replica.status().commitIndex(), replica.entries(from, max));
      case ServerAdminRequest.Detach() -> {
        detached.set(true);
        yield new ServerAdminResponse.Done();
      }
      case ServerAdminRequest.Attach() -> {
        detached.set(false);
        yield new ServerAdminResponse.Done();
      }
    };
  }

  private ServerAdminResponse status(Replica replica) {
    RaftCore.Status raftStatus = replica.status();
    Map<NodeId, String> addresses = new LinkedHashMap<>();
    for (NodeId member : raftStatus.membership().all()) {
      addresses.put(member, peers.addressOf(member).map(HostPort::toString).orElse("unknown"));
    }
    return new ServerAdminResponse.ServerStatus(
        raftStatus.self(),
        raftStatus.term(),
        raftStatus.role(),
        raftStatus.leader(),
        new ServerAdminResponse.LogIndices(
            raftStatus.log().firstIndex(),
            raftStatus.commitIndex(),
            replica.appliedIndex(),
            raftStatus.log().lastIndex()),
        detached.get(),
        addresses,
        raftStatus.membership().learners());
  }
}
