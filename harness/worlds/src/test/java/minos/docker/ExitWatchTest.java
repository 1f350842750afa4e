package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RequiresDocker
@Tag("long")
@DisplayName("The watch over servers that exit")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ExitWatchTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** What a server does that has been restarted often enough. */
  private static final String LAST = "echo last > /last && sleep 1000";

  private final RealTime time = new RealTime();
  private final Engine engine;

  ExitWatchTest() throws ClusterFailed {
    engine = Engine.connect();
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void restarts_a_server_although_an_earlier_one_cannot_be_started() throws Exception {
    try (Containers cluster =
        start("rm /bin/bash; exit 1", "test -e /ran && " + LAST + "; touch /ran; exit 2")) {
      cluster.onStoreReady(node -> true);

      assertTrue(time.await(LIMIT, () -> hasRestarted(cluster, "n2")));
    }
  }

  @Test
  void reports_a_server_once_that_exits_again_and_again() throws Exception {
    try (Containers cluster =
        start("echo run >> /runs; test $(wc -l < /runs) = 4 && " + LAST + "; exit 3")) {
      cluster.onStoreReady(node -> true);

      assertTrue(time.await(LIMIT, () -> hasRestarted(cluster, "n1")));
      assertEquals(
          List.of("n1 exited with code 3; last output: none; it exited 3 times"), cluster.deaths());
    }
  }

  @Test
  void leaves_a_killed_server_down() throws Exception {
    try (Containers cluster =
        start("sleep 1000", "test -e /ran && " + LAST + "; touch /ran; exit 2")) {
      cluster.nodes().getFirst().kill();
      cluster.onStoreReady(node -> true);

      assertTrue(time.await(LIMIT, () -> hasRestarted(cluster, "n2")));
      assertEquals(State.GONE, cluster.nodes().getFirst().state());
    }
  }

  /** Starts one node for each script. */
  private Containers start(String... scripts) throws ClusterFailed {
    List<ContainerSpec.NodeSpec> nodes =
        IntStream.range(0, scripts.length)
            .mapToObj(i ->
                GreetingServers.node(
                    "n" + (i + 1),
                    List.of("/bin/bash", "-c", "sleep 1; " + scripts[i]),
                    Map.of(),
                    List.of(),
                    "/data",
                    List.of()))
            .toList();
    return GreetingServers.start(
        engine, new ContainerSpec("exit-test", Images.BASE, nodes, false), time);
  }

  /** Whether a server runs that has announced its last start. */
  private static boolean hasRestarted(Containers cluster, String node) {
    try {
      return GreetingServers.run(cluster, node, "cat /last 2> /dev/null || true").contains("last");
    } catch (FaultNotInjected e) {
      return false; // it is down
    }
  }
}
