package minos.systems;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import minos.cluster.FaultNotInjected;
import minos.time.BlockingWork;

/** Finds the leader by asking all nodes for their status over HTTP. */
public final class LeaderLookup implements AutoCloseable {
  /** A node that takes longer is down or paused. */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(400);

  private final NodeHttp http;
  private final StatusRequest statusRequest;

  /**
   * Creates a lookup for nodes in containers.
   *
   * @param endpoints HTTP address of each node, by its name
   * @param containerHttp reaches a node from inside its container, if it is partitioned from its
   *     clients
   */
  public LeaderLookup(
      Map<String, InetSocketAddress> endpoints,
      StatusRequest statusRequest,
      ContainerHttp containerHttp) {
    this(new NodeHttp(endpoints, containerHttp.containers(), containerHttp.port()), statusRequest);
  }

  /** Creates a lookup that closes the given HTTP client when it is closed. */
  LeaderLookup(NodeHttp http, StatusRequest statusRequest) {
    this.http = http;
    this.statusRequest = statusRequest;
  }

  /**
   * The HTTP request for a node's status, and how to interpret the response.
   *
   * @param leaderTerm extracts the node's term; empty if the node is not the leader
   */
  public record StatusRequest(
      String method, String path, String body, Function<JsonNode, OptionalLong> leaderTerm) {
    public static final StatusRequest ETCD =
        new StatusRequest(
            "POST",
            "/v3/maintenance/status",
            "{}",
            status -> {
              String memberId = status.path("header").path("member_id").asText();
              boolean isLeader =
                  !memberId.isEmpty() && memberId.equals(status.path("leader").asText());
              return isLeader
                  ? OptionalLong.of(status.path("raftTerm").asLong())
                  : OptionalLong.empty();
            });

    public static final StatusRequest RAFT_KV =
        new StatusRequest(
            "GET",
            "/status",
            /* body= */ "",
            status ->
                status.path("role").asText().equalsIgnoreCase("leader")
                    ? OptionalLong.of(status.path("term").asLong())
                    : OptionalLong.empty());
  }

  private record Claim(String node, long term) {}

  /** The nodes that claim to be leader, highest term first. */
  public List<String> claimedLeaders() {
    List<CompletableFuture<Optional<Claim>>> pendingClaims =
        http.endpoints().keySet().stream()
            .map(node -> CompletableFuture.supplyAsync(() -> fetchClaim(node), BlockingWork::start))
            .toList();
    return pendingClaims.stream()
        .map(CompletableFuture::join)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingLong(Claim::term).reversed())
        .map(Claim::node)
        .toList();
  }

  /** Empty if the node does not lead, or does not answer. */
  private Optional<Claim> fetchClaim(String node) {
    try {
      String body =
          http.send(
                  node,
                  statusRequest.method(),
                  statusRequest.path(),
                  statusRequest.body(),
                  STATUS_TIMEOUT)
              .body();
      OptionalLong term = statusRequest.leaderTerm().apply(JSON.readTree(body));
      return term.isPresent() ? Optional.of(new Claim(node, term.getAsLong())) : Optional.empty();
    } catch (FaultNotInjected | IOException | InterruptedException | RuntimeException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    http.client().shutdownNow();
  }
}
