package minos.systems;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import minos.cluster.FaultNotInjected;
import minos.docker.NodeControl;
import minos.host.cluster.Servers;
import minos.host.net.HostHttp;

/** Sends commands for fault injection to the admin endpoint of a node of the reference store. */
final class HttpNodeControl implements NodeControl {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final String node;
  private final URI uri;
  private final HttpClient http;
  private final Servers servers;

  HttpNodeControl(String node, InetSocketAddress admin, HttpClient http, Servers servers) {
    this.servers = servers;
    this.node = node;
    this.uri =
        URI.create(
            "http://%s:%d/sabotage"
                .formatted(admin.getAddress().getHostAddress(), admin.getPort()));
    this.http = http;
  }

  private HostHttp.Response answer(String order)
      throws FaultNotInjected, IOException, InterruptedException {
    if (servers.keepsClientsFrom(node)) {
      return new HostHttp(servers.host(node).orElseThrow(), RaftKvAdapter.ADMIN_PORT)
          .ask("POST", uri.getPath(), Map.of(), order, PATIENCE);
    }
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(uri)
                .POST(BodyPublishers.ofString(order))
                .timeout(PATIENCE)
                .build(),
            BodyHandlers.ofString());
    return new HostHttp.Response(answer.statusCode(), answer.body());
  }

  private JsonNode post(String order) throws FaultNotInjected {
    try {
      HostHttp.Response answer = answer(order);
      JsonNode json = JSON.readTree(answer.body());
      if (answer.status() != 200 || json == null) {
        throw new FaultNotInjected(
            "%s rejected the fault command '%s': %s".formatted(node, order, answer.body().strip()));
      }
      return json;
    } catch (IOException e) {
      throw new FaultNotInjected(
          "%s gave no valid answer to the fault command '%s': %s".formatted(node, order, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted while sending '" + order + "' to " + node, e);
    }
  }

  @Override
  public Report obey(String order) throws FaultNotInjected {
    JsonNode said = post(order);
    return new Report(
        said.path("disk").asText(),
        said.path("armed").asText(),
        said.path("slowMillis").asLong(),
        said.path("full").asBoolean(),
        said.path("slowed").asLong(),
        said.path("failed").asLong());
  }

  private static Clocks clocks(JsonNode said) {
    return new Clocks(said.path("wallMillis").asLong(), said.path("monotonicNanos").asLong());
  }

  @Override
  public Clocks clocks() throws FaultNotInjected {
    return clocks(post("report"));
  }

  @Override
  public Clocks clocksAfter(long millis) throws FaultNotInjected {
    return clocks(post("wait " + millis));
  }
}
