package minos.suite.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.suite.CaseReport;
import minos.suite.SuiteReport;

/**
 * The cases that a suite skipped for one reason. Reports list these groups, since a nightly suite
 * skips thousands of cases.
 */
public record SkippedCases(int count, String reason) {

  /** Matches {@code --option value: reason}. */
  private static final Pattern REFUSED_OPTION =
      Pattern.compile("(?<prefix>--[\\w-]+ )(?<value>\\S+)(?<suffix>: .*)", Pattern.DOTALL);

  /** The text before and after the option's value. A reason that names no option is all prefix. */
  private record Cause(String prefix, String suffix) {

    String withValues(List<String> values) {
      return prefix + String.join(", ", new LinkedHashSet<>(values)) + suffix;
    }
  }

  public static List<SkippedCases> of(SuiteReport report) {
    return group(report.skippedCases().stream().map(CaseReport::reason).toList());
  }

  /**
   * Groups reasons that are equal, or differ only in an option's value: {@code --workload lock,
   * set: ...}. The largest group comes first.
   *
   * @param reasons one for each skipped case
   */
  public static List<SkippedCases> group(List<String> reasons) {
    Map<Cause, List<String>> valuesByCause = new LinkedHashMap<>();
    for (String reason : reasons.stream().sorted().toList()) {
      Matcher parts = REFUSED_OPTION.matcher(reason);
      boolean hasValue = parts.matches();
      Cause cause =
          hasValue
              ? new Cause(parts.group("prefix"), parts.group("suffix"))
              : new Cause(reason, "");
      valuesByCause
          .computeIfAbsent(cause, any -> new ArrayList<>())
          .add(hasValue ? parts.group("value") : "");
    }
    List<SkippedCases> groups = new ArrayList<>();
    valuesByCause.forEach(
        (cause, values) -> groups.add(new SkippedCases(values.size(), cause.withValues(values))));
    groups.sort(Comparator.comparingInt(SkippedCases::count).reversed());
    return groups;
  }

  /** Merges the last groups into one, so that at most {@code groupsMax} remain. */
  public static List<SkippedCases> abbreviate(List<SkippedCases> groups, int groupsMax) {
    if (groups.size() <= groupsMax) {
      return groups;
    }
    List<SkippedCases> shown = new ArrayList<>(groups.subList(0, groupsMax - 1));
    List<SkippedCases> others = groups.subList(shown.size(), groups.size());
    int otherCases = others.stream().mapToInt(SkippedCases::count).sum();
    shown.add(new SkippedCases(otherCases, others.size() + " other reasons; see summary.md"));
    return shown;
  }

  /** Such as {@code skipped 9,848: too little of the budget was left}. */
  public String describe() {
    return String.format(Locale.ROOT, "skipped %,d: %s", count, reason);
  }
}
