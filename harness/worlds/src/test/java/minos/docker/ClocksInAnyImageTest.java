package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import minos.cluster.ClockSetting;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.NodeClock;
import minos.cluster.capability.HasClock;
import minos.docker.image.ToolsImage;
import minos.docker.node.ContainerNode;
import minos.host.clock.ServerClocks;
import minos.time.RealTime;
import minos.time.WallClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@RequiresDocker
@DisplayName("The clocks of a server whose image has no shell and no libfaketime")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClocksInAnyImageTest {
  private static final String DOCKERFILE =
      "FROM %s\nRUN rm -rf /usr/lib/*/faketime /usr/bin/bash /usr/bin/sh /usr/bin/dash\n"
          .formatted(Images.BASE);

  private static Engine engine;
  private static Containers cluster;

  @BeforeAll
  static void start() throws ClusterFailed {
    engine = Engine.connect();
    ToolsImage.buildIfNeeded(engine, line -> {});
    String image =
        Images.ensure(
            engine,
            "minos-without-faketime",
            DOCKERFILE,
            folder -> Files.writeString(folder.resolve("Dockerfile"), DOCKERFILE),
            line -> {});
    ContainerSpec.NodeSpec node =
        GreetingServers.with(
            GreetingServers.node("n1", Map.of("NAME", "n1", "SAYS_TIME", "1")),
            0,
            ContainerSettings.of(true, false));
    cluster =
        GreetingServers.start(
            engine,
            new ContainerSpec("clocks-test", image, List.of(node), false, false),
            new RealTime());
  }

  @AfterAll
  static void stop() {
    cluster.close();

    assertEquals(List.of(), LabelledResources.of(engine, "clocks-test"));
    engine.close();
  }

  @Test
  void jump_as_the_server_itself_sees() throws FaultNotInjected {
    NodeClock clock = cluster.nodes().getFirst().require(HasClock.class).clock();

    String evidence = clock.set(new ClockSetting.Jump(3_600_000)).toString();
    double ahead = secondsAhead();
    clock.set(new ClockSetting.Right());

    assertTrue(evidence.matches(".*n1: wall clock \\+3(5999|6000)\\d\\d ms.*"), evidence);
    assertEquals(3600.0, ahead, 5.0);
    assertEquals(0.0, secondsAhead(), 5.0);
  }

  @Test
  void run_at_another_rate() throws FaultNotInjected {
    NodeClock clock = cluster.nodes().getFirst().require(HasClock.class).clock();

    String evidence = clock.set(new ClockSetting.Rate(1.6)).toString();
    clock.set(new ClockSetting.Right());

    assertTrue(evidence.contains("monotonic clock at 1."), evidence);
    assertEquals(0.0, secondsAhead(), 5.0);
  }

  @Test
  void are_right_again_after_the_minos_that_changed_them_was_killed() throws FaultNotInjected {
    ContainerNode n1 = (ContainerNode) cluster.nodes().getFirst();
    n1.require(HasClock.class).clock().set(new ClockSetting.Jump(3_600_000));
    n1.kill();

    ServerClocks.resetForNextStart(n1);
    n1.start();

    assertEquals(0.0, secondsAhead(), 5.0);
  }

  private static double secondsAhead() {
    return Double.parseDouble(GreetingServers.answer(cluster, "n1"))
        - WallClock.now().getEpochSecond();
  }
}
