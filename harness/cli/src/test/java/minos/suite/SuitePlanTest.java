package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The plan of a suite")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuitePlanTest {
  @Test
  void has_every_combination_of_a_matrix_once_and_all_with_one_seed_before_the_next()
      throws Exception {
    SuitePlan plan =
        SuitePlan.of(suite(block(List.of("1", "2"), List.of("register", "queue"), List.of())));

    assertEquals(
        List.of("register 1", "queue 1", "register 2", "queue 2"),
        plan.cases().stream().map(SuitePlanTest::inShort).toList());
  }

  @Test
  void leaves_out_what_an_exclusion_names_and_adds_what_is_included() throws Exception {
    CaseMatrix block = block(List.of("1", "2"), List.of("register", "queue"), List.of());
    CaseMatrix changed =
        new CaseMatrix(
            block.options(),
            List.of(Map.of("workload", List.of("queue"), "seed", List.of("2"))),
            List.of(options(List.of("9"), List.of("lock"))),
            SuiteCase.Expectation.VALID,
            false,
            "x.yaml:3");

    assertEquals(
        List.of("register 1", "queue 1", "register 2", "lock 9"),
        SuitePlan.of(suite(changed)).cases().stream().map(SuitePlanTest::inShort).toList());
  }

  @Test
  void gives_each_matrix_its_share_however_soon_time_is_up() throws Exception {
    CaseMatrix few = block(seeds(10), List.of("register"), List.of());
    CaseMatrix many = block(seeds(100), List.of("queue"), List.of());

    List<String> first =
        SuitePlan.of(suite(many, few)).cases().stream()
            .limit(22)
            .map(SuitePlanTest::inShort)
            .toList();

    assertEquals(2, first.stream().filter(one -> one.startsWith("register")).count());
  }

  @Test
  void has_other_seeds_in_another_night_but_for_planted_flaws() throws Exception {
    CaseMatrix plain =
        block(
            List.of("1", "2"),
            List.of("register"),
            List.of(Map.of("workload", List.of("register"), "seed", List.of("2"))));
    CaseMatrix planted =
        new CaseMatrix(
            options(List.of("7"), List.of("queue")),
            List.of(),
            List.of(),
            SuiteCase.Expectation.INVALID,
            false,
            "x.yaml:9");

    SuitePlan plan = SuitePlan.of(suite(plain, planted).forNight(20270131));

    assertEquals(
        List.of("register 20270131000001", "queue 7"),
        plan.cases().stream().map(SuitePlanTest::inShort).toList());
  }

  @Test
  void begins_with_the_scenarios() throws Exception {
    SuiteCase canary = SampleCases.flawed("a canary", 4);
    Suite suite = suite(block(seeds(3), List.of("register"), List.of()));

    SuitePlan plan =
        SuitePlan.of(
            new Suite(
                suite.name(),
                List.of(canary),
                suite.matrices(),
                Optional.empty(),
                RequiredCases.ALL,
                1,
                Suite.Tolerance.DEFAULT,
                List.of(),
                false,
                false));

    assertEquals(canary, plan.cases().getFirst());
  }

  @Test
  void has_names_that_tell_all_cases_apart() throws Exception {
    SuitePlan plan = SuitePlan.of(suite(block(seeds(50), List.of("register", "queue"), List.of())));

    assertEquals(
        100,
        new HashSet<>(
                plan.cases().stream().map(one -> one.systemAndWorkloadId() + one.name()).toList())
            .size());
    assertEquals("kill x5 in sim 30s [seed 1]", plan.cases().getFirst().name());
    assertEquals("kill x5 in sim 30s", plan.cases().getFirst().nameWithoutSeeds());
  }

  @Test
  void refuses_the_same_case_twice_and_says_where() {
    CaseMatrix block = block(seeds(1), List.of("register"), List.of());

    SuitePlan.DuplicateCase refusal =
        assertThrows(SuitePlan.DuplicateCase.class, () -> SuitePlan.of(suite(block, block)));

    assertTrue(
        String.valueOf(refusal.getMessage())
            .startsWith("x.yaml:3: the same case is also at x.yaml:3"),
        refusal::getMessage);
  }

  @Test
  void falls_apart_into_shards_that_share_nothing_and_lack_nothing() throws Exception {
    SuitePlan plan = SuitePlan.of(suite(block(seeds(17), List.of("register", "queue"), List.of())));

    List<SuiteCase> together = new ArrayList<>();
    for (int shard = 1; shard <= 5; shard++) {
      together.addAll(plan.of(new SuiteShard(shard, 5)).cases());
    }

    assertEquals(plan.cases().size(), together.size());
    assertEquals(new HashSet<>(plan.cases()), new HashSet<>(together));
    assertEquals(plan.of(new SuiteShard(2, 5)), plan.of(new SuiteShard(2, 5)));
  }

  @Test
  void has_a_digest_that_changes_with_any_case() throws Exception {
    String digest = SuitePlan.of(suite(block(seeds(3), List.of("register"), List.of()))).digest();

    assertEquals(16, digest.length());
    assertEquals(
        digest, SuitePlan.of(suite(block(seeds(3), List.of("register"), List.of()))).digest());
    assertTrue(
        !digest.equals(
            SuitePlan.of(suite(block(seeds(4), List.of("register"), List.of()))).digest()));
  }

  private static String inShort(SuiteCase one) {
    return one.option("workload") + " " + one.option("seed");
  }

  private static List<String> seeds(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
  }

  private static Suite suite(CaseMatrix... blocks) {
    return new Suite(
        "nightly",
        List.of(),
        List.of(blocks),
        Optional.empty(),
        RequiredCases.ALL,
        1,
        Suite.Tolerance.DEFAULT,
        List.of(),
        false,
        false);
  }

  private static CaseMatrix block(
      List<String> seeds, List<String> workloads, List<Map<String, List<String>>> excludes) {
    return new CaseMatrix(
        options(seeds, workloads),
        excludes,
        List.of(),
        SuiteCase.Expectation.VALID,
        false,
        "x.yaml:3");
  }

  private static Map<String, List<String>> options(List<String> seeds, List<String> workloads) {
    Map<String, List<String>> options = new LinkedHashMap<>();
    options.put("system", List.of("raft-kv"));
    options.put("workload", workloads);
    options.put("in", List.of("sim"));
    options.put("faults", List.of("kill"));
    options.put("nodes", List.of("5"));
    options.put("time", List.of("30s"));
    options.put("seed", seeds);
    return options;
  }
}
