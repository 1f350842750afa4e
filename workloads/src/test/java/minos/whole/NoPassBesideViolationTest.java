package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.InstalledExtensions;
import minos.cluster.StoreEvent;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A suite beside a violation")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class NoPassBesideViolationTest {

  private static final String STORE =
      """
      name: tiny
      command: python3 forgetful.py {client} {number} {members...}
      ports: [client]
      member: http://127.0.0.1:{client}
      read: {http: "GET http://{address}:{client}/{key}", absent: 404}
      write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
      state: {http: "GET http://{address}:{client}/state"}
      promises: {faults: [partition, pause]}
      """;
  private static final String STALE_READS = "ad1c7dca";

  @TempDir private Path folder = Path.of(".");
  private String options = "nodes: 1, time: 1500ms";
  private String description = "store.yaml";
  private String quarantine = "";

  @BeforeEach
  void writeStore() throws IOException {
    String unused = InstalledInterpreter.needed("python3");
    Files.copy(
        Path.of("src/test/resources/minos/whole/forgetful.py"), folder.resolve("forgetful.py"));
    Files.writeString(folder.resolve(description), STORE);
  }

  @Test
  void accepts_stale_reads_but_no_dropped_write_behind_them() throws IOException {
    acceptStaleReads();

    String stale = suite(2, "stale");
    assertTrue(stale.contains(": 1 quarantined;"), stale);

    String both = suite(1, "stale drop");
    assertTrue(
        both.contains("findings: 1 new, 1 known")
            && both.contains("shows as: an acknowledged write was lost"),
        both);
  }

  @Test
  void is_like_several_runs_which_count_an_accepted_finding_as_no_failure_and_no_pass()
      throws IOException {
    acceptStaleReads();
    Files.writeString(folder.resolve(description), STORE + "quarantine: [" + quarantine + "]");

    assertTrue(run(2, "stale", "--runs=2").contains("0 unknown, 2 quarantined;"));
    assertTrue(
        run(2, "stale", "--runs=2", "--fail-fast")
            .contains("is unknown beside its quarantined finding"));
    assertTrue(run(1, "stale drop", "--runs=2").contains("2 invalid"));
    assertTrue(run(1, "stale").contains(STALE_READS + " is quarantined until 2999-01-01"));
  }

  @Test
  void accepts_frequent_values_out_of_nowhere_but_no_dropped_write_behind_them()
      throws IOException {
    quarantine = "{finding: 1e3ff2c1, owner: a, reason: b, expires: 2999-01-01}";

    assertTrue(suite(2, "garbage").contains(": 1 quarantined;"));
    assertTrue(suite(1, "garbage drop").contains(": 1 violation;"));

    Files.writeString(folder.resolve(description), STORE + "quarantine: [" + quarantine + "]");
    assertTrue(run(1, "garbage drop", "--runs=2").contains("2 invalid"));
    // Behind them, a bug has the fingerprint that it has alone.
    assertTrue(run(1, "garbage stale").contains(STALE_READS));
  }

  @Test
  @Tag("nightly")
  void calls_a_finding_gone_in_the_first_night_after_its_fix_beside_an_accepted_one()
      throws IOException {
    quarantine = "{finding: 1e3ff2c1, owner: a, reason: b, expires: 2999-01-01}";
    String findings = "--findings=" + folder.resolve("found");
    String unused = suite(1, "garbage stale", findings, "--budget=50s");

    String night = suite(2, "garbage", findings);

    assertTrue(night.contains("gone      " + STALE_READS), night);
  }

  @Test
  @Tag("nightly")
  void is_like_shrink_and_replay_which_confirm_the_fix_of_one_bug_beside_an_accepted_one()
      throws IOException {
    acceptStaleReads();
    Files.writeString(folder.resolve(description), STORE + "quarantine: [" + quarantine + "]");
    String failed = run(1, "stale drop").replaceAll("(?s).*folder +(\\S+).*", "$1");

    assertTrue(minos(1, "stale drop", List.of("replay", failed)).endsWith("it failed again\n"));
    assertTrue(minos(0, "stale", List.of("replay", failed)).contains("confirms no fix"));
    String shrunk = minos(1, "stale drop", List.of("shrink", failed, "--budget=40s"));
    List<String> replay = List.of("replay", shrunk.strip().replaceAll("(?s).* ", ""));
    assertTrue(minos(1, "stale drop", replay).contains("the failure is still there"));
    assertTrue(minos(0, "stale", replay).endsWith("fixed\n"));
    Path scenario = Path.of(replay.getLast());
    Files.writeString(scenario, Files.readString(scenario).replace(STALE_READS, "00000000"));
    assertTrue(minos(2, "stale", replay).contains("may hide the failure"));
  }

  @Test
  @Tag("nightly")
  void is_like_a_replay_which_confirms_no_fix_without_the_election_that_the_failure_needed()
      throws Exception {
    String leads = "leads: {http: \"GET http://{address}:{client}/leads\", value: /term}\n";
    Files.writeString(folder.resolve(description), STORE + leads);
    String unused = run(0, "", "--nodes=3");
    minos.run.Test test = RunInfo.read(new RunFolder(folder.resolve("results/latest"))).test();
    var pause =
        new FaultScript.Entry(
            Fault.byLabel("pause-n3").orElseThrow(), 500_000_000, OptionalLong.of(900_000_000));

    assertTrue(minos(0, "", replayOf(test, pause)).endsWith("fixed\n"));
    assertTrue(
        minos(2, "", replayOf(test, pause.lastingUntil(Set.of(StoreEvent.Kind.LEADER))))
            .contains("lacked a fault or an election"));
  }

  @Test
  void runs_no_two_clusters_side_by_side_whose_servers_have_no_ports_of_their_own()
      throws Exception {
    String fixed = STORE.replace("ports: [client]\n", "").replace("{client}", "18770");

    assertTrue(runsSideBySide(STORE));
    assertFalse(runsSideBySide(fixed));
  }

  private boolean runsSideBySide(String text) throws Exception {
    Path file = Files.writeString(folder.resolve(text.hashCode() + ".yaml"), text);
    return InstalledExtensions.fromClassPath()
        .system("exec", List.of(file.toString()))
        .runsSideBySide(World.PROCESS);
  }

  private List<String> replayOf(minos.run.Test test, FaultScript.Entry fault) throws IOException {
    var script = Optional.of(new FaultScript("shrunk", List.of(fault), /* repeats= */ true));
    String json =
        Scenario.of(test.with(test.faults().withScript(script)), 10, 10, Optional.empty()).toJson();
    return List.of("replay", Files.writeString(folder.resolve("scenario.json"), json).toString());
  }

  private String run(int exitCode, String bugs, String... arguments) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("run", "--workload=read-write", "--faults=none", "--time=2s"));
    words.add("--program=" + folder.resolve(description));
    words.addAll(List.of(arguments));
    if (!words.contains("--nodes=3")) {
      words.add("--nodes=1");
    }
    return minos(exitCode, bugs, words);
  }

  private String minos(int exitCode, String bugs, List<String> command) throws IOException {
    Files.writeString(folder.resolve("bugs"), bugs);
    List<String> words = new ArrayList<>(command);
    words.add("--results=" + folder.resolve("results"));
    EmbeddedCommandLine.Result result = EmbeddedCommandLine.execute(words);
    assertEquals(exitCode, result.exitCode(), result.text());
    return result.text();
  }

  @Test
  @Tag("alone")
  void accepts_stale_ballast_but_no_lost_ballast_behind_it() throws IOException {
    acceptStaleReads();
    options = "nodes: 1, time: 3s, set: ballast=1k";

    String stale = suite(2, "stale");
    assertTrue(stale.contains(": 1 quarantined;"), stale);

    String both = suite(1, "stale drop-ballast");
    assertTrue(both.contains("shows as: an acknowledged write was lost"), both);
  }

  @Test
  void accepts_no_diverged_replica_behind_stale_reads() throws IOException {
    acceptStaleReads();
    options = "nodes: 3, time: 1s, recovery: 1s";

    String output = suite(1, "stale diverge");

    assertTrue(
        output.contains("The replicas do not agree") && output.contains(STALE_READS), output);
  }

  @Test
  void blames_no_election_if_a_server_claims_to_lead_in_a_lower_term() throws IOException {
    String leads = "leads: {http: \"GET http://{address}:{client}/leads\", value: /term}\n";
    Files.writeString(folder.resolve(description), STORE + leads);
    options = "nodes: 3, time: 1500ms";

    String output = suite(1, "stale");

    String history = Files.readString(folder.resolve("results/latest/history.jsonl"));
    assertTrue(history.contains("\"terms\":[2,1]"), "both claims are recorded");
    assertFalse(
        output.contains("n2 was the new leader") || output.contains("former leader"), output);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void checks_the_run_that_was_killed_when_it_resumes(boolean hadVerdict) throws Exception {
    options = "nodes: 1, time: 1s, seed: 1..2";
    String unused = suite(1, "stale", "--parallel=2", "--shard=1/1");
    Path suiteFolder = folder.resolve("results/suites/latest");
    Files.delete(suiteFolder.resolve("results.jsonl"));
    Path json = suiteFolder.resolve("suite.json");
    Files.writeString(
        json, Files.readString(json).replace("\"complete\" : true", "\"complete\" : false"));
    List<Path> runs = RunFolder.foldersIn(folder.resolve("results/exec-read-write"));
    for (Path run : hadVerdict ? List.<Path>of() : runs) {
      Files.delete(run.resolve("verdict.json"));
      Files.delete(run.resolve("faults.json"));
      String history = Files.readString(run.resolve("history.jsonl"));
      Files.writeString(run.resolve("history.jsonl"), history.substring(0, history.length() - 40));
    }

    String output = suite(1, "", "--resume", "--shard=1/1");

    assertTrue(output.contains("resuming") && output.contains(": 2 violations;"), output);
    assertEquals(runs, RunFolder.foldersIn(folder.resolve("results/exec-read-write")));
  }

  @Test
  void keeps_the_open_findings_of_a_store_that_has_another_name() throws IOException {
    options = "nodes: 1, time: 1s";
    String findings = "--findings=" + folder.resolve("found");
    String unused = suite(1, "stale", findings, "--fail-fast");
    options = "nodes: 1, time: 300ms";
    String renamed = STORE.replace("name: tiny", "name: small");

    description = "copy.yaml";
    Files.writeString(folder.resolve(description), renamed);
    assertTrue(suite(2, "", findings).contains(STALE_READS + " belongs to the store 'tiny'"));

    Files.writeString(folder.resolve(description), renamed + "takeover: 4s\n");
    assertFalse(suite(0, "", findings).contains(STALE_READS), "another store shares the folder");

    Files.delete(folder.resolve("store.yaml"));
    assertTrue(suite(2, "", findings).contains("If that is now called 'small'"));
  }

  private void acceptStaleReads() {
    quarantine = "{finding: %s, owner: a, reason: b, expires: 2999-01-01}".formatted(STALE_READS);
  }

  private String suite(int exitCode, String bugs, String... arguments) throws IOException {
    Files.writeString(folder.resolve("bugs"), bugs);
    String text =
        """
        suite: s
        defaults: {system: exec, program: "%s", in: process, workload: read-write, faults: none}
        matrix: {%s}
        quarantine: [%s]
        """
            .formatted(folder.resolve(description), options, quarantine);
    Path file = Files.writeString(folder.resolve("suite.yaml"), text);
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(
            Stream.concat(
                    Stream.of("suite", file.toString(), "--results=" + folder.resolve("results")),
                    Stream.of(arguments))
                .toList());
    assertEquals(exitCode, result.exitCode(), result.text());
    return result.text();
  }
}
