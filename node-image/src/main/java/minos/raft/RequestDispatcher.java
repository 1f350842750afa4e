package minos.raft;

import java.util.Optional;

/**
 * Dispatches requests of clients and operators. A leader handles them; other servers hold or reject
 * them. During a leadership transfer, a leader takes no request that needs a log entry
 * (dissertation §3.10).
 */
record RequestDispatcher(
    ServerState server,
    LogReplication replication,
    LinearizableReads reads,
    Reconfiguration reconfiguration,
    LeadershipTransfer transfers,
    RequestsAwaitingLeader awaitingLeader) {
  void propose(long request, Payload command) {
    leaderStateUnlessTransferring()
        .ifPresentOrElse(
            leadership -> replication.propose(leadership, request, command),
            () -> awaitingLeader.propose(request, command));
  }

  void read(long request, boolean anywhere) {
    if (server.leaderState().isPresent()) {
      server.leaderState().get().reads().add(new PendingReads.Reader.Own(request));
    } else if (server.rules().asksLeaderBeforeItReads(server.role())) {
      awaitingLeader.read(request, anywhere);
    } else {
      reads.serveHere(request);
    }
  }

  void change(long request, MembershipChange change) {
    leaderStateUnlessTransferring()
        .ifPresentOrElse(
            leadership -> reconfiguration.propose(leadership, request, change),
            () -> reject(request));
  }

  void transfer(long request, Optional<NodeId> target) {
    server
        .leaderState()
        .ifPresentOrElse(
            leadership -> transfers.request(leadership, request, target), () -> reject(request));
  }

  /** Present if this server leads and is not transferring its leadership. */
  private Optional<LeaderState> leaderStateUnlessTransferring() {
    return server.leaderState().filter(leadership -> !transfers.isInProgress());
  }

  private void reject(long request) {
    server.emit(new Effect.Reject(request, server.leader()));
  }
}
