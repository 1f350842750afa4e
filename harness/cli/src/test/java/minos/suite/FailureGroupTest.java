package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.suite.report.HtmlSummary;
import minos.suite.report.MarkdownSummary;
import minos.suite.report.SuiteDocument;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Failed cases")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FailureGroupTest {

  private static CaseReport failed(String name, String fingerprint) {
    return SampleCases.report(
        SampleCases.real(name, 1),
        SampleCases.attempt(CaseRunResult.Ending.INVALID, "wrong")
            .with(
                new CaseRunResult.Failure(
                    "lost write",
                    "after kill",
                    fingerprint,
                    Optional.empty(),
                    Optional.empty(),
                    List.of())));
  }

  private static CaseReport unknown(String name) {
    return SampleCases.report(
        SampleCases.real(name, 1), SampleCases.attempt(CaseRunResult.Ending.UNKNOWN, "slow"));
  }

  @Test
  void are_one_finding_if_they_have_the_same_fingerprint() {
    List<FailureGroup> groups =
        FailureGroup.of(
            List.of(
                failed("a", "1"), failed("b", "2"), failed("c", "1"), unknown("d"), unknown("e")));

    assertEquals(
        List.of("the same finding in 1 more case: c, seed 1", "", "", ""),
        groups.stream().map(group -> group.describeOthers().orElse("")).toList());
  }

  @Test
  void have_one_card_in_each_report() {
    SuiteReport report = SampleCases.suite(failed("a", "11111111"), failed("c", "11111111"));

    for (String page :
        List.of(HtmlSummary.of(new SuiteDocument(report, "")), MarkdownSummary.of(report))) {
      assertEquals(
          1,
          Pattern.compile("11111111 lost write after kill").matcher(page).results().count(),
          page);
    }
  }
}
