package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.outcome.stack.Signature;
import minos.results.logs.NodeLogs;
import minos.text.BundledText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The logs of servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogReportsTest {
  @Test
  void give_one_finding_for_a_race_that_repeats_or_is_cut_short() {
    String race = BundledText.read(Signature.class, "go-race.txt");
    SanitizerReports reports = new SanitizerReports();
    (race.substring(0, 120) + "\n" + race + "serving\n" + race)
        .lines()
        .forEach(text -> reports.add(new NodeLogs.Line(0, "n1", text)));

    assertEquals(
        List.of("data race, in main.count, main.main"),
        reports.finish().stream().map(it -> it.signature().describe()).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "built with AddressSanitizer: yes",
        "recovered: runtime error: index out of range",
        "no DATA RACE so far"
      })
  void give_none_for_similar_words(String text) {
    SanitizerReports reports = new SanitizerReports();
    reports.add(new NodeLogs.Line(0, "n1", text));

    assertEquals(List.of(), reports.finish());
  }

  @ParameterizedTest
  @CsvSource({
    "always, true, true, false, 1, 0",
    "always, true, true, true, 0, 0",
    "always, true, false, false, 0, 1",
    "sometimes, true, true, false, 0, 1",
    "sometimes, true, true, true, 0, 0",
    "reachability, false, true, true, 1, 0",
    "reachability, false, false, false, 0, 0",
    "reachability, true, true, true, 0, 0"
  })
  void have_assertions_that_fail_or_never_hold(
      String type, boolean mustHit, boolean hit, boolean condition, int findings, int untested) {
    AntithesisAssertions assertions = new AntithesisAssertions(any -> false);
    String line =
        "{'antithesis_assert': {'message': 'm', 'assert_type': '%s', 'must_hit': %s, 'hit': %s, 'condition': %s}}"
            .formatted(type, mustHit, hit, condition);
    assertions.add(new NodeLogs.Line(0, "n1", line.replace('\'', '"')));

    assertEquals(findings, assertions.findings().size());
    assertEquals(untested, assertions.notTested().count());
  }
}
