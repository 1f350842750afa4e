package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A suite on another store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoreOverrideTest {
  private static final StoreOverride EXEC =
      new StoreOverride(
          Map.of("system", "exec", "program", "kv.yaml"),
          List.of("process"),
          Optional.empty(),
          Set.of(),
          Optional.empty());

  @Test
  void runs_the_same_tests_there() {
    SuiteCase moved = only(plan(kill("sim", 1)).withStore(EXEC));

    assertEquals("exec", moved.option("system"));
    assertEquals("kv.yaml", moved.option("program"));
    assertEquals("process", moved.option("in"));
    assertEquals("kill", moved.option("faults"));
    assertEquals("suite.exec.register", moved.systemAndWorkloadId());
    assertEquals(SuitePlan.caseName(moved.options()), moved.name());
    assertTrue(moved.isOptional());
  }

  @Test
  void runs_once_what_differed_only_in_its_world() {
    assertEquals(
        List.of("1", "2"),
        plan(kill("sim", 1), kill("docker", 1), kill("sim", 2)).withStore(EXEC).cases().stream()
            .map(one -> one.option("seed"))
            .toList());
  }

  @Test
  void plants_no_bugs_of_the_reference_store() {
    assertTrue(plan(with(kill("sim", 1), "flaw", "RD01")).withStore(EXEC).cases().isEmpty());
  }

  @Test
  void draws_no_world_where_nothing_is_simulated_and_takes_no_image_of_another_store() {
    SuiteCase drawn = with(with(kill("sim", 1), "swarm", "true"), "image", "raft-kv:old");

    SuiteCase moved = only(plan(drawn).withStore(EXEC));

    assertEquals("", moved.option("swarm"));
    assertEquals("", moved.option("image"));
  }

  @Test
  void starts_one_server_if_servers_do_not_know_one_another() {
    StoreOverride alone =
        new StoreOverride(
            EXEC.options(), EXEC.worlds(), Optional.of("1"), Set.of(), Optional.empty());

    assertEquals("1", only(plan(kill("sim", 1)).withStore(alone)).option("nodes"));
  }

  @Test
  void is_the_suite_itself_if_nobody_names_one() {
    SuitePlan plan = plan(kill("sim", 1), with(kill("sim", 2), "flaw", "RD01"));

    assertEquals(plan, plan.withStore(StoreOverride.NONE));
  }

  @Test
  void has_titles_in_words() {
    SuiteCase one = with(kill("process", 7), "faults", "partition,kill");
    assertEquals(
        "register, partition + kill, 3 nodes, as processes, seed 7", generated(one).title());
    assertEquals(
        "register, partition + kill, 3 nodes, seed 7",
        generated(with(one, "program", "kv.yaml")).title());
    assertEquals(
        "register, no faults, 1 node, 5s, in containers, rate 10, seed 7",
        generated(
                with(
                    with(
                        with(with(kill("docker", 7), "faults", "none"), "nodes", "1"),
                        "time",
                        "5s"),
                    "rate",
                    "10"))
            .title());
    assertEquals(
        "a leader is cut off, seed 4", SampleCases.simulated("a leader is cut off", 4).title());
  }

  @Test
  void belongs_to_the_same_group_with_other_seeds_for_single_parts() {
    SuiteCase one = with(kill("sim", 1), "rate", "10");
    SuiteCase varied = with(with(kill("sim", 7), "part-seed", "faults=3,network=9"), "rate", "10");

    assertEquals("register, kill, 3 nodes, rate 10", varied.titleWithoutSeeds());
    assertEquals(one.nameWithoutSeeds(), varied.nameWithoutSeeds());
    assertNotEquals(with(kill("sim", 7), "rate", "10").name(), varied.name());
  }

  @Test
  void is_quarantined_by_the_names_of_reports_and_by_those_of_suite_json() {
    SuiteCase one =
        generated(with(kill("process", 7), "program", "kv.yaml")).withStoreName("tiny.kv");

    assertEquals("suite.tiny-kv.register", one.storeAndWorkloadId());
    for (String cases :
        List.of(
            "suite.tiny-kv.register register, kill, 3 nodes, seed 7",
            "*.raft-kv.register kill x3 in process*[seed 7]")) {
      assertTrue(one.matchesName(cases));
    }
  }

  private static SuiteCase kill(String world, long seed) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("system", "raft-kv");
    options.put("workload", "register");
    options.put("in", world);
    options.put("faults", "kill");
    options.put("nodes", "3");
    options.put("time", "30s");
    options.put("seed", Long.toString(seed));
    return generated(
        new SuiteCase("suite", "", options, SuiteCase.Expectation.VALID, false, "suite.yaml:1"));
  }

  private static SuiteCase with(SuiteCase one, String option, String value) {
    Map<String, String> options = new LinkedHashMap<>(one.options());
    options.put(option, value);
    return generated(
        new SuiteCase(
            one.suite(), "", options, one.expectation(), one.isOptional(), one.location()));
  }

  private static SuiteCase generated(SuiteCase one) {
    return new SuiteCase(
        one.suite(),
        SuitePlan.caseName(one.options()),
        one.options(),
        one.expectation(),
        one.isOptional(),
        one.location());
  }

  private static SuitePlan plan(SuiteCase... cases) {
    return new SuitePlan("suite", List.of(cases));
  }

  private static SuiteCase only(SuitePlan plan) {
    assertEquals(1, plan.cases().size());
    return plan.cases().getFirst();
  }

  @Test
  void keeps_the_attempts_of_a_case() {
    SuiteCase flaky = kill("sim", 1).withValidRunLimit(5);

    assertEquals(5, EXEC.applyTo(flaky).orElseThrow().validRunLimit());
  }

  @Test
  void keeps_the_variables_of_a_case_if_it_names_the_same_store() {
    SuiteCase one = kill("sim", 1).withVariables(Map.of("cache", "1"));
    Function<String, Map<String, String>> variablesWith =
        system ->
            new StoreOverride(
                    Map.of("system", system),
                    List.of("sim"),
                    Optional.empty(),
                    Set.of(),
                    Optional.empty())
                .applyTo(one)
                .orElseThrow()
                .variables();

    assertEquals(one.variables(), variablesWith.apply("raft-kv"));
    assertEquals(Map.of(), variablesWith.apply("etcd"));
  }
}
