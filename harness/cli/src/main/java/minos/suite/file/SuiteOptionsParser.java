package minos.suite.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.suite.CaseMatrix;
import minos.suite.SuiteCase;
import minos.yaml.YamlFields;

/**
 * Parses the options of a suite's cases: the {@code minos run} options without their leading {@code
 * --}.
 *
 * @param names all option names, in display order
 * @param defaultValues each option's values for the cases that do not set it
 */
record SuiteOptionsParser(List<String> names, Map<String, List<String>> defaultValues) {
  private static final String FAULTS = "faults";
  private static final String FAULT_SCRIPT = "fault-script";
  private static final String EXPECT = "expect";
  private static final String ATTEMPTS = "attempts";
  private static final String IF_AVAILABLE = "if-available";
  private static final String EXCLUDE = "exclude";
  private static final String INCLUDE = "include";

  /** The options that come first; case names depend on this order. */
  private static final List<String> LEADING_OPTIONS =
      List.of(
          SuiteCase.SYSTEM,
          SuiteCase.WORKLOAD,
          SuiteCase.WORLD,
          FAULTS,
          FAULT_SCRIPT,
          "fault-schedule",
          "fault-interval",
          "recovery",
          "nodes",
          SuiteCase.TIME,
          "concurrency",
          "rate",
          "keys",
          "set",
          "checks",
          "flaw",
          "image",
          "swarm",
          "program",
          "latency",
          "check-budget",
          "check-memory",
          SuiteCase.SEED,
          "part-seed");

  /** Matches a range of seeds, such as {@code 1..20}. */
  private static final Pattern SEED_RANGE = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");

  private static final long SEEDS_MAX = 100_000;

  static SuiteOptionsParser of(YamlFields root, SuiteParser.Options options) {
    List<String> names =
        Stream.concat(LEADING_OPTIONS.stream(), options.names().stream()).distinct().toList();
    Map<String, List<String>> values = new LinkedHashMap<>();
    // The parser shares this map, and so gets the defaults that are added below.
    SuiteOptionsParser parser = new SuiteOptionsParser(names, values);
    options.defaults().forEach((option, value) -> values.put(option, List.of(value)));
    for (YamlFields defaults : root.sections("defaults")) {
      defaults.requireKnownKeys(names);
      values.putAll(parser.explicitOptions(defaults));
      if (values.containsKey(FAULT_SCRIPT)) {
        values.remove(FAULTS);
      }
    }
    return parser;
  }

  /**
   * Parses a scenario (a named case, as opposed to a matrix) into one case for each of its seeds.
   */
  List<SuiteCase> parseScenario(YamlFields section, String suite) {
    section.requireKnownKeys(optionNamesPlus("name", EXPECT, ATTEMPTS, IF_AVAILABLE));
    String name =
        section.requiredString("name", /* example= */ "'stale reads of a deposed leader'");
    Map<String, List<String>> values = withDefaults(explicitOptions(section));
    for (Map.Entry<String, List<String>> option : values.entrySet()) {
      if (option.getValue().size() > 1 && !option.getKey().equals(SuiteCase.SEED)) {
        throw section.error(
            option.getKey(), "has several values; keep one, or make the scenario a matrix");
      }
    }
    List<SuiteCase> cases = new ArrayList<>();
    for (Map<String, String> options : unfilteredMatrix(section, values).combinations()) {
      cases.add(
          new SuiteCase(
                  suite,
                  name + " [seed " + options.get(SuiteCase.SEED) + "]",
                  options,
                  expectation(section),
                  section.flag(IF_AVAILABLE),
                  section.location())
              .withValidRunLimit(attempts(section)));
    }
    return cases;
  }

  CaseMatrix parseMatrix(YamlFields section) {
    section.requireKnownKeys(optionNamesPlus(EXPECT, IF_AVAILABLE, EXCLUDE, INCLUDE));
    Map<String, List<String>> values = withDefaults(explicitOptions(section));
    CaseMatrix base = unfilteredMatrix(section, values);
    List<Map<String, List<String>>> excludes = new ArrayList<>();
    for (YamlFields exclude : section.sections(EXCLUDE)) {
      exclude.requireKnownKeys(names);
      excludes.add(parseExclusion(exclude, values));
    }
    List<Map<String, List<String>>> includes = new ArrayList<>();
    for (YamlFields include : section.sections(INCLUDE)) {
      include.requireKnownKeys(names);
      Map<String, List<String>> included = firstValues(values);
      included.putAll(explicitOptions(include));
      includes.add(inDisplayOrder(included));
    }
    return new CaseMatrix(
        values, excludes, includes, base.expectation(), base.isOptional(), base.location());
  }

  /**
   * Parses an {@code exclude} entry. Rejects values outside the matrix, which would exclude
   * nothing.
   */
  private Map<String, List<String>> parseExclusion(
      YamlFields exclude, Map<String, List<String>> values) {
    Map<String, List<String>> explicitOptions = explicitOptions(exclude);
    for (Map.Entry<String, List<String>> option : explicitOptions.entrySet()) {
      List<String> matrixValues = values.getOrDefault(option.getKey(), List.of());
      for (String value : option.getValue()) {
        if (!matrixValues.contains(value)) {
          throw exclude.error(
              option.getKey(),
              "is '%s', which is not a value in this matrix; it has: %s"
                  .formatted(value, String.join("; ", matrixValues)));
        }
      }
    }
    return explicitOptions;
  }

  private CaseMatrix unfilteredMatrix(YamlFields section, Map<String, List<String>> values) {
    return new CaseMatrix(
        values,
        /* excludes= */ List.of(),
        /* includes= */ List.of(),
        expectation(section),
        section.flag(IF_AVAILABLE),
        section.location());
  }

  private Map<String, List<String>> withDefaults(Map<String, List<String>> explicitOptions) {
    Map<String, List<String>> values = new LinkedHashMap<>(defaultValues);
    values.putAll(explicitOptions);
    if (explicitOptions.containsKey(FAULT_SCRIPT)) {
      values.remove(FAULTS);
    }
    return inDisplayOrder(values);
  }

  /** The first value of each option, used as the default in {@code include} entries. */
  private static Map<String, List<String>> firstValues(Map<String, List<String>> values) {
    Map<String, List<String>> firsts = new LinkedHashMap<>();
    values.forEach((option, all) -> firsts.put(option, List.of(all.getFirst())));
    return firsts;
  }

  private Map<String, List<String>> inDisplayOrder(Map<String, List<String>> values) {
    Map<String, List<String>> ordered = new TreeMap<>(Comparator.comparingInt(names::indexOf));
    ordered.putAll(values);
    return new LinkedHashMap<>(ordered);
  }

  private Map<String, List<String>> explicitOptions(YamlFields section) {
    Map<String, List<String>> explicitOptions = new LinkedHashMap<>();
    for (String option : section.keys()) {
      if (!names.contains(option)) {
        continue;
      }
      List<String> strings = section.strings(option);
      if (option.equals(SuiteCase.SEED)) {
        explicitOptions.put(option, seeds(section, strings));
      } else if (option.equals(FAULT_SCRIPT)) {
        explicitOptions.put(
            option,
            strings.stream().map(file -> resolveNextToSuite(section.file(), file)).toList());
      } else {
        explicitOptions.put(option, strings);
      }
    }
    return explicitOptions;
  }

  private static List<String> seeds(YamlFields section, List<String> strings) {
    List<String> seeds = new ArrayList<>();
    for (String text : strings) {
      Matcher range = SEED_RANGE.matcher(text);
      if (range.matches()) {
        long first = Long.parseLong(range.group(1));
        long last = Long.parseLong(range.group(2));
        if (last < first || last - first >= SEEDS_MAX) {
          throw section.error(
              SuiteCase.SEED,
              "is %s; expected a range from the lower to the higher seed, with at most %s seeds"
                  .formatted(text, SEEDS_MAX));
        }
        LongStream.rangeClosed(first, last).mapToObj(Long::toString).forEach(seeds::add);
      } else if (text.matches("-?\\d{1,18}")) {
        seeds.add(text);
      } else {
        throw section.error(
            SuiteCase.SEED,
            "is '" + text + "'; expected a number, a range such as 1..20, or a list of both");
      }
    }
    return seeds;
  }

  private static SuiteCase.Expectation expectation(YamlFields section) {
    return SuiteCase.Expectation.valueOf(
        section
            .stringMatching(
                EXPECT, "valid|invalid", "expected valid, or invalid for a planted flaw")
            .orElse("valid")
            .toUpperCase(Locale.ROOT));
  }

  private static int attempts(YamlFields section) {
    return Integer.parseInt(
        section
            .stringMatching(ATTEMPTS, "[1-9]\\d?", "expected a number from 1 to 99")
            .orElse("1"));
  }

  private List<String> optionNamesPlus(String... more) {
    return Stream.concat(names.stream(), Stream.of(more)).toList();
  }

  /** Resolves a file name relative to the suite's file. */
  static String resolveNextToSuite(String suiteFile, String file) {
    int slash = suiteFile.lastIndexOf('/');
    return file.startsWith("/") || slash < 0 ? file : suiteFile.substring(0, slash + 1) + file;
  }
}
