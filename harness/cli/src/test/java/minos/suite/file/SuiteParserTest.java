package minos.suite.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A suite file")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteParserTest {
  private static final Map<String, String> USUAL =
      Map.of(
          "system",
          "raft-kv",
          "workload",
          "register",
          "in",
          "sim",
          "faults",
          "kill",
          "nodes",
          "5",
          "time",
          "30s",
          "seed",
          "1");

  @Test
  void says_everything_about_a_suite() throws Exception {
    Suite suite =
        read(
            """
            suite: nightly
            about: as far as the night goes
            budget: 6h
            retries: 2
            tolerance: { p99: 50%, availability: 1% }
            defaults:
              nodes: 3
            scenarios:
              - name: stale reads
                flaw: RD01
                seed: [4, 7..8]
                expect: invalid
            matrix:
              - workload: [register, queue]
                faults: [none, "kill,pause"]
                seed: 1..2
                exclude: { workload: queue, faults: none }
                include: { workload: lock, nodes: 7, seed: 9 }
                if-available: true
            quarantine:
              - cases: "*.queue *"
                owner: anna
                reason: "#12"
                expires: 2027-01-31
            """);

    assertEquals(Optional.of(Duration.ofHours(6)), suite.budget());
    assertEquals(2, suite.retries());
    assertEquals(new Suite.Tolerance(0.01, 1.0, 0.5, 2.0), suite.tolerance());
    assertEquals(
        List.of("stale reads [seed 4]", "stale reads [seed 7]", "stale reads [seed 8]"),
        suite.scenarios().stream().map(SuiteCase::name).toList());
    assertEquals(SuiteCase.Expectation.INVALID, suite.scenarios().getFirst().expectation());
    assertEquals("3", suite.scenarios().getFirst().option("nodes"));
    assertEquals("x/nightly.yaml:9", suite.scenarios().getFirst().location());
    assertEquals(LocalDate.parse("2027-01-31"), suite.quarantine().getFirst().expires());
    assertEquals(
        List.of(
            "register none x3 in sim 30s [seed 1]",
            "register kill,pause x3 in sim 30s [seed 1]",
            "queue kill,pause x3 in sim 30s [seed 1]",
            "register none x3 in sim 30s [seed 2]",
            "register kill,pause x3 in sim 30s [seed 2]",
            "queue kill,pause x3 in sim 30s [seed 2]",
            "lock none x7 in sim 30s [seed 9]"),
        SuitePlan.of(suite).cases().stream()
            .filter(one -> one.expectation() == SuiteCase.Expectation.VALID)
            .map(one -> one.option("workload") + " " + one.name())
            .toList());
  }

  @Test
  void takes_the_cases_of_others_under_its_own_name() throws Exception {
    Suite suite = read("suite: nightly\nalso: [canary.yaml]\n");

    assertEquals("nightly.raft-kv.register", suite.scenarios().getFirst().systemAndWorkloadId());
    assertEquals("x/canary.yaml:3", suite.scenarios().getFirst().location());
  }

  @Test
  void names_scripts_beside_itself_and_then_no_faults() throws Exception {
    Suite suite = read("suite: s\nscenarios: [{ name: a, fault-script: seen/1.json }]\n");

    assertEquals(
        "./minos run --system raft-kv --workload register --in sim --fault-script x/seen/1.json"
            + " --nodes 5 --time 30s --seed 1",
        suite.scenarios().getFirst().command());
  }

  @Test
  void names_no_default_faults_beside_a_script_of_its_defaults() throws Exception {
    Suite own = read("suite: s\nscenarios: [{ name: a, fault-script: 1.json }]\n");

    Suite shared = read("suite: s\ndefaults: { fault-script: 1.json }\nscenarios: [{ name: a }]\n");

    assertEquals(own.scenarios().getFirst().command(), shared.scenarios().getFirst().command());
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | 1: the file is empty; a suite needs scenarios or a matrix
          suite: a | 1: nothing to run; add scenarios, a matrix, or another suite under 'also'
          matrix: {} | 1: 'suite' is missing; add it, such as 'suite: nightly'
          suite: a b/matrix: {} | 1: 'suite' is 'a b'; use only letters, digits, - and _
          suite: a/matrx: {} | 2: unknown key 'matrx'; did you mean 'matrix'? (known: suite, about, also, budget, must-run, retries, seeds, variables, tolerance, defaults, scenarios, matrix, quarantine)
          suite: a/suite: b | 2: 'suite' again, first in line 1; keep one
          suite: a/budget: soon/matrix: {} | 2: 'budget' is 'soon'; expected a duration, such as 30m or 6h
          suite: a/retries: -1/matrix: {} | 2: 'retries' is '-1'; expected a number from 0 to 10
          suite: a/tolerance: {p99: much}/matrix: {} | 2: 'p99' is 'much'; expected a share, such as 50%
          suite: a/matrix: 7 | 2: 'matrix' is '7'; expected keys and values, as in '{key: value}'
          suite: a/matrix:/  seed: x | 3: 'seed' is 'x'; expected a number, a range such as 1..20, or a list of both
          suite: a/matrix:/  seed: 9..1 | 3: 'seed' is 9..1; expected a range from the lower to the higher seed, with at most 100000 seeds
          suite: a/matrix:/  seed: [] | 3: 'seed' is an empty list; remove it, or add a value
          suite: a/matrix:/  nodes: | 3: 'nodes' holds empty; expected one value, or a list of values
          suite: a/matrix:/  nodes: [1, [2]] | 3: 'nodes' holds a list; expected one value, or a list of values
          suite: a/matrix:/  exclude: {nodes: 3} | 3: 'nodes' is '3', which is not a value in this matrix; it has: 5
          suite: a/matrix:/  if-available: yes | 3: 'if-available' is 'yes'; expected true or false
          suite: a/matrix:/  expect: red | 3: 'expect' is 'red'; expected valid, or invalid for a planted flaw
          suite: a/matrix:/  seed: 1..90000/  nodes: [1, 3] | 3: the matrix has more than 100000 runs; use fewer seeds or values
          suite: a/scenarios:/  - seed: 1 | 3: 'name' is missing; add it, such as 'name: 'stale reads of a deposed leader''
          suite: a/scenarios:/  - name: b/    nodes: [3, 5] | 4: 'nodes' has several values; keep one, or make the scenario a matrix
          suite: a/also: gone.yaml | 2: 'also' names gone.yaml: cannot read x/gone.yaml
          suite: a/also: nested.yaml | x/nested.yaml:2: 'also' is not allowed in a file that another suite includes; name these files there, too
          suite: a/matrix: {}/quarantine:/  - cases: b/    owner: c/    reason: d/    expires: never | 7: 'expires' is 'never'; write a date like 2027-01-31
          suite: a/matrix: {}/quarantine:/  - cases: b/    reason: d/    expires: 2027-01-31 | 4: 'owner' is missing; add it, such as 'owner: storage'
          suite: &x a/matrix: {workload: *x} | 2: aliases (*x) are not supported; repeat the value
          suite: a/--- /suite: b | 3: a second document begins here; keep one per file
          """)
  void with_a_mistake_is_refused_with_line_what_and_what_to_do(String content, String line) {
    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> read(content.replace('/', '\n')));

    assertEquals(line.startsWith("x/") ? line : "x/nightly.yaml:" + line, refusal.getMessage());
  }

  @Test
  void that_is_no_YAML_is_refused_with_its_line() {
    MalformedYamlException refusal =
        assertThrows(
            MalformedYamlException.class, () -> read("suite: a\nmatrix: [1, 2\nalso: }\n"));

    assertEquals(
        "x/nightly.yaml:3: invalid YAML", String.valueOf(refusal.getMessage()).substring(0, 30));
  }

  @Test
  void with_a_tab_is_refused_with_the_line_of_the_tab() {
    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> read("suite: a\nmatrix:\n\n\tseed: 1\n"));

    assertEquals(
        "x/nightly.yaml:4: invalid YAML: this line is indented with a tab; use spaces",
        refusal.getMessage());
  }

  private static Suite read(String text) throws MalformedYamlException {
    return new SuiteParser(new SuiteParser.Options(List.of(), USUAL), SuiteParserTest::neighbour)
        .read("x/nightly.yaml", text);
  }

  private static String neighbour(String file) throws IOException {
    return switch (file) {
      case "x/canary.yaml" ->
          "suite: canary\nscenarios:\n  - { name: a, flaw: RD01, expect: invalid }\n";
      case "x/nested.yaml" -> "suite: nested\nalso: canary.yaml\n";
      default -> throw new IOException("cannot read " + file);
    };
  }
}
