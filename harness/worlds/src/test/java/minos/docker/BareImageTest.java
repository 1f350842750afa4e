package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.ClusterFailed;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Node;
import minos.cluster.Resources;
import minos.cluster.capability.HasResources;
import minos.docker.image.ToolsImage;
import minos.local.CommandResult;
import minos.time.Polling;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Images of users rarely have what faults of the network need. */
@RequiresDocker
@Tag("long")
@DisplayName("A cluster whose image has no shell and no iptables")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BareImageTest {
  private static final String RUN = "bare-test";
  private static final String DOCKERFILE =
      "FROM %s\nRUN rm -f /usr/sbin/*tables* /usr/sbin/ip /usr/sbin/tc /usr/bin/bash /usr/bin/sh\n"
          .formatted(Images.BASE);
  private static final Grudge N1_ALONE = new Grudge(Map.of("n1", Set.of("n2"), "n2", Set.of("n1")));

  private static Engine engine;
  private static Containers cluster;

  @BeforeAll
  static void start() throws ClusterFailed {
    engine = Engine.connect();
    ToolsImage.buildIfNeeded(engine, line -> {});
    String image =
        Images.ensure(
            engine,
            "minos-bare",
            DOCKERFILE,
            folder -> Files.writeString(folder.resolve("Dockerfile"), DOCKERFILE),
            line -> {});
    List<ContainerSpec.NodeSpec> nodes =
        List.of(GreetingServers.node("n1"), GreetingServers.node("n2"));
    cluster =
        GreetingServers.start(
            engine, new ContainerSpec(RUN, image, nodes, false, false), new RealTime());
    awaitAnswers();
  }

  @AfterAll
  static void stop() {
    cluster.close();

    assertEquals(List.of(), LabelledResources.of(engine, RUN));
    engine.close();
  }

  @AfterEach
  void heal() throws FaultNotInjected {
    cluster.network().heal();
    cluster.network().calm();
  }

  @Test
  void is_cut_apart_and_the_cut_is_proven() throws FaultNotInjected {
    Evidence evidence = cluster.network().drop(N1_ALONE);

    assertTrue(
        evidence.observations().stream()
            .anyMatch(line -> line.matches("n1 to n2: [1-9]\\d* packets dropped")),
        evidence::toString);
  }

  @Test
  void is_cut_apart_also_after_a_node_was_killed_and_started() throws FaultNotInjected {
    cluster.network().drop(N1_ALONE);
    Node n1 = cluster.nodes().getFirst();
    n1.kill();

    n1.start();
    Evidence healed = cluster.network().heal();

    assertTrue(healed.toString().contains("n1 restarted during the partition"), healed::toString);
    awaitAnswers();
  }

  @Test
  void begins_without_the_rules_of_a_cut_that_was_healed_while_a_node_was_down()
      throws FaultNotInjected {
    cluster.network().drop(N1_ALONE);
    Node n1 = cluster.nodes().getFirst();
    n1.kill();
    cluster.network().heal();

    n1.start();

    String rules = GreetingServers.run(cluster, "n1", "iptables -S");
    assertTrue(!rules.contains("DROP"), rules);
  }

  @Test
  void is_limited_in_memory_and_processor_time() throws FaultNotInjected {
    Resources resources = cluster.nodes().getFirst().require(HasResources.class).resources();

    Evidence memory = resources.limitMemory(32L << 20);
    Evidence cpu = resources.limitCpu(0.5);
    resources.limitMemory(-1);
    resources.limitCpu(1);

    assertTrue(memory.toString().matches(".*its cgroup allows \\d{8,9} bytes.*"), memory::toString);
    assertTrue(cpu.toString().contains("50000 us of every 100000"), cpu::toString);
  }

  /** Or commands for the store would run on this machine instead. */
  @Test
  void tells_a_missing_shell_from_a_node_that_is_down() throws FaultNotInjected {
    Duration limit = Duration.ofSeconds(20);
    Node n1 = cluster.nodes().getFirst();

    CommandResult running = cluster.node("n1").host().runInServerEnv(limit, "sh", "-c", ":");
    n1.kill();
    CommandResult down = cluster.node("n1").host().runInServerEnv(limit, "sh", "-c", ":");
    n1.start();

    assertTrue(running.isProgramMissing(), running::toString);
    assertTrue(!down.isProgramMissing() && !down.succeeded(), down::toString);
  }

  private static void awaitAnswers() {
    for (Node node : cluster.nodes()) {
      assertTrue(
          Polling.until(
              Duration.ofSeconds(20),
              () -> GreetingServers.ask(cluster, node.name()).equals(node.name())),
          node.name() + " does not answer");
    }
  }
}
