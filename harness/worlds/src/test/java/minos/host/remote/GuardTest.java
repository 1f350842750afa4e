package minos.host.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The guard of a host")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class GuardTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final String HEAL = "printf '%s\\n' \"$LOGIN_VARIABLE\" >>healed";

  @TempDir private Path folder = Path.of(".");

  private List<String> healed() throws IOException {
    return Files.readAllLines(folder.resolve("healed"));
  }

  @Test
  void heals_a_custom_fault_in_the_folder_and_with_the_variables_of_its_command() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    host.addPendingHeal(HEAL);

    assertEquals(Optional.empty(), host.release());
    assertEquals(List.of("it's", "set"), healed());
  }

  @Test
  void does_not_heal_a_custom_fault_twice() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    host.addPendingHeal(HEAL);
    host.removePendingHeal(HEAL);

    assertEquals(Optional.empty(), host.release());
    assertFalse(Files.exists(folder.resolve("healed")));
  }

  @Test
  void reports_a_heal_that_fails() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    host.addPendingHeal("echo no such lock; false");

    assertEquals(
        Optional.of("it is not healed: minos: the 'heal' of a custom fault failed: no such lock"),
        host.release());
  }

  @Test
  void waits_for_a_command_that_is_still_injecting_its_fault() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    host.addPendingHeal("rm flag");
    Thread command =
        Thread.startVirtualThread(
            () -> host.runInServerEnv(PATIENCE, "sh", "-c", "touch begun; sleep 0.7; touch flag"));
    assertTrue(Polling.until(PATIENCE, () -> Files.exists(folder.resolve("begun"))));

    assertEquals(Optional.empty(), host.release());
    command.join();
    assertFalse(Files.exists(folder.resolve("flag")));
  }

  @ParameterizedTest(name = "in a container of the server: {0}")
  @ValueSource(booleans = {false, true})
  void has_no_command_to_wait_for_after_its_time_limit(boolean inContainer) throws Exception {
    RemoteHost host = new StandInHost(folder, "", inContainer).connect();
    CommandResult result =
        host.runInServerEnv(Duration.ofSeconds(1), "sh", "-c", "echo $$ >pid; sleep 8");

    assertEquals(CommandResult.TIMED_OUT, result.exitCode());
    assertFalse(Files.exists(Path.of("/proc", Files.readString(folder.resolve("pid")).strip())));
    assertEquals(Optional.empty(), host.release());
  }

  @Test
  void outlives_the_sigterm_at_the_end_of_a_login() throws Exception {
    StandInHost machine = new StandInHost(folder, "");
    RemoteHost host = machine.connect();
    machine.signalGuard("TERM");

    assertEquals(Optional.empty(), host.release());
    assertFalse(Files.exists(folder.resolve("run")));
  }

  /** As bash 5.2 does if the clock jumps forward, the first read reports a timeout at once. */
  @Test
  void does_not_take_a_jump_of_the_clock_for_silence() throws Exception {
    String read =
        """
        read() {
          builtin read "$@" || return
          [[ $1 != -rt || -e FOLDER/jumped ]] || { : >FOLDER/jumped; return 142; }
        }
        """;
    RemoteHost host = new StandInHost(folder, read).connect();
    assertTrue(Polling.until(PATIENCE, () -> Files.exists(folder.resolve("jumped"))));

    assertEquals(
        "leased",
        host.runOrFail("sleep 0.2; ls %s/run/lease-* >/dev/null && echo leased".formatted(folder)));
    assertEquals(Optional.empty(), host.release());
  }

  @Test
  void notices_silence() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();

    assertTrue(
        host.run(
                "timeout 5 bash %s/run/node await_silence 1 < <(exec sleep 6 2>&- 9<&-)"
                    .formatted(folder))
            .succeeded());
    assertEquals(Optional.empty(), host.release());
  }

  @ParameterizedTest(name = "after a new boot: {0}")
  @ValueSource(booleans = {false, true})
  void is_replaced_by_the_next_run_if_it_was_killed(boolean hasBooted) throws Exception {
    Process server = LocalProgram.of("sleep", "30").start();
    try {
      StandInHost machine = new StandInHost(folder, "date() { echo set >>FOLDER/clock; }");
      RemoteHost host = machine.connect();
      host.addPendingHeal(HEAL);
      String unused =
          host.runOrFail(
              "cd %s/run; touch attached; echo %d >first; echo 1 >boot-time"
                  .formatted(folder, server.pid()));
      unused = host.runNodeScriptFunction("signal STOP");
      machine.signalGuard("KILL");
      host.disconnect();
      if (hasBooted) {
        Files.writeString(folder.resolve("run/boot"), "another");
      }

      assertEquals(Optional.empty(), machine.connect().release());
      assertEquals(List.of("it's", "set"), healed());
      assertEquals(!hasBooted, Files.exists(folder.resolve("clock")));
      assertEquals(
          hasBooted, Files.readString(Path.of("/proc/" + server.pid() + "/stat")).contains(") T "));
    } finally {
      LocalProgram.kill(server);
    }
  }
}
