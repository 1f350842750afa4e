package minos.suite;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The cases that must run; otherwise the verdict on the suite is unknown.
 *
 * @param share of all cases, from 0 to 1
 * @param cases patterns of names, see {@link SuiteCase#matchesName} takes them
 */
public record RequiredCases(double share, List<String> cases) {
  /** The default, which requires all cases. */
  public static final RequiredCases ALL = new RequiredCases(1, List.of());

  private static final int NAMED_MAX = 5;

  public RequiredCases {
    cases = List.copyOf(cases);
  }

  /** Whether a pattern names the case. */
  public boolean matches(SuiteCase one) {
    return cases.stream().anyMatch(one::matchesName);
  }

  /**
   * Describes in sentences which required cases did not run; ignores replays and unavailable ones.
   *
   * @param file of the suite, as it was named
   */
  List<String> shortfall(List<CaseReport> reports, String file) {
    List<CaseReport> asked =
        reports.stream()
            .filter(each ->
                each.status() != CaseStatus.UNAVAILABLE && each.testCase().replay().isEmpty())
            .toList();
    List<SuiteCase> left =
        asked.stream()
            .filter(each -> each.status() == CaseStatus.NOT_RUN)
            .map(CaseReport::testCase)
            .toList();
    List<SuiteCase> named = left.stream().filter(this::matches).toList();
    if (!named.isEmpty()) {
      return List.of(
          "%d cases that %s names in 'must-run' did not run: %s%s. Raise --budget."
              .formatted(
                  named.size(),
                  file,
                  named.stream()
                      .limit(NAMED_MAX)
                      .map(SuiteCase::name)
                      .collect(Collectors.joining(", ")),
                  named.size() > NAMED_MAX ? ", ..." : ""));
    }
    int ran = asked.size() - left.size();
    return asked.isEmpty() || (double) ran / asked.size() >= share
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "Only %,d of %,d cases ran, but %s must. Raise --budget, or lower 'must-run' in"
                    + " %s.",
                ran,
                asked.size(),
                share == 1 ? "all" : Math.round(100 * share) + " %",
                file));
  }
}
