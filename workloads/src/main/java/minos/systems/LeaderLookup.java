package minos.systems;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import minos.cluster.FaultNotInjected;
import minos.host.cluster.Servers;
import minos.host.net.HostHttp;

/** Finds the leader by asking all nodes for their status over HTTP. */
public final class LeaderLookup implements AutoCloseable {
  /** A node that takes longer is down or paused. */
  private static final Duration PATIENCE = Duration.ofMillis(400);

  private final Map<String, InetSocketAddress> endpoints;
  private final StatusRequest status;
  private final Servers servers;
  private final int port;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(PATIENCE).build();

  /**
   * @param endpoints HTTP address of each node, by its name
   * @param within used for nodes that are partitioned from their clients
   */
  public LeaderLookup(
      Map<String, InetSocketAddress> endpoints, StatusRequest status, ContainerHttp within) {
    this(endpoints, status, within.containers(), within.port());
  }

  /**
   * @param port of the endpoint on the host of a node
   */
  LeaderLookup(
      Map<String, InetSocketAddress> endpoints, StatusRequest status, Servers servers, int port) {
    this.endpoints = Map.copyOf(endpoints);
    this.status = status;
    this.servers = servers;
    this.port = port;
  }

  /**
   * The HTTP request for the status of a node, and how to find the leader in the answer.
   *
   * @param leaderTerm the term that the node leads; empty if it does not lead
   */
  public record StatusRequest(
      String method, String path, String body, Function<JsonNode, OptionalLong> leaderTerm) {
    public static final StatusRequest ETCD =
        new StatusRequest(
            "POST",
            "/v3/maintenance/status",
            "{}",
            status -> {
              String own = status.path("header").path("member_id").asText();
              return !own.isEmpty() && own.equals(status.path("leader").asText())
                  ? OptionalLong.of(status.path("raftTerm").asLong())
                  : OptionalLong.empty();
            });

    public static final StatusRequest RAFT_KV =
        new StatusRequest(
            "GET",
            "/status",
            "",
            status ->
                status.path("role").asText().equalsIgnoreCase("leader")
                    ? OptionalLong.of(status.path("term").asLong())
                    : OptionalLong.empty());
  }

  private record Claim(String node, long term) {}

  /** The nodes that claim to be leader; the one with the highest term first. */
  public List<String> claimedLeaders() {
    List<CompletableFuture<Optional<Claim>>> asked =
        endpoints.entrySet().stream().map(node -> ask(node.getKey(), node.getValue())).toList();
    return asked.stream()
        .map(CompletableFuture::join)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingLong(Claim::term).reversed())
        .map(Claim::node)
        .toList();
  }

  private CompletableFuture<Optional<Claim>> ask(String node, InetSocketAddress address) {
    return servers.keepsClientsFrom(node)
        ? CompletableFuture.supplyAsync(() -> askFromHost(node), Thread::startVirtualThread)
        : askDirectly(node, address);
  }

  private Optional<Claim> askFromHost(String node) {
    try {
      return claim(
          node,
          new HostHttp(servers.host(node).orElseThrow(), port)
              .ask(status.method(), status.path(), Map.of(), status.body(), PATIENCE)
              .body());
    } catch (FaultNotInjected e) {
      return Optional.empty();
    }
  }

  private CompletableFuture<Optional<Claim>> askDirectly(String node, InetSocketAddress address) {
    URI uri =
        URI.create(
            "http://%s:%d%s"
                .formatted(
                    address.getAddress().getHostAddress(), address.getPort(), status.path()));
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .method(status.method(), BodyPublishers.ofString(status.body()))
            .timeout(PATIENCE)
            .build();
    return http.sendAsync(request, BodyHandlers.ofString())
        .thenApply(response -> claim(node, response.body()))
        .exceptionally(silent -> Optional.empty());
  }

  private Optional<Claim> claim(String node, String body) {
    try {
      OptionalLong term = status.leaderTerm().apply(JSON.readTree(body));
      return term.isPresent() ? Optional.of(new Claim(node, term.getAsLong())) : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
