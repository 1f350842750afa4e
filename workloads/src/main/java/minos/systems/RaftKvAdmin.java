package minos.systems;

import static minos.json.JsonTrees.JSON;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import minos.cluster.FaultNotInjected;
import minos.docker.NodeControl;
import minos.host.cluster.Servers;
import minos.host.net.HostHttp;
import minos.time.BlockingWork;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Talks to the admin endpoints of real reference store servers. If a node is partitioned from its
 * clients, and therefore from Minos, requests are sent from the node's own host.
 */
final class RaftKvAdmin implements AutoCloseable {
  static final int PORT = 7001;

  /** A node that takes longer is down or paused. */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(400);

  private final Servers servers;
  private final Map<String, InetSocketAddress> endpoints;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private record Claim(String node, long term) {}

  /** Takes each node's address, as seen from this machine. */
  RaftKvAdmin(Servers servers, Map<String, InetSocketAddress> endpoints) {
    this.servers = servers;
    this.endpoints = Map.copyOf(endpoints);
  }

  /** The nodes that claim to be leader, highest term first. */
  List<String> claimedLeaders() {
    List<CompletableFuture<Optional<Claim>>> pendingClaims =
        endpoints.keySet().stream()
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
      JsonNode status = JSON.readTree(send(node, "GET", "/status", "", STATUS_TIMEOUT).body());
      return status.path("role").asString("").equalsIgnoreCase("leader")
          ? Optional.of(new Claim(node, status.path("term").asLong(0)))
          : Optional.empty();
    } catch (FaultNotInjected | IOException | InterruptedException | RuntimeException e) {
      return Optional.empty();
    }
  }

  NodeControl control(String node) {
    return new HttpNodeControl(node, this);
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param timeout the total time limit for connecting and for the response
   */
  private HostHttp.Response send(
      String node, String method, String path, String body, Duration timeout)
      throws FaultNotInjected, IOException, InterruptedException {
    if (servers.keepsClientsFrom(node)) {
      return new HostHttp(servers.host(node).orElseThrow(), PORT)
          .send(method, path, /* headers= */ Map.of(), body, timeout);
    }
    InetSocketAddress address = Objects.requireNonNull(endpoints.get(node));
    URI uri =
        URI.create(
            "http://" + address.getAddress().getHostAddress() + ":" + address.getPort() + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(timeout);
    HttpResponse<String> response =
        client.send(
            request.method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    return new HostHttp.Response(response.statusCode(), response.body());
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  /** Sends fault injection commands to a reference store node's admin endpoint. */
  private record HttpNodeControl(String node, RaftKvAdmin admin) implements NodeControl {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    private JsonNode post(String command) throws FaultNotInjected {
      try {
        HostHttp.Response answer = admin.send(node, "POST", "/sabotage", command, REQUEST_TIMEOUT);
        JsonNode json = JSON.readTree(answer.body());
        if (answer.status() != 200 || json == null) {
          throw new FaultNotInjected(
              "%s rejected the fault command '%s': %s"
                  .formatted(node, command, answer.body().strip()));
        }
        return json;
      } catch (IOException | JacksonException e) {
        throw new FaultNotInjected(
            "%s gave no valid answer to the fault command '%s': %s".formatted(node, command, e), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new FaultNotInjected("interrupted while sending '" + command + "' to " + node, e);
      }
    }

    /** Makes the node execute a fault command, and returns the resulting state of its faults. */
    @Override
    public Report obey(String command) throws FaultNotInjected {
      JsonNode json = post(command);
      return new Report(
          json.path("disk").asString(""),
          json.path("armed").asString(""),
          json.path("slowMillis").asLong(0),
          json.path("full").asBoolean(false),
          json.path("slowed").asLong(0),
          json.path("failed").asLong(0));
    }

    private static Clocks parseClocks(JsonNode json) {
      return new Clocks(json.path("wallMillis").asLong(0), json.path("monotonicNanos").asLong(0));
    }

    @Override
    public Clocks clocks() throws FaultNotInjected {
      return parseClocks(post("report"));
    }

    @Override
    public Clocks clocksAfter(long millis) throws FaultNotInjected {
      return parseClocks(post("wait " + millis));
    }
  }
}
