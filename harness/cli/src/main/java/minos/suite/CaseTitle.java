package minos.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Describes a case in words: {@code register, partition + kill, 3 nodes, seed 1}. Names all options
 * that differ from the default, so that titles are unique in a suite.
 */
final class CaseTitle {
  /** The default duration, which titles omit. */
  private static final String DEFAULT_TIME = "30s";

  /** Matches the end of {@code my case [seed 3]}. */
  private static final Pattern SEED_SUFFIX = Pattern.compile(" ?\\[seed (-?\\d+)]$");

  private CaseTitle() {}

  static String of(SuiteCase testCase) {
    boolean hasGeneratedName = testCase.name().equals(SuitePlan.caseName(testCase.options()));
    return hasGeneratedName
        ? String.join(", ", titleParts(testCase.options()))
        : SEED_SUFFIX.matcher(testCase.name()).replaceFirst(", seed $1");
  }

  private static List<String> titleParts(Map<String, String> options) {
    List<String> titleParts = new ArrayList<>();
    titleParts.add(options.getOrDefault(SuiteCase.WORKLOAD, ""));
    String faults = options.getOrDefault("faults", "");
    if (!faults.isEmpty()) {
      titleParts.add(faults.equals("none") ? "no faults" : faults.replace(",", " + "));
    }
    String nodes = options.getOrDefault("nodes", "");
    titleParts.add(nodes.equals("1") ? "1 node" : nodes + " nodes");
    if (!options.getOrDefault(SuiteCase.TIME, "").equals(DEFAULT_TIME)) {
      titleParts.add(options.get(SuiteCase.TIME));
    }
    String world = options.getOrDefault(SuiteCase.WORLD, "");
    if (world.equals("docker")) {
      titleParts.add("in containers");
    } else if (world.equals("process") && !options.containsKey(SuiteCase.PROGRAM)) {
      titleParts.add("as processes");
    }
    options.forEach((option, value) -> {
      if (!SuitePlan.BASIC_OPTIONS.contains(option) && !option.equals(SuiteCase.PROGRAM)) {
        titleParts.add(option.replace('-', ' ').toLowerCase(Locale.ROOT) + " " + value);
      }
    });
    titleParts.add("seed " + options.get(SuiteCase.SEED));
    return titleParts;
  }
}
