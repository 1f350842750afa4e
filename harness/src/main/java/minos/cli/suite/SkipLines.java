package minos.cli.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.report.Paint;

/** Formats the reasons why a suite skipped cases, with one line for each cause. */
final class SkipLines {
  /** Matches {@code --option value: reason}. */
  private static final Pattern REFUSED_OPTION =
      Pattern.compile("(?<prefix>--[\\w-]+ )(?<value>\\S+)(?<suffix>: .*)", Pattern.DOTALL);

  /** The text before and after the option's value. Without a value, the suffix is empty. */
  private record Cause(String prefix, String suffix) {}

  private SkipLines() {}

  /** Merges reasons that differ only in the value: {@code skipped 3: --workload lock, set: ...}. */
  static List<String> of(List<String> reasons) {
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
    return valuesByCause.entrySet().stream().map(it -> line(it.getKey(), it.getValue())).toList();
  }

  private static String line(Cause cause, List<String> values) {
    String distinctValues = String.join(", ", new LinkedHashSet<>(values));
    return Paint.harmless(
        "skipped " + values.size() + ": " + cause.prefix() + distinctValues + cause.suffix());
  }
}
