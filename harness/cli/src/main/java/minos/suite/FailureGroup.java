package minos.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Failed cases with the same finding, which reports show as one entry.
 *
 * @param others later cases with the same fingerprint as the first case
 */
public record FailureGroup(CaseReport first, List<CaseReport> others) {
  private static final int LISTED_CASES_MAX = 5;

  /** Groups cases in order of first appearance. */
  public static List<FailureGroup> of(List<CaseReport> failures) {
    Map<Object, List<CaseReport>> groups = new LinkedHashMap<>();
    for (CaseReport failure : failures) {
      // A failure without a finding forms a group of its own.
      Object findingOrCase =
          failure
              .finding()
              .<Object>map(CaseRunResult.Failure::fingerprint)
              .orElse(failure.testCase());
      groups
          .computeIfAbsent(List.of(failure.status(), findingOrCase), any -> new ArrayList<>())
          .add(failure);
    }
    return groups.values().stream()
        .map(cases ->
            new FailureGroup(cases.getFirst(), List.copyOf(cases.subList(1, cases.size()))))
        .toList();
  }

  /** Names the other cases; empty if there are none. */
  public Optional<String> describeOthers() {
    if (others.isEmpty()) {
      return Optional.empty();
    }
    String titles =
        others.stream()
            .limit(LISTED_CASES_MAX)
            .map(each -> each.testCase().title())
            .collect(Collectors.joining("; "));
    return Optional.of(
        "the same finding in %d more %s: %s%s"
            .formatted(
                others.size(),
                others.size() == 1 ? "case" : "cases",
                titles,
                others.size() > LISTED_CASES_MAX ? "; ..." : ""));
  }
}
