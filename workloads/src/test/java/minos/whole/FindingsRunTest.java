package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import minos.host.syscall.SupervisorProbe;
import minos.local.Folders;
import minos.local.LocalProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("docker") // needs the packaged jar
@DisplayName("A run of plain processes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FindingsRunTest {
  private static final Path STORE =
      Path.of("src/test/programs/failing/log_store.py").toAbsolutePath();

  @TempDir private Path folder = Path.of(".");

  @BeforeEach
  void needs_python_and_a_supervisor() {
    assumeTrue(
        LocalProgram.find("python3").isPresent()
            && SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty());
  }

  private Path describe(String mode) throws IOException {
    return Files.writeString(
        folder.resolve("store.yaml"),
        """
        command: python3 %s {client} {data} %s
        ports: [client]
        takeover: 500ms
        promises: {faults: [kill]}
        read: {http: "GET http://127.0.0.1:{client}/{key}"}
        write: {http: "PUT http://127.0.0.1:{client}/{key}", body: "{value}"}
        """
            .formatted(STORE, mode));
  }

  private MinosProcess minos(String... words) throws IOException {
    return MinosProcess.start(folder.resolve("results"), words);
  }

  private MinosProcess run(String mode, String... options) throws IOException {
    return minos(
        Stream.concat(
                Stream.of("run", "--program=" + describe(mode), "--seed=1", "--time=2s"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private static void assertEnds(MinosProcess run, int exit, String... parts)
      throws InterruptedException {
    assertEquals(exit, run.exit(), run.said());
    for (String part : parts) {
      assertTrue(run.said().replaceAll("\\s+", " ").contains(part), run.said());
    }
  }

  @Test
  void fails_a_store_that_does_not_sync_at_its_first_fault() throws Exception {
    try (MinosProcess run = run("no-sync", "--set=ballast=off")) {
      assertEnds(run, 1, "files that were not synced: log");
      assertEquals("power-loss-all", run.json("faults.json").findValue("fault").asString());
    }
  }

  @Test
  void fails_a_store_that_ignores_a_failed_sync_at_the_first_error_path() throws Exception {
    try (MinosProcess run =
        minos(
            "run",
            "--program=" + describe("ignores-failed-sync"),
            "--faults=error-at-call,power-loss-at-call",
            "--fault-schedule=dense",
            "--time=20s",
            "--fail-fast")) {
      assertEnds(run, 1, "failed sync", "files that were not synced: log");
      assertTrue(run.json("verdict.json").at("/tested/errorPaths").has("fsync log after write"));
    }
  }

  @Test
  void is_unknown_if_its_power_losses_have_to_spare_a_file() throws Exception {
    try (MinosProcess run = run("moves-in", "--faults=power-loss-all")) {
      assertEnds(run, 2, "Not tested: durability", "Minos had to spare");
    }
  }

  @Test
  void kills_pauses_and_partitions_without_proc() throws Exception {
    assumeTrue(LocalProgram.find("lsof").isPresent());
    try (MinosProcess run =
        MinosProcess.start(
            folder.resolve("results"),
            Map.of("JAVA_TOOL_OPTIONS", "-Dminos.proc=/none"),
            "run",
            "--program=../docs/programs/store.yaml",
            "--nodes=2",
            "--faults=partition-one,kill-one,pause-one",
            "--fault-interval=1s",
            "--rate=40",
            "--time=6s",
            "--seed=1")) {
      // This store does not replicate correctly.
      assertEnds(run, 1, "NOT LINEARIZABLE");
      JsonNode faults = run.json("faults.json");
      assertEquals(
          Set.of("partition-one", "kill-one", "pause-one"),
          Set.copyOf(faults.findValuesAsString("fault")));
      assertTrue(faults.toString().matches(".*dropped packets: [1-9].*"), faults::toString);
      assertEquals(Set.of("true"), Set.copyOf(faults.findValuesAsString("proven")));
    }
  }

  @Test
  void fails_a_store_that_cuts_values_short() throws Exception {
    try (MinosProcess run = run("cuts-values", "--faults=none", "--set=ballast=1m")) {
      assertEnds(run, 1, "(255 characters)");
    }
  }

  @Test
  void identifies_a_crash_and_keeps_the_data_that_causes_it() throws Exception {
    try (MinosProcess run =
        run("crash-in-recovery", "--faults=kill-all", "--report=" + folder.resolve("report"))) {
      assertEnds(
          run,
          2,
          "SERVER FAILED",
          "in the restart after kill-all",
          "ValueError: N records are too many, in recover");
      assertTrue(Files.size(run.folder().resolve("data/n1/log")) > 0);
      assertEquals(
          List.of(),
          Folders.files(folder.resolve("report")).stream()
              .filter(it -> it.endsWith("n1/log"))
              .toList());
    }
  }

  @Test
  void keeps_what_a_server_has_logged_apart_from_its_later_crash() throws Exception {
    Path store = describe("fails-thrice");
    Files.writeString(store, Files.readString(store) + "logs-must-not: [CORRUPT]");
    try (MinosProcess run =
        minos("run", "--program=" + store, "--faults=none", "--time=5s", "--recovery=1s")) {
      assertEnds(run, 1);
      assertEquals(
          Set.of("KeyError: 'N'", "AssertionError: index out of order", "CORRUPT page"),
          Set.copyOf(run.json("verdict.json").path("findings").findValuesAsString("reason")));
    }
  }

  @Test
  void reads_the_assertions_of_its_servers() throws Exception {
    try (MinosProcess run = run("assertions", "--faults=none")) {
      assertEnds(run, 1, "failed assertion: always ok");
      assertTrue(
          run.json("verdict.json")
              .findValuesAsString("what")
              .contains("the assertion 'sometimes ok'"));
    }
  }

  @Test
  void has_the_stacks_of_a_deadlock() throws Exception {
    try (MinosProcess run = run("deadlock", "--faults=none", "--recovery=1s")) {
      assertNotEquals(0, run.exit());
      assertTrue(
          run.json("verdict.json").at("/findings/0/frames").toString().contains("compact"),
          run.said());
    }
  }

  @Test
  @Tag("nightly")
  void goes_without_power_losses_if_the_store_needs_io_uring() throws Exception {
    try (MinosProcess run = run("needs-io-uring")) {
      assertEnds(run, 0, "did not start without io_uring");
      assertFalse(Files.exists(run.folder().resolve("data")));
      assertFalse(run.said().contains("could not"), run.said());
    }
  }

  @Test
  @Tag("nightly")
  void does_not_blame_a_server_for_an_eintr_that_its_supervisor_has_caused() throws Exception {
    // Long enough for a second fault: the first may come while the server is being restarted.
    try (MinosProcess run =
        minos("run", "--program=" + describe("eintr"), "--faults=disk-slow", "--time=20s")) {
      assertEnds(run, 0);
      assertTrue(Files.readString(run.folder().resolve("minos.log")).contains("got EINTR"));
    }
  }

  @Test
  @Tag("nightly")
  void shrinks_to_the_weakest_fault_and_confirms_the_fix() throws Exception {
    try (MinosProcess run =
        minos(
            "run",
            "--program=" + describe("forgets"),
            "--set=ballast=off",
            "--time=1s",
            "--faults=power-loss",
            "--fault-schedule=dense")) {
      assertEnds(run, 1);
    }
    try (MinosProcess shrink = minos("shrink", "latest")) {
      assertEnds(shrink, 1, "must still show a contradiction", "kill n1");
    }
    Path unused = describe("correct");
    try (MinosProcess replay =
        minos(
            "replay",
            folder.resolve("results/latest/scenario.json").toRealPath().toString(),
            "--times=1")) {
      assertEnds(replay, 0, "not tested", "0 of 1 now");
    }
  }
}
