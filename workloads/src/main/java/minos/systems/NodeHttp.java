package minos.systems;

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
import java.util.Objects;
import minos.cluster.FaultNotInjected;
import minos.host.cluster.Servers;
import minos.host.net.HostHttp;

/**
 * Sends HTTP requests to nodes. If a node is partitioned from its clients, sends them from the
 * node's own host.
 *
 * @param endpoints each node's address, as seen from this machine
 * @param port the port on which each node listens, as seen on its own host
 */
record NodeHttp(
    Map<String, InetSocketAddress> endpoints, Servers servers, int port, HttpClient client) {
  NodeHttp(Map<String, InetSocketAddress> endpoints, Servers servers, int port) {
    this(
        Map.copyOf(endpoints),
        servers,
        port,
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param timeout the total time limit for connecting and for the response
   */
  HostHttp.Response send(String node, String method, String path, String body, Duration timeout)
      throws FaultNotInjected, IOException, InterruptedException {
    if (servers.keepsClientsFrom(node)) {
      return new HostHttp(servers.host(node).orElseThrow(), port)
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
}
