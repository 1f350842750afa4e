package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;
import minos.host.syscall.SupervisorProbe;
import minos.local.LocalProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("alone")
@DisplayName("The default run of a described store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("docker") // needs the packaged jar
class ProvingGroundTest {

  private static final Path STORE =
      Path.of("../harness/bench/proving-ground/python").toAbsolutePath().normalize();

  @TempDir private Path folder = Path.of(".");
  private String peerPort = "{peer.link}";

  @BeforeEach
  void needs_python_and_linux() {
    assumeTrue(LocalProgram.find("python3").isPresent() && Files.exists(Path.of("/proc/net/tcp")));
  }

  private MinosProcess run(String bug, String... options) throws IOException {
    String description =
        Files.readString(STORE.resolve("minos.yaml"))
            .replace("{peer.link}", peerPort)
            .replace("python3 store.py", "python3 " + STORE.resolve("store.py"));
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"),
            description
                + (bug.isEmpty() ? "" : "environment: {BUG: " + bug + "}\n")
                + "faults-after: [became follower]\n");
    return MinosProcess.start(
        folder.resolve("results"),
        Stream.concat(
                Stream.of("run", "--system=exec", "--program=" + file, "--nodes=3", "--seed=1"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** With few clients, all may hang at a partitioned leader, and nobody observes the other side. */
  private MinosProcess runScript(Path script, String timeOption) throws IOException {
    return run("", timeOption, "--concurrency=60", "--fault-script=" + script);
  }

  @Test
  void finds_a_leader_that_reads_without_asking() throws Exception {
    try (MinosProcess run = run("local_read", "--fail-fast", "--time=60s")) {
      assertEquals(1, run.exit(), run.said());
      assertTrue(
          run.said()
              .matches("(?s).* run --nodes 3 --time 1m --seed 1 --program \\S+ --fail-fast\n.*"),
          run.said());
    }
  }

  @Test
  @Tag("nightly")
  void gets_its_latency_without_link_ports_and_faults() throws Exception {
    assumeTrue(SupervisorProbe.local().whyCannotRedirectConnections().isEmpty());
    peerPort = "{peer}";
    try (MinosProcess run = run("", "--faults=none", "--latency=50ms", "--time=4s")) {
      int unused = run.exit();
      Map<String, Long> begins = new HashMap<>();
      LongSummaryStatistics nanos = new LongSummaryStatistics();
      ObjectMapper json = new ObjectMapper();
      for (String line : Files.readAllLines(run.history())) {
        JsonNode op = json.readTree(line);
        Long begin = begins.put(op.get("process").asString(), op.get("time").asLong());
        if (begin != null && op.get("type").asString().equals("ok")) {
          nanos.accept(op.get("time").asLong() - begin);
        }
      }

      assertTrue(nanos.getCount() > 0 && nanos.getMin() >= 50_000_000, nanos + run.said());
    }
  }

  @Test
  @Tag("nightly")
  void finds_no_violation_without_a_bug_and_lets_faults_follow_events() throws Exception {
    try (MinosProcess run = run("", "--time=15s")) {
      assertEquals(0, run.exit(), run.said());
      assertTrue(
          run.said().substring(run.said().indexOf("LINEARIZABLE")).lines().count() <= 24,
          run.said());
      assertTrue(run.json("verdict.json").path("tested").has("reached"), run.said());
      assertTrue(run.said().contains("error paths: "), run.said());
      List<String> events = run.json("faults.json").findValuesAsString("after");
      assertTrue(events.contains("write"), events::toString);
    }
  }

  /** By a script, since a short dense run may draw no fault that follows an election. */
  @Test
  @Tag("nightly")
  void lets_a_fault_follow_an_election() throws Exception {
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "partition-leader", "askedNanos": 1000000000, "healedNanos": 5000000000},
              {"fault": "kill-one", "askedNanos": 4000000000, "healedNanos": 5000000000,
               "after": "leader", "waitedNanos": 3000000000}]}
            """);
    try (MinosProcess run = runScript(script, "--time=6s")) {
      assertEquals(0, run.exit(), run.said());
      assertEquals(List.of("leader"), run.json("faults.json").findValuesAsString("after"));
    }
  }

  @Test
  @Tag("nightly")
  void strikes_an_armed_crash_in_the_election_that_a_later_fault_causes() throws Exception {
    assumeTrue(SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty());
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "crash-at-call-n1", "askedNanos": 2000000000, "healedNanos": 5000000000,
               "value": {"n1": "armed; before 'rename vote.new after fsync'; hold 0 ms; kill"}},
              {"fault": "partition-n1", "askedNanos": 2500000000, "healedNanos": 4000000000}]}
            """);
    try (MinosProcess run = runScript(script, "--time=6s")) {
      assertEquals(0, run.exit(), run.said());
      JsonNode faults = run.json("faults.json").path("faults");
      assertTrue(
          faults.get(0).path("appliedNanos").asLong() > faults.get(1).path("askedNanos").asLong(),
          faults::toString);
    }
  }

  @Test
  @Tag("nightly")
  void cuts_a_node_off_while_an_armed_stall_holds_its_call() throws Exception {
    assumeTrue(SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty());
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "stall-at-call-n1", "askedNanos": 1000000000, "healedNanos": 3500000000,
               "value": {"n1": "armed; before 'call number 3'; hold 1000 ms; go on"}},
              {"fault": "partition-n1", "askedNanos": 3000000000, "healedNanos": 4000000000,
               "after": "armed-call", "waitedNanos": 2000000000}]}
            """);
    try (MinosProcess run = runScript(script, "--time=5s")) {
      assertEquals(0, run.exit(), run.said());
      assertEquals(List.of("armed-call"), run.json("faults.json").findValuesAsString("after"));
    }
  }
}
