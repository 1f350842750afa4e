package minos.systems;

import java.time.Duration;
import java.util.Map;
import minos.cluster.FaultNotInjected;
import minos.docker.Containers;
import minos.host.net.HostHttp;

/**
 * Sends HTTP requests to a node from inside its own container.
 *
 * <p>This lets Minos observe a node that is partitioned from its clients, and therefore from Minos.
 */
public record ContainerHttp(Containers containers, int port) {
  /** The status and the body of a response. */
  public record Answer(int status, String body) {}

  /**
   * Whether a partition between clients and this node is active, so that requests must be sent
   * inside the container.
   */
  public boolean isNeeded(String node) {
    return containers.keepsClientsFrom(node);
  }

  /**
   * Sends a request without additional headers.
   *
   * @throws FaultNotInjected if the node does not answer in time
   */
  public Answer ask(String node, String method, String path, String body, Duration timeout)
      throws FaultNotInjected {
    return ask(node, method, path, Map.of(), body, timeout);
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param path the path, including the query
   * @param headers headers in addition to Host and Content-Length
   * @throws FaultNotInjected if the node does not answer in time
   */
  public Answer ask(
      String node,
      String method,
      String path,
      Map<String, String> headers,
      String body,
      Duration timeout)
      throws FaultNotInjected {
    HostHttp.Response response =
        new HostHttp(containers.host(node).orElseThrow(), port)
            .send(method, path, headers, body, timeout);
    return new Answer(response.status(), response.body());
  }
}
