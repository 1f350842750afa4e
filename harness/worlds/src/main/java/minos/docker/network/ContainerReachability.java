package minos.docker.network;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;

/**
 * How this machine reaches the containers of an engine: at their own addresses, or at published
 * ports. Published ports are needed if the engine is on another machine or in another network. That
 * is the case with Docker Desktop, with a rootless engine, and if Minos runs in a container that
 * mounts {@code docker.sock}.
 *
 * @param host host of published ports; empty for the containers' own addresses
 */
public record ContainerReachability(String host) {
  public static final ContainerReachability DIRECT = new ContainerReachability("");

  private static final Map<String, ContainerReachability> CACHE_BY_ENDPOINT =
      new ConcurrentHashMap<>();

  /**
   * Finds out how containers can be reached, once for each engine.
   *
   * @throws ClusterFailed if containers cannot be reached at all
   */
  public static ContainerReachability of(Engine engine) throws ClusterFailed {
    String endpoint = engine.endpoint().toString();
    ContainerReachability cached = CACHE_BY_ENDPOINT.get(endpoint);
    if (cached != null) {
      return cached;
    }
    Optional<String> remoteHost = engine.farHost();
    ContainerReachability detected =
        remoteHost.isPresent()
            ? new ContainerReachability(remoteHost.get())
            : new ContainerAddressingProbe(engine).probe();
    CACHE_BY_ENDPOINT.put(endpoint, detected);
    return detected;
  }

  public boolean isDirect() {
    return host.isEmpty();
  }

  /** The address to which published ports are bound; empty for all interfaces. */
  public String bindAddress(Engine engine) {
    return engine.farHost().isPresent() ? "" : host;
  }

  /** Describes the route, for messages. */
  @Override
  public String toString() {
    return isDirect() ? "at their own addresses" : "at published ports of " + host;
  }
}
