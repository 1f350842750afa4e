package minos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cli.InstalledExtensions;
import minos.cluster.SystemUnderTest;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.results.Scenario;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.systems.RaftKv;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

@DisplayName("A linearizability test in a user's suite")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class LinearizabilityTestTest {
  private static final String SCENARIO = "target/scenario.json";

  private int created;

  @LinearizabilityTest(workload = "queue", faults = "kill-leader", runs = 2, nodes = 3, time = "5s")
  void passes_where_the_store_does(Minos minos) {
    assertTrue(minos.history().toHistory().ops().isEmpty());
  }

  @Test
  void fails_with_the_counterexample_and_the_command_that_repeats_it() throws Exception {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    AssertionError failure;
    try {
      failure = assertThrows(AssertionError.class, () -> run("stale", 2));
    } finally {
      System.setOut(before);
    }

    assertTrue(printed.toString(StandardCharsets.UTF_8).startsWith("raft-kv x5 in sim"));

    String message = String.valueOf(failure.getMessage());
    assertTrue(message.contains("NOT LINEARIZABLE"), message);
    assertTrue(message.contains("<- fits no order"), message);
    assertTrue(
        Files.exists(
            Path.of(URI.create(message.replaceFirst("(?s).*\\n  report  (\\S+)\\n", "$1")))),
        message);
    assertTrue(message.contains("repeat  ./minos run --in sim"), message);
  }

  @Test
  void runs_a_scenario_with_its_own_nodes_and_faults() throws Exception {
    minos.run.Test test =
        minos.run.Test.of(
            RunDescription.parse(
                Map.of("in", "sim", "seed", "1", "nodes", "3", "time", "20s", "faults", "none")));
    FaultScript.Entry cut =
        new FaultScript.Entry(
            Fault.byLabel("partition-leader").orElseThrow(), 0, OptionalLong.of(3_000_000_000L));
    Optional<FaultScript> script = Optional.of(new FaultScript("shrunk", List.of(cut), true));
    Files.writeString(
        Path.of(SCENARIO),
        new Scenario(
                List.of(),
                test.with(test.faults().withScript(script)),
                9,
                10,
                Optional.empty(),
                Scenario.Measured.NONE)
            .toJson());

    run("fixed", 1);
    String failure =
        String.valueOf(assertThrows(AssertionError.class, () -> run("regressed", 1)).getMessage());

    assertTrue(failure.contains("NOT LINEARIZABLE") && failure.contains("raft-kv x3"), failure);
  }

  @LinearizabilityTest(store = "own", time = "3s")
  void tests_the_store_that_a_method_returns() {
    assertEquals(1, created);
  }

  SystemUnderTest own() {
    created++;
    return new RaftKv();
  }

  @Test
  void leaves_world_workload_and_faults_to_a_described_store() throws Exception {
    assertEquals("--system exec --time 10s --seed 3 --program minos.yaml", command("described"));
    assertEquals("minos.yaml, seed 3", seed("described", 3).getDisplayName(1));
  }

  @Test
  void passes_on_what_was_chosen_for_a_described_store() throws Exception {
    assertTrue(
        command("chosen").startsWith("--in docker --system exec --faults pause"),
        command("chosen"));
  }

  @Test
  void does_not_ask_for_the_simulation_where_a_system_has_none() throws Exception {
    assertFalse(command("neverSimulated").contains("--in"));
  }

  @Test
  void says_what_is_wrong_with_the_method_of_a_store() {
    assertEquals(
        "store = \"absent\": LinearizabilityTestTest has no method absent() that returns a store;"
            + " add one that returns a ContainerStore or a SimulatedStore",
        assertThrows(ExtensionConfigurationException.class, () -> run("notReturned", 1))
            .getMessage());
    assertEquals(
        "store = \"own\" names the store already; drop program and system",
        assertThrows(ExtensionConfigurationException.class, () -> run("namedTwice", 1))
            .getMessage());
  }

  private static String command(String method) throws Exception {
    return String.join(
        " ",
        RunOptions.arguments(
            seed(method, 3).description(InstalledExtensions.fromClassPath()).toStringMap()));
  }

  @Test
  void fails_where_it_cannot_be_run() {
    AssertionError failure = assertThrows(AssertionError.class, () -> run("misspelt", 1));

    assertTrue(
        String.valueOf(failure.getMessage()).contains("did you mean 'register'?"),
        failure::getMessage);
  }

  @Test
  void is_named_after_what_it_does() throws Exception {
    assertEquals("register under partition-leader, seed 2", seed("stale", 2).getDisplayName(1));
  }

  @Test
  void leaves_to_the_system_how_many_nodes_are_usual() throws Exception {
    assertFalse(command("stale").contains("--nodes"));
  }

  /** What users may write; JUnit runs no methods of an interface. */
  interface Examples {
    @LinearizabilityTest(
        faults = "partition-leader",
        time = "60s",
        options = {"--flaw", "RD01"})
    void stale();

    @LinearizabilityTest(options = {"--fault-script", SCENARIO})
    void fixed();

    @LinearizabilityTest(options = {"--fault-script", SCENARIO, "--flaw", "RD01"})
    void regressed();

    @LinearizabilityTest(workload = "registre")
    void misspelt();

    @LinearizabilityTest(program = "minos.yaml")
    void described();

    @LinearizabilityTest(program = "minos.yaml", faults = "pause", in = "docker")
    void chosen();

    @LinearizabilityTest(system = "etcd")
    void neverSimulated();

    @LinearizabilityTest(store = "absent")
    void notReturned();

    @LinearizabilityTest(store = "own", program = "minos.yaml")
    void namedTwice();
  }

  private static void run(String method, long seed) throws Exception {
    seed(method, seed).run(new LinearizabilityTestTest());
  }

  private static StoreRun seed(String method, long seed) throws Exception {
    return new StoreRun(
        Examples.class.getDeclaredMethod(method).getAnnotation(LinearizabilityTest.class), seed);
  }
}
