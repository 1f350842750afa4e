package minos.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.ClockSetting;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteAccess;
import minos.host.remote.RemoteHost;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The clock of a machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachineClockTest {
  /**
   * Stand-ins that keep the offset and the calls in files. The real date gets no -s, and has no
   * right to it in a user namespace.
   */
  private static final String STAND_INS =
      """
      date() {
        local now=$(command date +%s%3N)
        if [ "$1" = -s ]; then echo $((${2//[@.]/} - now)) >FOLDER/offset; else echo $((now + $(<FOLDER/offset))); fi
      }
      systemctl() { if [ $1 = is-active ]; then [ $3 = chrony ]; else echo "$@" >>FOLDER/calls; fi; }
      export -f date systemctl
      """;

  private static final LocalProgram ALONE = LocalProgram.of("unshare", "--map-root-user", "--net");
  private static final double USUAL_OFFSET = 5_000;

  @TempDir private Path folder = Path.of(".");

  private RemoteHost connect() throws Exception {
    assumeTrue(ALONE.and("true").run(Duration.ofSeconds(10)).succeeded(), "needs user namespaces");
    Files.writeString(folder.resolve("offset"), String.valueOf((long) USUAL_OFFSET));
    RemoteHost host =
        new RemoteHost(
            "n1",
            folder + "/run",
            new RemoteAccess() {
              @Override
              public LocalProgram asRoot(String script) {
                return ALONE.and(
                    "bash", "-c", STAND_INS.replace("FOLDER", folder.toString()) + script);
              }

              @Override
              public CommandResult runBesideServer(Duration limit, List<String> words) {
                return ALONE.and(words).run(limit);
              }
            });
    host.connect(new RemoteHost.Addresses("127.0.0.1", "127.0.0.1", OptionalInt.empty()));
    return host;
  }

  private double offset() throws IOException {
    return Double.parseDouble(Files.readString(folder.resolve("offset")).strip());
  }

  @Test
  void is_set_without_its_synchronisation_and_restored_by_the_guard() throws Exception {
    RemoteHost host = connect();
    String unused = host.control("clock -3600000");

    assertEquals(USUAL_OFFSET - 3_600_000, (double) host.clockOffsetMillis(), 2_000);
    assertEquals(List.of("stop chrony"), Files.readAllLines(folder.resolve("calls")));
    assertEquals(Optional.empty(), host.release());
    assertEquals(USUAL_OFFSET, offset(), 2_000);
    assertEquals(
        List.of("stop chrony", "start chrony"), Files.readAllLines(folder.resolve("calls")));
  }

  @Test
  void is_not_taken_for_set_if_something_else_has_moved_it() throws Exception {
    RemoteHost host = connect();
    MachineClock clock = new MachineClock(host);
    Files.writeString(folder.resolve("offset"), "60000");

    assertThrows(FaultNotInjected.class, () -> clock.set(new ClockSetting.Right()));
    assertEquals(Optional.empty(), host.release());
  }

  @Test
  void is_changed_by_one_run_at_a_time_and_never_twice_by_one_command() throws Exception {
    RemoteHost host = connect();

    assertTrue(
        assertThrows(FaultNotInjected.class, this::connect)
            .toString()
            .contains("another run of Minos"));
    assertThrows(
        FaultNotInjected.class,
        () ->
            host.run("echo ran >>" + folder + "/calls; kill -9 $(cut -d' ' -f4 /proc/$PPID/stat)"));
    assertEquals("ran", host.output("cat " + folder + "/calls"));
    assertEquals(Optional.empty(), host.release());
  }
}
