package minos.app.shell.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.client.socket.ServerAdminClient;
import minos.raft.NodeId;
import minos.raft.Role;
import minos.time.Polling;

/**
 * The status of all servers of a cluster at about the same time.
 *
 * @param statuses status of the servers that answered
 * @param errors why the others did not answer
 */
public record ClusterStatus(
    SortedMap<NodeId, ServerStatus> statuses, SortedMap<NodeId, String> errors) {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(10);

  /** Sorts server names by their numbers: n2 before n10. */
  public static final Comparator<NodeId> BY_NUMBER =
      Comparator.comparingInt((NodeId node) -> node.name().length())
          .thenComparing(Comparator.naturalOrder());

  /** Asks all servers at the same time, and waits at most one second for their answers. */
  public static ClusterStatus query(ShellCluster cluster) {
    Map<NodeId, CompletableFuture<ServerAdminResponse>> answers = new HashMap<>();
    SortedMap<NodeId, ServerStatus> statuses = new TreeMap<>(BY_NUMBER);
    SortedMap<NodeId, String> errors = new TreeMap<>(BY_NUMBER);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster
          .addresses()
          .forEach((node, address) ->
              answers.put(
                  node,
                  CompletableFuture.supplyAsync(
                      () -> requestStatus(cluster.adminClient(STATUS_TIMEOUT), address), threads)));
      answers.forEach((node, answer) -> {
        switch (answer.join()) {
          case ServerStatus status when status.self().equals(node) -> statuses.put(node, status);
          case ServerStatus status -> errors.put(node, "this is the address of " + status.self());
          case ServerAdminResponse.Refused(String why) -> errors.put(node, why);
          case ServerAdminResponse.LogEntries other -> errors.put(node, "unexpected answer");
          case ServerAdminResponse.Done other -> errors.put(node, "unexpected answer");
        }
      });
    }
    return new ClusterStatus(statuses, errors);
  }

  /**
   * Polls the cluster's status until {@code extractor} returns a value; empty after ten seconds.
   */
  public static <T> Optional<T> await(
      ShellCluster cluster, Function<ClusterStatus, Optional<T>> extractor) {
    AtomicReference<Optional<T>> result = new AtomicReference<>(Optional.empty());
    Polling.until(
        AWAIT_TIMEOUT,
        () -> {
          Optional<T> value = extractor.apply(query(cluster));
          result.set(value);
          return value.isPresent();
        });
    return result.get();
  }

  private static ServerAdminResponse requestStatus(
      ServerAdminClient admin, InetSocketAddress address) {
    try {
      return admin.send(address, new ServerAdminRequest.Status());
    } catch (IOException e) {
      return new ServerAdminResponse.Refused(String.valueOf(e.getMessage()));
    }
  }

  /** The names of the voters; empty if no server answers. */
  public Set<NodeId> voters() {
    Set<NodeId> voters = new TreeSet<>();
    mostUpToDate().ifPresent(status -> voters.addAll(status.servers().keySet()));
    voters.removeAll(learners());
    return voters;
  }

  /**
   * The learners, according to the most up-to-date server. A new learner may not know its own role
   * yet.
   */
  public Set<NodeId> learners() {
    return mostUpToDate().map(ServerStatus::learners).orElse(Set.of());
  }

  /** Status of the server with the highest term and, among those, the longest log. */
  private Optional<ServerStatus> mostUpToDate() {
    return statuses.values().stream()
        .max(
            Comparator.comparingLong(ServerStatus::term)
                .thenComparingLong(status -> status.log().lastIndex()));
  }

  /**
   * The leader with the highest term. A partitioned server may still claim leadership in an older
   * term.
   */
  public Optional<ServerStatus> leader() {
    return statuses.values().stream()
        .filter(status -> status.role() == Role.LEADER)
        .max(Comparator.comparingLong(ServerStatus::term));
  }
}
