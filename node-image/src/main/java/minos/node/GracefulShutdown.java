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
 * Shuts a server down so that clients notice little: answers pending requests, transfers the
 * leadership (dissertation §3.10), and sends all responses before it closes connections. Each step
 * has a time limit.
 *
 * @param log takes the result of the transfer
 */
record GracefulShutdown(ReplicaLoop loop, ConnectedClients clients, Consumer<String> log) {
  private static final long STEP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long POLL_MILLIS = 5;

  /**
   * Waits until pending requests are answered, transfers the leadership, and waits for the
   * remaining answers; each step has a time limit. New requests must be rejected meanwhile.
   */
  void drainAndTransfer() throws InterruptedException {
    awaitAnswers();
    queryLoop(GracefulShutdown::transfer)
        .flatMap(GracefulShutdown::describeTransfer)
        .ifPresent(log);
    awaitAnswers();
  }

  private void awaitAnswers() throws InterruptedException {
    long deadline = System.nanoTime() + STEP_TIMEOUT_NANOS;
    while (System.nanoTime() < deadline && !isDrained()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  /**
   * Whether all requests are answered and all responses are sent; also true if the loop does not
   * answer, since nothing will be answered then.
   */
  private boolean isDrained() throws InterruptedException {
    Optional<Integer> pending =
        queryLoop((replica, answer) -> answer.accept(replica.pendingRequests()));
    return pending.isEmpty() || (pending.get() == 0 && clients.areResponsesSent());
  }

  private static void transfer(Replica replica, Consumer<Optional<ClientResponse>> answer) {
    if (replica.status().role() == Role.LEADER) {
      ClusterAdminRequest toTheMostUpToDate = new ClusterAdminRequest.Transfer(Optional.empty());
      replica.request(
          new ClientRequest.Administer(0, toTheMostUpToDate),
          response -> answer.accept(Optional.of(response)));
    } else {
      answer.accept(Optional.empty());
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
  private <T> Optional<T> queryLoop(BiConsumer<Replica, Consumer<T>> query)
      throws InterruptedException {
    CompletableFuture<T> answer = new CompletableFuture<>();
    if (!loop.offer(replica -> query.accept(replica, answer::complete))) {
      return Optional.empty();
    }
    try {
      return Optional.of(answer.get(STEP_TIMEOUT_NANOS, TimeUnit.NANOSECONDS));
    } catch (TimeoutException | ExecutionException e) {
      return Optional.empty();
    }
  }
}
