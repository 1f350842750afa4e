package minos.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.node.net.HostPort;
import minos.node.net.PeerLinks;
import minos.node.replica.Replica;
import minos.raft.NodeId;
import minos.raft.RaftCore;

/** Answers {@link ServerAdminRequest}s about this server. */
record ServerAdminRequestHandler(PeerLinks peers, ReplicaLoop loop, AtomicBoolean detached) {
  /**
   * Handles a request on the event loop of the server, so that an answer proves that the loop is
   * running.
   */
  void asked(ServerAdminRequest request, Consumer<ServerAdminResponse> answer) {
    if (!loop.offer(replica -> answer.accept(answer(request, replica)))) {
      answer.accept(new ServerAdminResponse.Refused("the server is overloaded; try again later"));
    }
  }

  private ServerAdminResponse answer(ServerAdminRequest request, Replica replica) {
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
    RaftCore.Status core = replica.status();
    Map<NodeId, String> servers = new LinkedHashMap<>();
    for (NodeId member : core.membership().all()) {
      servers.put(member, peers.addressOf(member).map(HostPort::toString).orElse("unknown"));
    }
    return new ServerAdminResponse.ServerStatus(
        core.self(),
        core.term(),
        core.role(),
        core.leader(),
        new ServerAdminResponse.LogIndices(
            replica.firstIndex(),
            core.commitIndex(),
            replica.appliedIndex(),
            core.log().lastIndex()),
        detached.get(),
        servers,
        core.membership().learners());
  }
}
