package minos.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.StandInHost;
import minos.local.LocalProgram;
import minos.ssh.MachineNode.CanaryFiles;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The power of a machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PowerCycleTest {
  private static final Duration SHORT = Duration.ofMillis(20);

  @TempDir private Path folder = Path.of(".");

  private PowerCycle cycle(String off, String on) {
    return new PowerCycle(
        "n1",
        new PowerSwitch(shell(off), Optional.of(shell(on))),
        this::isUp,
        new PowerCycle.Limits(SHORT, Duration.ofSeconds(10), SHORT, 3));
  }

  private LocalProgram shell(String script) {
    return LocalProgram.of("sh", "-c", script).inFolder(folder);
  }

  private boolean isUp() {
    return !Files.exists(folder.resolve("down"));
  }

  @Test
  void returns_to_a_machine_that_goes_down_too_late() throws Exception {
    PowerCycle cycle =
        cycle(
            "(until [ -e now ]; do sleep 0.01; done; sleep 0.2; touch down) >/dev/null 2>&1 &",
            "rm down");

    assertTrue(
        assertThrows(FaultNotInjected.class, cycle::switchOff)
            .toString()
            .contains("still answers"));
    assertFalse(cycle.isOff());
    Files.createFile(folder.resolve("now"));
    assertTrue(cycle.isOffAfterWaiting());
    cycle.switchOn(this::isUp);
    assertFalse(cycle.isOffAfterWaiting());
  }

  @Test
  void is_switched_on_again_if_the_machine_was_still_shutting_down() throws Exception {
    PowerCycle cycle = cycle("touch down stopping", "rm stopping || rm down");
    cycle.switchOff();
    cycle.switchOn(this::isUp);

    assertTrue(isUp());
  }

  @Test
  void is_left_to_the_user_if_the_command_keeps_failing() throws Exception {
    PowerCycle cycle = cycle("touch down", "echo no quota; false");
    cycle.switchOff();

    assertEquals(
        "n1 has not returned, and the command 'on' failed with exit code 1: no quota; switch it on"
            + " yourself",
        assertThrows(FaultNotInjected.class, () -> cycle.switchOn(this::isUp)).getMessage());
  }

  @Test
  void counts_as_lost_only_if_an_unsynced_write_is() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    CanaryFiles files = new CanaryFiles(host);
    Path first = Files.createDirectories(folder.resolve("run/unsynced")).resolve("1");
    Files.writeString(first, "x\n");

    assertTrue(
        assertThrows(FaultDisproven.class, files::requireLostContent)
            .toString()
            .contains("has kept all writes"));
    files.startWriting();
    assertEquals("x\n", Files.readString(first));
    Files.writeString(first, "");
    files.requireLostContent();
    assertEquals(Optional.empty(), host.release());
    assertFalse(Files.exists(folder.resolve("run")));
  }

  @Test
  void leaves_the_data_if_the_machine_shuts_down_in_order() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    Files.createDirectory(folder.resolve("run/unsynced"));
    Path data = Files.createDirectory(folder.resolve("run/data"));
    assertEquals(Optional.empty(), host.release());
    host.connect(new RemoteHost.Addresses("127.0.0.1", "127.0.0.1", OptionalInt.empty()));

    assertTrue(Files.exists(data));
    assertEquals(Optional.empty(), host.release());
  }
}
