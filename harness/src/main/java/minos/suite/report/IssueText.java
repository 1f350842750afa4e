package minos.suite.report;

import minos.quarantine.Quarantine;
import minos.suite.finding.TrackedFinding;

/**
 * Writes the {@code README.md} of a finding: the text of an issue. All that may come from a server
 * stands in a code block, where GitHub makes no links and notifies nobody.
 */
public final class IssueText {
  private IssueText() {}

  /**
   * @param folder of all findings, relative to where the suite runs
   */
  public static String of(TrackedFinding finding, String folder) {
    FindingText text = new FindingText(finding);
    StringBuilder page =
        new StringBuilder(
            "# Finding %s: %s\n\n"
                .formatted(finding.fingerprint(), finding.key().symptom().kind().words()));
    page.append(
        block(
            finding.store()
                + ": "
                + finding.example().inWords()
                + "\n\n"
                + finding.example().why()));
    page.append(
"""
- Status: %s
- First seen on %s, and last on %s%s
- Rate: %s; by night: `%s`

"""
            .formatted(
                finding.status().label(),
                finding.span().first().date(),
                finding.span().last().date(),
                finding.span().first().commit().map(any -> "; " + text.commits()).orElse(""),
                text.rate(),
                text.picture()));
    finding
        .example()
        .scenario()
        .ifPresent(scenario ->
            page.append("## How to repeat it\n\n")
                .append(block(text.replay("minos", folder).orElseThrow()))
                .append(
                    scenario.failed() > 0
                        ? "This scenario failed in " + finding.example().scenarioRate().inWords()
                        : "The failed run could not be shrunk yet, and may pass when it is"
                            + " repeated")
                .append(":\n\n")
                .append(block(String.join("\n", scenario.about()))));
    if (finding.isOpen()) {
      page.append("## Quarantine\n\n")
          .append(
              finding
                  .quarantine()
                  .map(IssueText::block)
                  .orElse(
                      "To accept it until it is fixed, add this to the store's description:\n\n"
                          + block(
                              "quarantine:\n  "
                                  + Quarantine.lineToPaste(
                                      finding.fingerprint(), finding.span().last().date()))));
    }
    return page.toString().strip() + "\n";
  }

  private static String block(String content) {
    String fence = "```";
    while (content.contains(fence)) {
      fence += "`";
    }
    return fence + "text\n" + content.replaceAll("[\\p{Cc}&&[^\\n]]", " ") + "\n" + fence + "\n\n";
  }
}
