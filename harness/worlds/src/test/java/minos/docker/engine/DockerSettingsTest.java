package minos.docker.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import minos.docker.node.Cgroup;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

@DisplayName("Docker's settings mean what they mean to the docker command")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class DockerSettingsTest {
  /** Of "far". */
  private static final String HASH =
      "512eea46ceb3921dff4363c7069d89d4964d1d9fccaa0f411851a7aa60a5c868";

  @TempDir private Path home;

  @Test
  void a_context_has_to_exist() throws IOException {
    DockerSettings chosen = settings("DOCKER_CONTEXT", "far");
    assertEquals(Optional.of("far"), chosen.missingContext());

    Path folder = Files.createDirectories(home.resolve(".docker/contexts/meta/" + HASH));
    Files.writeString(folder.resolve("meta.json"), "{}");

    assertEquals(Optional.empty(), chosen.missingContext());
    assertEquals(Optional.empty(), settings("DOCKER_CONTEXT", "default").missingContext());
  }

  @ParameterizedTest
  @ValueSource(strings = {"tc.host", "docker.host"})
  void the_engine_that_Testcontainers_is_set_to_is_the_only_one(String setting) {
    assumeTrue(System.getenv("DOCKER_HOST") == null, "that variable goes first");
    Properties ofUser = TestcontainersConfiguration.getInstance().getUserProperties();
    Properties before = (Properties) ofUser.clone();
    try {
      ofUser.clear();
      ofUser.setProperty(setting, "tcp://127.0.0.1:1");

      assertEquals(
          List.of(URI.create("tcp://127.0.0.1:1")),
          settings("A", "b").engines().stream().map(TransportConfig::getDockerHost).toList());
    } finally {
      ofUser.clear();
      ofUser.putAll(before);
    }
  }

  @Test
  void a_context_may_be_chosen_for_good() throws IOException {
    Files.createDirectories(home.resolve(".docker"));
    Files.writeString(home.resolve(".docker/config.json"), "{\"currentContext\": \"gone\"}");

    assertEquals(Optional.of("gone"), settings("A", "b").missingContext());
    assertEquals(
        Optional.empty(), settings("DOCKER_HOST", "unix:///run/docker.sock").missingContext());
  }

  @Test
  void an_endpoint_without_a_port_has_the_usual_one() {
    URI far = URI.create("tcp://far");

    assertEquals(URI.create("tcp://far:2375"), settings("A", "b").withDefaultPort(far));
    assertEquals(
        URI.create("tcp://far:2376"), settings("DOCKER_TLS_VERIFY", "1").withDefaultPort(far));
    for (String whole : new String[] {"tcp://far:80", "unix:///run/docker.sock"}) {
      assertEquals(URI.create(whole), settings("A", "b").withDefaultPort(URI.create(whole)));
    }
  }

  @Test
  void certificates_are_beside_the_other_settings() {
    assertEquals(home.resolve(".docker").toString(), settings("A", "b").certificateFolder());
    assertEquals("/config", settings("DOCKER_CONFIG", "/config").certificateFolder());
    assertEquals("/certs", settings("DOCKER_CERT_PATH", "/certs").certificateFolder());
  }

  @Test
  void limits_can_be_changed_by_an_engine_that_knows_the_question() {
    assertEquals(Optional.empty(), Cgroup.whyUnsupported("No such container: minos-none"));
    assertTrue(Cgroup.whyUnsupported("Not Found").isPresent(), "Podman 4.3");
  }

  private DockerSettings settings(String name, String value) {
    return new DockerSettings(Map.of("HOME", home.toString(), name, value));
  }
}
