package minos.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.docker.node.ContainerNode;
import minos.host.disk.LoopDisk;
import minos.host.disk.SlowDisk;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RequiresDocker
@Tag("long")
@DisplayName("The disk of a node that knows nothing of faults")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LoopDiskTest {
  private static final String RUN = "disk-test";

  private Engine engine;
  private Containers cluster;
  private ContainerNode node;

  @BeforeEach
  void start() throws ClusterFailed {
    assumeTrue(LoopDisk.unsupportedReason().isEmpty(), LoopDisk.unsupportedReason()::toString);
    engine = Engine.connect();
    ContainerSpec.NodeSpec spec =
        GreetingServers.with(
            GreetingServers.node(
                "n1",
                List.of("/bin/bash", "-c", "echo up; sleep 1000"),
                Map.of(),
                List.of(),
                "/data",
                List.of()),
            64,
            ContainerSettings.NONE);
    cluster =
        GreetingServers.start(
            engine, new ContainerSpec(RUN, Images.BASE, List.of(spec), false), new RealTime());
    node = (ContainerNode) cluster.nodes().getFirst();
  }

  @AfterEach
  void stop() {
    if (engine != null) {
      cluster.close();
      engine.close();
    }
  }

  @Test
  void keeps_what_was_forced_and_loses_the_rest_with_its_power() throws Exception {
    in("echo kept > /data/forced; sync /data/forced; head -c 3000000 /dev/zero > /data/other");

    node.losePower();
    Node.State gone = node.state();
    node.start();

    assertEquals(Node.State.GONE, gone);
    assertEquals("forced kept", in("cd /data; echo $(ls) $(cat forced)"));
  }

  @Test
  void loses_nothing_by_a_kill() throws Exception {
    in("head -c 3000000 /dev/zero > /data/other");

    node.kill();
    node.start();

    assertEquals("3000000", in("stat -c %s /data/other"));
  }

  @Test
  void is_full_and_has_room_again() throws Exception {
    Saboteur.Report full = node.saboteur().fillDisk();
    String refused = in("echo x 2>&1 > /data/more");
    Saboteur.Report healed = node.saboteur().desist();

    assertTrue(full.full());
    assertEquals(1, full.failed());
    assertTrue(refused.contains("No space left on device"), refused);
    assertFalse(healed.full());
    assertEquals("", in("head -c 3000000 /dev/zero 2>&1 > /data/more"));
  }

  @Test
  void is_filled_while_the_server_frees_space() throws Exception {
    in("head -c 8000000 /dev/zero > /data/old; sync /data/old");
    node.host()
        .launch(
            List.of(
                "perl",
                "-e",
                "for (reverse 0 .. 1950) { truncate '/data/old', 4096 * $_; select undef, undef,"
                    + " undef, 0.002 }"));
    assertTrue(
        Polling.until(Duration.ofSeconds(5), () -> !in("stat -c %s /data/old").equals("8000000")));

    Saboteur.Report full = node.saboteur().fillDisk();

    assertTrue(full.full());
    assertEquals(1, full.failed());
  }

  @Test
  void is_slow_and_fast_again() throws Exception {
    Saboteur.Report slow = node.saboteur().slowForces(200);
    boolean noticed =
        Polling.until(Duration.ofSeconds(5), () -> node.saboteur().report().slowed() > 0);
    Saboteur.Report healed = node.saboteur().desist();

    assertEquals(200, slow.slowMillis());
    assertTrue(noticed);
    assertEquals(0, healed.slowMillis());
    assertEquals("", in("echo x 2>&1 > /data/more"));
  }

  @Test
  void is_no_longer_slow_after_a_power_loss() throws Exception {
    losesPowerWhileSlow(200);

    assertTrue(Polling.until(Duration.ofSeconds(5), () -> !isSlow()));
    assertEquals(0, node.saboteur().desist().slowMillis());
  }

  private void losesPowerWhileSlow(long millis) throws FaultNotInjected {
    Saboteur.Report ignored = node.saboteur().slowForces(millis);
    assertTrue(Polling.until(Duration.ofSeconds(5), () -> node.saboteur().report().slowed() > 0));
    node.losePower();
    node.start();
  }

  @Test
  void is_measured_even_if_the_process_that_slowed_it_down_has_ended() throws Exception {
    losesPowerWhileSlow(1000);

    try (SlowDisk other = new LoopDisk(node.dataFolders().firstEntry().getValue()).slowDown(1000)) {
      assertTrue(Polling.until(Duration.ofSeconds(10), this::isSlow), other::toString);
    }
  }

  @Test
  void is_not_healed_as_long_as_it_is_slowed_down() throws Exception {
    Saboteur.Report ignored = node.saboteur().slowForces(200);
    // Tests that run beside this one start Perl too, so the folder tells which process is ours.
    String folder = node.dataFolders().firstEntry().getValue().toString();
    ProcessHandle slowing =
        ProcessHandle.current()
            .children()
            .filter(process -> process.info().commandLine().orElse("").endsWith(folder + " 200"))
            .findFirst()
            .orElseThrow();
    signal("STOP", slowing);

    try {
      assertThrows(FaultNotInjected.class, () -> node.saboteur().desist());
    } finally {
      signal("CONT", slowing);
    }
    assertEquals(0, node.saboteur().desist().slowMillis());
  }

  @Test
  void is_wiped_while_the_node_is_down() throws Exception {
    in("mkdir /data/folder; touch /data/folder/one /data/two");
    node.kill();

    int wiped = node.files().wipe();
    node.start();

    assertEquals(2, wiped);
    assertEquals("", in("ls -A /data"));
  }

  @Test
  void has_room_again_before_a_node_starts_that_could_not_bear_it() throws Exception {
    Saboteur.Report full = node.saboteur().fillDisk();
    node.kill();

    Saboteur.Report healed = node.saboteur().desist();
    node.start();

    assertTrue(full.full());
    assertFalse(healed.full());
    assertEquals("", in("head -c 3000000 /dev/zero 2>&1 > /data/more"));
  }

  @Test
  void fails_and_is_whole_after_a_new_start() throws Exception {
    Saboteur.Report failing = node.saboteur().failForce();
    String refused = in("echo x 2>&1 > /data/more");
    Saboteur.Report ignored = node.saboteur().desist();

    assertEquals(1, failing.failed());
    assertTrue(refused.contains("Input/output error"), refused);
    assertEquals("", in("echo x 2>&1 > /data/more"));
  }

  @Test
  void is_not_that_of_the_engine_while_the_node_is_down() throws Exception {
    node.kill();

    FaultNotInjected refusal =
        assertThrows(FaultNotInjected.class, () -> node.saboteur().fillDisk());

    assertTrue(
        String.valueOf(refusal.getMessage()).startsWith("no disk is mounted"), refusal::toString);
  }

  @Test
  void leaves_nothing_behind() {
    cluster.close();

    assertEquals(List.of(), LabelledResources.of(engine, RUN));
    CommandResult loops = LocalProgram.of("losetup", "-a").run(Duration.ofSeconds(5));
    assertFalse(loops.output().contains(RUN), loops.output());
  }

  /** Whether the next report counts a slow write. */
  private boolean isSlow() throws FaultNotInjected {
    long before = node.saboteur().report().slowed();
    return node.saboteur().report().slowed() > before;
  }

  private static void signal(String name, ProcessHandle process) {
    CommandResult sent =
        LocalProgram.of("kill", "-" + name, Long.toString(process.pid()))
            .run(Duration.ofSeconds(5));
    assertTrue(sent.succeeded(), sent::output);
  }

  private String in(String script) throws FaultNotInjected {
    return node.host().run(script).output().strip();
  }
}
