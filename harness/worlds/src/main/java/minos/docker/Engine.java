package minos.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minos.cluster.ClusterFailed;
import minos.docker.engine.DockerSettings;
import minos.docker.engine.EnginePing;
import minos.docker.engine.SshTunnel;
import org.jspecify.annotations.Nullable;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * A connection to a Docker engine. Uses Testcontainers' settings and client, but skips its start-up
 * checks, which pull a helper image.
 */
public final class Engine implements AutoCloseable {
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

  /** Includes loading the client, which takes many seconds on a busy machine. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  /** Captures the message from an error such as {@code Status 404: {"message":"no such image"}}. */
  private static final String STATUS_WITH_JSON_MESSAGE =
      "(?s)^Status \\d+: \\{.*?\"message\":\"((?:[^\"\\\\]|\\\\.)*)\".*}\\s*$";

  private final DockerClient client;
  private final Route route;
  private final Version version;

  /**
   * The address of an engine.
   *
   * @param endpoint the address as the user gives it
   * @param socket the socket to which the client connects: the endpoint, or an SSH tunnel to it
   * @param host the Docker host; empty for a socket on this machine
   */
  private record Route(URI endpoint, URI socket, Optional<String> host) {
    static Route to(URI endpoint) throws IOException {
      if (!SshTunnel.SCHEME.equals(endpoint.getScheme())) {
        return new Route(endpoint, endpoint, Optional.ofNullable(endpoint.getHost()));
      }
      SshTunnel tunnel = SshTunnel.to(endpoint);
      return new Route(endpoint, tunnel.socket(), Optional.of(tunnel.host()));
    }
  }

  /** No engine responds, perhaps because none is installed. */
  static final class Unreachable extends Exception {
    private Unreachable(String where, @Nullable Throwable cause) {
      super("no Docker engine responds " + where, cause);
    }
  }

  private Engine(Route route, DockerClient client) {
    this.client = client;
    this.route = route;
    this.version = client.versionCmd().exec();
  }

  /**
   * Connects to the engine named by the user's Testcontainers settings, DOCKER_HOST or the Docker
   * context, and otherwise tries the default sockets. An address without an engine fails at once;
   * one that accepts the connection but does not respond fails after three seconds.
   *
   * @throws ClusterFailed if no engine responds; the message lists the tried addresses
   */
  public static Engine connect() throws ClusterFailed {
    try {
      return find();
    } catch (Unreachable e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** Like {@link #connect()}, but throws {@link Unreachable} if no engine responds. */
  static Engine find() throws ClusterFailed, Unreachable {
    Optional<String> missingContext = new DockerSettings(System.getenv()).missingContext();
    if (missingContext.isPresent()) {
      throw new ClusterFailed(
          "unknown Docker context %s; docker context ls lists all".formatted(missingContext.get()));
    }
    try {
      return connect(new DockerSettings(System.getenv()).engines());
    } catch (RuntimeException | ServiceConfigurationError e) {
      throw new ClusterFailed("invalid Docker configuration: " + reason(e), e);
    }
  }

  static Engine connect(List<TransportConfig> engines) throws Unreachable {
    List<String> errors = new ArrayList<>();
    for (TransportConfig engine : engines) {
      URI endpoint = engine.getDockerHost();
      try {
        Route route = Route.to(endpoint);
        Optional<String> error = EnginePing.whyUnreachable(route.socket(), PING_TIMEOUT);
        if (error.isEmpty()) {
          return connectWithTimeout(route, engine);
        }
        errors.add(endpoint + ": " + error.get());
      } catch (IOException e) {
        errors.add(endpoint + ": " + e.getMessage());
      }
    }
    throw new Unreachable("(" + String.join("; ", errors) + ")", /* cause= */ null);
  }

  /** Connects on another thread, since the client has no time limit. */
  private static Engine connectWithTimeout(Route route, TransportConfig engine) throws Unreachable {
    TransportConfig config =
        TransportConfig.builder()
            .dockerHost(route.socket())
            .sslConfig(engine.getSslConfig())
            .build();
    FutureTask<Engine> connection =
        new FutureTask<>(
            () -> new Engine(route, DockerClientProviderStrategy.getClientForConfig(config)));
    Thread.ofPlatform().daemon().name("minos-engine").start(connection);
    try {
      return connection.get(CONNECT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      String why =
          e instanceof TimeoutException
              ? "no response within " + CONNECT_TIMEOUT.toSeconds() + " s"
              : reason(e);
      throw new Unreachable("at " + route.endpoint() + ": " + why, e);
    }
  }

  /** Condenses an engine or client error to one short line. */
  public static String reason(Throwable failure) {
    Throwable root = failure;
    for (Throwable cause = root.getCause(); cause != null; cause = root.getCause()) {
      root = cause;
    }
    String message = root.getMessage();
    return (message == null ? root.getClass().getSimpleName() : message)
        .replaceAll(STATUS_WITH_JSON_MESSAGE, "$1")
        .replace("\\\"", "\"")
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns Docker's Java client; only this package and its subpackages use it. */
  public DockerClient client() {
    return client;
  }

  /** The settings and the state of a container. */
  public InspectContainerResponse inspect(String container) {
    return client.inspectContainerCmd(container).exec();
  }

  public URI endpoint() {
    return route.endpoint();
  }

  /**
   * The remote Docker host; empty if the engine is local. Remote containers are not reachable at
   * their own addresses.
   */
  public Optional<String> farHost() {
    return route.host().filter(host -> !isLocalHost(host));
  }

  private static boolean isLocalHost(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException e) {
      return false;
    }
  }

  public String version() {
    return String.valueOf(version.getVersion());
  }

  public String apiVersion() {
    return String.valueOf(version.getApiVersion());
  }

  public String kernel() {
    return String.valueOf(version.getKernelVersion());
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the connection to " + endpoint(), e);
    }
  }
}
