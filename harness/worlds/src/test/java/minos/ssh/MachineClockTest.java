package minos.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.cluster.ClockSetting;
import minos.cluster.Evidence;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.StandInHost;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The clock of a machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachineClockTest {
  /**
   * Stand-ins that keep the offset and the calls in files. Like that of uutils 0.8, this date
   * prints nanoseconds for %3N. The real one has no right to set the clock in a user namespace.
   */
  private static final String STAND_INS =
      """
      real=${EPOCHREALTIME/[.,]/}
      unset EPOCHREALTIME
      EPOCHREALTIME=$((real / 1000 + $(<FOLDER/offset))).000
      date() {
        [ "$1" = -s ] || { command date +%s%N; return; }
        [ ! -e FOLDER/refuses ] && echo $((${2//[@.]/} - real / 1000)) >FOLDER/offset
      }
      systemctl() { if [ $1 = is-active ]; then [ $3 = chrony ]; else echo "$@" >>FOLDER/calls; fi; }
      """;

  private static final double USUAL_OFFSET = 5_000;

  @TempDir private Path folder = Path.of(".");

  private RemoteHost connect() throws Exception {
    return connect("");
  }

  private RemoteHost connect(String moreStandIns) throws Exception {
    Files.writeString(folder.resolve("offset"), String.valueOf((long) USUAL_OFFSET));
    return new StandInHost(folder, STAND_INS + moreStandIns).connect();
  }

  private double offset() throws IOException {
    return Double.parseDouble(Files.readString(folder.resolve("offset")).strip());
  }

  @Test
  void is_set_without_its_synchronisation_and_restored_by_the_guard() throws Exception {
    RemoteHost host = connect();
    String unused = host.runNodeScriptFunction("clock -3600000");

    assertEquals(USUAL_OFFSET - 3_600_000, (double) host.clockOffsetMillis(), 2_000);
    assertEquals(List.of("stop chrony"), Files.readAllLines(folder.resolve("calls")));
    assertEquals(Optional.empty(), host.release());
    assertEquals(USUAL_OFFSET, offset(), 2_000);
    assertEquals(
        List.of("stop chrony", "start chrony"), Files.readAllLines(folder.resolve("calls")));
  }

  @Test
  void is_synchronised_again_even_if_it_cannot_be_set() throws Exception {
    RemoteHost host = connect();
    Files.createFile(folder.resolve("refuses"));

    assertThrows(FaultNotInjected.class, () -> host.runNodeScriptFunction("clock 60000"));
    assertEquals(Optional.of("it is not healed: minos: the clock is not restored"), host.release());
    assertEquals(
        List.of("stop chrony", "start chrony"), Files.readAllLines(folder.resolve("calls")));
  }

  @Test
  void fails_the_fault_if_another_program_has_undone_the_jump() throws Exception {
    // This date is exact, since the jump must be proven within 100 ms on a busy machine, too.
    RemoteHost host = connect("[ \"$1\" != clock ] || date() { echo 65000 >FOLDER/offset; }");
    MachineClock clock = new MachineClock(host);
    Evidence unused = clock.set(new ClockSetting.Jump(60_000));
    Files.writeString(folder.resolve("offset"), "5000");

    assertTrue(
        assertThrows(FaultDisproven.class, () -> clock.set(new ClockSetting.Right()))
            .toString()
            .contains("another program changed the clock offset from +60000 ms"));
    assertEquals(
        List.of("stop chrony", "start chrony"), Files.readAllLines(folder.resolve("calls")));
    assertEquals(Optional.empty(), host.release());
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
  @Tag("long")
  void is_changed_by_one_run_at_a_time_and_never_twice_by_one_command() throws Exception {
    RemoteHost host = connect();

    assertTrue(
        assertThrows(FaultNotInjected.class, this::connect)
            .toString()
            .contains("another Minos run"));
    assertThrows(
        FaultNotInjected.class,
        () ->
            host.run("echo ran >>" + folder + "/calls; kill -9 $(cut -d' ' -f4 /proc/$PPID/stat)"));
    assertEquals("ran", host.runOrFail("cat " + folder + "/calls"));
    assertEquals(Optional.empty(), host.release());
  }
}
