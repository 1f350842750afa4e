package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Node;
import minos.docker.network.ContainerAddressingProbe;
import minos.docker.network.ContainerReachability;
import minos.docker.node.NodeShell;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RequiresDocker
@Tag("long")
@DisplayName("The way to containers")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ContainerReachabilityTest {
  private static Engine engine;
  private static RemoteEngine elsewhere;

  @BeforeAll
  static void start() throws IOException, ClusterFailed {
    boolean root = "root".equals(System.getProperty("user.name"));
    assumeTrue(
        root
            && LocalProgram.find("dockerd").isPresent()
            && LocalProgram.find("unshare").isPresent(),
        "a second engine needs root, dockerd and unshare");
    engine = Engine.connect();
    elsewhere = RemoteEngine.start(engine);
  }

  @AfterAll
  static void end() throws IOException {
    if (elsewhere != null) {
      elsewhere.close();
    }
    if (engine != null) {
      engine.close();
    }
  }

  @Test
  void is_their_own_addresses_where_the_engine_shares_our_network() throws ClusterFailed {
    assertEquals(ContainerReachability.DIRECT, new ContainerAddressingProbe(engine).probe());
  }

  @Test
  void is_a_published_port_where_the_engine_is_in_another_network_and_faults_work()
      throws ClusterFailed, FaultNotInjected {
    ContainerSpec spec = GreetingServers.spec("reach-test", false, "n1", "n2");
    NodeShell shell = new NodeShell(elsewhere.engine(), false);
    try (Containers cluster =
        GreetingServers.start(elsewhere.engine(), shell, spec, new RealTime())) {
      assertEquals(
          new ContainerReachability("127.0.0.1"), ContainerReachability.of(elsewhere.engine()));
      assertEquals("n1", GreetingServers.answer(cluster, "n1"));
      assertEquals("n2", GreetingServers.answer(cluster, "n2"));

      cluster.network().drop(new Grudge(Map.of("n1", Set.of("n2"))));
      cluster.network().heal();
      Node first = cluster.nodes().getFirst();
      first.kill();
      assertEquals("", GreetingServers.ask(cluster, "n1"));
      first.start();

      assertTrue(
          Polling.until(
              Duration.ofSeconds(20), () -> GreetingServers.ask(cluster, "n1").equals("n1")));
    }
    assertEquals(List.of(), LabelledResources.of(elsewhere.engine(), "probe"));
  }

  @Test
  void is_none_where_published_ports_do_not_appear_either() throws IOException {
    elsewhere.showPorts(false);

    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class, () -> new ContainerAddressingProbe(elsewhere.engine()).probe());
    elsewhere.showPorts(true);

    String lastErrorLine = String.valueOf(failure.getMessage());
    assertTrue(
        lastErrorLine.endsWith(
            "neither at their own addresses nor at published ports of 127.0.0.1"),
        lastErrorLine);
  }
}
