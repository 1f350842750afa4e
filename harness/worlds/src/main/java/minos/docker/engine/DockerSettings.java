package minos.docker.engine;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import minos.json.JsonTrees;
import minos.text.Sha256;
import minos.time.Attempt;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;
import tools.jackson.core.JacksonException;

/**
 * Finds the Docker engine from the Testcontainers and Docker settings. Covers the cases where the
 * Java client differs from the docker CLI.
 *
 * @param environment the environment variables
 */
public record DockerSettings(Map<String, String> environment) {
  private static final int DEFAULT_PORT = 2375;
  private static final int DEFAULT_TLS_PORT = 2376;

  private String envVariable(String name) {
    return environment.getOrDefault(name, "");
  }

  private Path configFolder() {
    return envVariable("DOCKER_CONFIG").isEmpty()
        ? Path.of(environment.getOrDefault("HOME", "/root"), ".docker")
        : Path.of(envVariable("DOCKER_CONFIG"));
  }

  /**
   * The engines to try: Testcontainers' first choice, then all other existing sockets. If the user
   * configured an engine, only that engine is tried.
   */
  public List<TransportConfig> engines() {
    if (envVariable("DOCKER_HOST").startsWith(SshTunnel.SCHEME + ":")) {
      // Testcontainers does not support ssh endpoints.
      return List.of(
          TransportConfig.builder().dockerHost(URI.create(envVariable("DOCKER_HOST"))).build());
    }
    if (!envVariable("DOCKER_TLS_VERIFY").isEmpty()) {
      // Unlike the docker command, the Java client has no default certificate path.
      System.setProperty("DOCKER_CERT_PATH", certificateFolder());
    }
    boolean isHostConfigured =
        selectedContext().isPresent()
            || Stream.of("tc.host", "docker.host").anyMatch(DockerSettings::isSetForTestcontainers);
    Map<URI, TransportConfig> engines = new LinkedHashMap<>();
    for (DockerClientProviderStrategy strategy :
        ServiceLoader.load(DockerClientProviderStrategy.class)) {
      if (isHostConfigured && !engines.isEmpty()) {
        break;
      }
      // Skips strategies that throw.
      if (Attempt.at(strategy::getTransportConfig)
          instanceof Attempt.Succeeded<TransportConfig>(TransportConfig config)) {
        URI endpoint = withDefaultPort(config.getDockerHost());
        boolean isFirstChoice = engines.isEmpty();
        if (isFirstChoice || isExistingSocket(endpoint)) {
          engines.putIfAbsent(
              endpoint,
              TransportConfig.builder()
                  .dockerHost(endpoint)
                  .sslConfig(config.getSslConfig())
                  .build());
        }
      }
    }
    return List.copyOf(engines.values());
  }

  private static boolean isSetForTestcontainers(String property) {
    return TestcontainersConfiguration.getInstance().getEnvVarOrUserProperty(property, null)
        != null;
  }

  private static boolean isExistingSocket(URI endpoint) {
    return "unix".equals(endpoint.getScheme()) && Files.exists(Path.of(endpoint.getPath()));
  }

  /** The folder with the TLS certificates. */
  String certificateFolder() {
    return envVariable("DOCKER_CERT_PATH").isEmpty()
        ? configFolder().toString()
        : envVariable("DOCKER_CERT_PATH");
  }

  /** Adds Docker's default port to a TCP endpoint without a port. */
  URI withDefaultPort(URI endpoint) {
    boolean lacksPort = "tcp".equals(endpoint.getScheme()) && endpoint.getPort() < 0;
    if (!lacksPort) {
      return endpoint;
    }
    int port = envVariable("DOCKER_TLS_VERIFY").isEmpty() ? DEFAULT_PORT : DEFAULT_TLS_PORT;
    return URI.create("tcp://" + endpoint.getHost() + ":" + port);
  }

  /**
   * If the user selected a Docker context that does not exist, returns its name. Empty if
   * DOCKER_HOST is set, which overrides the context.
   */
  public Optional<String> missingContext() {
    // Docker stores a context in a folder named after the SHA-256 of the context's name.
    return selectedContext()
        .filter(context ->
            !Files.exists(
                configFolder()
                    .resolve("contexts/meta")
                    .resolve(HexFormat.of().formatHex(Sha256.of(context)))
                    .resolve("meta.json")));
  }

  private Optional<String> selectedContext() {
    String context =
        envVariable("DOCKER_CONTEXT").isEmpty() ? currentContext() : envVariable("DOCKER_CONTEXT");
    boolean isSelected =
        envVariable("DOCKER_HOST").isEmpty() && !context.isEmpty() && !context.equals("default");
    return isSelected ? Optional.of(context) : Optional.empty();
  }

  private String currentContext() {
    Path file = configFolder().resolve("config.json");
    try {
      return Files.exists(file)
          ? JsonTrees.JSON.readTree(file.toFile()).path("currentContext").asString("")
          : "";
    } catch (JacksonException e) {
      return ""; // The Docker client reports the error.
    }
  }
}
