package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.docker.engine.EngineErrorExplainer;
import minos.time.Polling;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@RequiresDocker
@DisplayName("A cluster that cannot be started")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ContainerFailuresTest {
  private Engine engine;

  @BeforeEach
  void connect() throws ClusterFailed {
    engine = Engine.connect();
  }

  @AfterEach
  void disconnect() {
    engine.close();
  }

  @Test
  void says_that_its_name_is_in_use_and_leaves_the_other_one_alone() throws ClusterFailed {
    ContainerSpec spec = GreetingServers.spec("clash-test", false, "n1");
    try (Containers first = GreetingServers.start(engine, spec, new RealTime())) {
      String lastErrorLine = lastErrorLine(spec);

      assertTrue(lastErrorLine.startsWith("another run uses this name"), lastErrorLine);
      assertEquals(1, lastErrorLine.lines().count(), lastErrorLine);
      assertEquals(3, LabelledResources.of(engine, "clash-test").size());
      assertEquals(1, first.nodes().size());
    }
  }

  @Test
  void says_that_a_port_is_in_use() {
    String lastErrorLine =
        EngineErrorExplainer.explain("Bind for 0.0.0.0:10240 failed: port is already allocated");

    assertTrue(lastErrorLine.startsWith("a port on the Docker host is in use"), lastErrorLine);
  }

  @Test
  void says_which_node_is_down_and_what_it_said_last() {
    ContainerSpec.NodeSpec broken =
        GreetingServers.node(
            "n1",
            List.of("bash", "-c", "echo no disk; exit 3"),
            Map.of(),
            List.of(),
            "",
            List.of());
    ContainerSpec spec = new ContainerSpec("ended-test", Images.BASE, List.of(broken), false);

    String lastErrorLine;
    try (Containers cluster = GreetingServers.start(engine, spec, new RealTime())) {
      // It ended after the start had looked.
      assertTrue(Polling.until(Duration.ofSeconds(20), () -> fallen(cluster).isPresent()));
      lastErrorLine = fallen(cluster).orElseThrow();
    } catch (ClusterFailed e) {
      lastErrorLine = String.valueOf(e.getMessage());
    }

    assertTrue(lastErrorLine.matches("n1 .*: no disk"), lastErrorLine);
    assertEquals(List.of(), LabelledResources.of(engine, "ended-test"));
  }

  private static Optional<String> fallen(Containers cluster) {
    try {
      return cluster.fallen();
    } catch (FaultNotInjected e) {
      return Optional.empty();
    }
  }

  @Test
  void says_that_its_image_is_not_there() {
    ContainerSpec spec =
        new ContainerSpec("image-test", "minos-none:1", List.of(GreetingServers.node("n1")), false);

    String lastErrorLine = lastErrorLine(spec);

    assertTrue(lastErrorLine.contains("minos-none:1"), lastErrorLine);
    assertEquals(List.of(), LabelledResources.of(engine, "image-test"));
  }

  private String lastErrorLine(ContainerSpec spec) {
    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class, () -> GreetingServers.start(engine, spec, new RealTime()).close());
    return String.valueOf(failure.getMessage());
  }
}
