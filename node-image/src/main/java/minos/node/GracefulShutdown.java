package minos.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.node.net.ConnectedClients;
import minos.node.replica.Replica;
import minos.raft.NodeId;
import minos.raft.Role;

/**
 * Shuts a server down with little impact on clients: answers pending requests, transfers leadership
 * (Raft dissertation §3.10), and sends all responses before connections close. Each step has a
 * timeout.
 *
 * @param log receives the result of the transfer
 */
record GracefulShutdown(ReplicaLoop loop, ConnectedClients clients, Consumer<String> log) {
  private static final long STEP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long POLL_MILLIS = 5;

  /**
   * Drains pending requests, transfers leadership, and drains again, each with a timeout. The
   * caller must reject new requests meanwhile.
   */
  void drainAndTransfer() throws InterruptedException {
    awaitDrained();
    askOnLoop(GracefulShutdown::transferIfLeader)
        .flatMap(GracefulShutdown::describeTransfer)
        .ifPresent(log);
    awaitDrained();
  }

  private void awaitDrained() throws InterruptedException {
    long deadline = System.nanoTime() + STEP_TIMEOUT_NANOS;
    while (System.nanoTime() < deadline && !isDrained()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  /**
   * Whether all responses were sent. Also true if the event loop is unresponsive, since waiting
   * would not help.
   */
  private boolean isDrained() throws InterruptedException {
    Optional<Integer> pending =
        askOnLoop((replica, answer) -> answer.accept(replica.pendingRequestCount()));
    return pending.isEmpty() || (pending.get() == 0 && clients.areResponsesSent());
  }

  /** Passes the transfer's response to the callback; empty if this server is not the leader. */
  private static void transferIfLeader(
      Replica replica, Consumer<Optional<ClientResponse>> callback) {
    if (replica.status().role() == Role.LEADER) {
      ClusterAdminRequest transferRequest =
          new ClusterAdminRequest.Transfer(/* target= */ Optional.empty());
      replica.onRequest(
          new ClientRequest.Administer(/* id= */ 0, transferRequest),
          response -> callback.accept(Optional.of(response)));
    } else {
      callback.accept(Optional.empty());
    }
  }

  private static Optional<String> describeTransfer(Optional<ClientResponse> answer) {
    return answer.map(response ->
        switch (response) {
          case ClientResponse.Administered(long id, ClusterView cluster) ->
              cluster.leader().map(NodeId::name).orElse("another server") + " is the new leader";
          case ClientResponse.Declined(long id, String why) -> "leadership not transferred: " + why;
          case ClientResponse.Answered other -> other.toString();
          case ClientResponse.Rejected other -> "leadership not transferred: request rejected";
          case ClientResponse.NoSpace other -> other.toString();
          case ClientResponse.Indeterminate other ->
              "gave up its leadership; the next leader is not known yet";
        });
  }

  /** Runs a query on the event loop and returns its answer; empty if there is none in time. */
  private <T> Optional<T> askOnLoop(BiConsumer<Replica, Consumer<T>> query)
      throws InterruptedException {
    CompletableFuture<T> answer = new CompletableFuture<>();
    if (!loop.trySubmit(replica -> query.accept(replica, answer::complete))) {
      return Optional.empty();
    }
    try {
      return Optional.of(answer.get(STEP_TIMEOUT_NANOS, TimeUnit.NANOSECONDS));
    } catch (TimeoutException | ExecutionException e) {
      return Optional.empty();
    }
  }
}
