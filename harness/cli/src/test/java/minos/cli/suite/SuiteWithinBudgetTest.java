package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.TestCommandLine;
import minos.suite.CaseStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A suite with a budget")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteWithinBudgetTest extends SuiteTestFolder {
  @Test
  void begins_nothing_that_would_not_be_over_in_time_and_lists_it() throws IOException {
    TestCommandLine.Result result = suite(FOUR, "--budget", "900ms");

    assertEquals(2, result.code(), result::toString);
    assertEquals(4, report().count(CaseStatus.NOT_RUN));
    assertTrue(result.out().contains("skipped 4: too little of the budget was left"), result.out());
  }

  /** Each of the first four takes its time, and the fifth would take an hour. */
  private static final String HOUR =
      """
      suite: five
      budget: 10m
      matrix:
        - {time: 5s, seed: 1..4}
        - {time: 9000h, seed: 5}
      """;

  @Test
  void is_unknown_if_its_budget_left_anything_out() throws IOException {
    TestCommandLine.Result result = suite(HOUR);

    assertEquals(2, result.code(), result::toString);
    String finding =
        "Only 4 of 5 cases ran, but all must. Raise --budget, or lower 'must-run' in %s."
            .formatted(folder.resolve("s.yaml"));
    assertEquals(List.of(finding), report().problems());
    assertTrue(result.out().contains("problem: " + finding), result.out());
    assertTrue(result.out().contains("five: UNKNOWN: 4 passed, 1 not run"), result.out());
    assertTrue(
        Files.readString(suiteFolder().resolve("suite.json"))
            .contains("\"verdict\" : \"unknown\""));
    assertTrue(
        Files.readString(suiteFolder().resolve("junit.xml"))
            .contains("tests=\"6\" failures=\"1\""));
    assertTrue(Files.readString(suiteFolder().resolve("summary.md")).startsWith("## ⚠️ five"));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "must-run: 80% | 0",
        "must-run: 81% | 2",
        "must-run: 0% | 0",
        "must-run: {cases: '*[seed 4]'} | 0",
        "must-run: {cases: ['*[seed 4]', '*[seed 5]']} | 2",
        "must-run: {cases: '*[seed 4]', share: 90%} | 2"
      })
  void may_leave_out_what_its_file_allows(String mustRun, int code) throws IOException {
    TestCommandLine.Result result = suite(HOUR + mustRun + "\n");

    assertEquals(code, result.code(), result::toString);
    assertEquals(4, report().count(CaseStatus.PASSED));
  }

  @Test
  void goes_on_within_the_budget_that_it_is_given_then() throws IOException {
    suite(FOUR, "--budget", "900ms");
    TestCommandLine.Result notLonger = suite(FOUR, "--resume", "--budget", "900ms");
    Path cut = suiteFolder();

    suite(FOUR, "--resume", "--budget", "20m");

    assertTrue(notLonger.out().contains("starting over"), notLonger.out());
    assertEquals(cut, suiteFolder());
    assertEquals(20, report().request().budget().orElseThrow().toMinutes());
    assertEquals(4, report().count(CaseStatus.PASSED));
    assertEquals(List.of(), report().problems());
  }
}
