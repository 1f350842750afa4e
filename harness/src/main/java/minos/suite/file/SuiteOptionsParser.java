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
 * Parses the options of cases in a suite: those of {@code minos run} without their dashes.
 *
 * @param names of all options, in the order in which cases show them
 * @param usual the default values
 */
record SuiteOptionsParser(List<String> names, Map<String, List<String>> usual) {
  private static final String FAULTS = "faults";
  private static final String SCRIPT = "fault-script";
  private static final String EXPECT = "expect";
  private static final String ATTEMPTS = "attempts";
  private static final String IF_AVAILABLE = "if-available";
  private static final String EXCLUDE = "exclude";
  private static final String INCLUDE = "include";

  /** The options that come first, in this order, which the names of cases depend on. */
  private static final List<String> FIRST =
      List.of(
          SuiteCase.SYSTEM,
          SuiteCase.WORKLOAD,
          SuiteCase.WORLD,
          FAULTS,
          SCRIPT,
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

  private static final Pattern RANGE = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");
  private static final long SEEDS_MAX = 100_000;

  static SuiteOptionsParser of(YamlFields root, SuiteParser.Options options) {
    List<String> names =
        Stream.concat(FIRST.stream(), options.names().stream()).distinct().toList();
    Map<String, List<String>> values = new LinkedHashMap<>();
    SuiteOptionsParser parser = new SuiteOptionsParser(names, values);
    options.usual().forEach((option, value) -> values.put(option, List.of(value)));
    for (YamlFields defaults : root.parts("defaults")) {
      defaults.requireKnownKeys(names);
      values.putAll(parser.given(defaults));
    }
    return parser;
  }

  /** Parses a scenario into one case for each of its seeds. */
  List<SuiteCase> scenario(YamlFields part, String suite) {
    part.requireKnownKeys(with("name", EXPECT, ATTEMPTS, IF_AVAILABLE));
    String name = part.required("name", "'stale reads of a deposed leader'");
    Map<String, List<String>> values = all(given(part));
    for (Map.Entry<String, List<String>> option : values.entrySet()) {
      if (option.getValue().size() > 1 && !option.getKey().equals(SuiteCase.SEED)) {
        throw part.error(
            option.getKey(), "has several values; keep one, or make the scenario a matrix");
      }
    }
    List<SuiteCase> cases = new ArrayList<>();
    for (Map<String, String> options : blockOf(part, values).combinations()) {
      cases.add(
          new SuiteCase(
                  suite,
                  name + " [seed " + options.get(SuiteCase.SEED) + "]",
                  options,
                  expectation(part),
                  part.flag(IF_AVAILABLE),
                  part.place())
              .withAttempts(attempts(part)));
    }
    return cases;
  }

  CaseMatrix block(YamlFields part) {
    part.requireKnownKeys(with(EXPECT, IF_AVAILABLE, EXCLUDE, INCLUDE));
    Map<String, List<String>> values = all(given(part));
    CaseMatrix plain = blockOf(part, values);
    List<Map<String, List<String>>> excludes = new ArrayList<>();
    for (YamlFields exclude : part.parts(EXCLUDE)) {
      exclude.requireKnownKeys(names);
      excludes.add(parseExclusion(exclude, values));
    }
    List<Map<String, List<String>>> includes = new ArrayList<>();
    for (YamlFields include : part.parts(INCLUDE)) {
      include.requireKnownKeys(names);
      Map<String, List<String>> more = firstValues(values);
      more.putAll(given(include));
      includes.add(ordered(more));
    }
    return new CaseMatrix(
        values, excludes, includes, plain.expects(), plain.ifAvailable(), plain.where());
  }

  /**
   * Parses an exclusion; rejects values that the matrix does not have, since it would exclude
   * nothing.
   */
  private Map<String, List<String>> parseExclusion(
      YamlFields exclude, Map<String, List<String>> values) {
    Map<String, List<String>> given = given(exclude);
    for (Map.Entry<String, List<String>> option : given.entrySet()) {
      List<String> here = values.getOrDefault(option.getKey(), List.of());
      for (String value : option.getValue()) {
        if (!here.contains(value)) {
          throw exclude.error(
              option.getKey(),
              "is '%s', which is not a value in this matrix; it has: %s"
                  .formatted(value, String.join("; ", here)));
        }
      }
    }
    return given;
  }

  private CaseMatrix blockOf(YamlFields part, Map<String, List<String>> values) {
    return new CaseMatrix(
        values, List.of(), List.of(), expectation(part), part.flag(IF_AVAILABLE), part.place());
  }

  private Map<String, List<String>> all(Map<String, List<String>> given) {
    Map<String, List<String>> values = new LinkedHashMap<>(usual);
    values.putAll(given);
    if (given.containsKey(SCRIPT)) {
      values.remove(FAULTS);
    }
    return ordered(values);
  }

  /** The first value of each option: the default for inclusions. */
  private static Map<String, List<String>> firstValues(Map<String, List<String>> values) {
    Map<String, List<String>> firsts = new LinkedHashMap<>();
    values.forEach((option, all) -> firsts.put(option, List.of(all.getFirst())));
    return firsts;
  }

  private Map<String, List<String>> ordered(Map<String, List<String>> values) {
    Map<String, List<String>> ordered = new TreeMap<>(Comparator.comparingInt(names::indexOf));
    ordered.putAll(values);
    return new LinkedHashMap<>(ordered);
  }

  private Map<String, List<String>> given(YamlFields part) {
    Map<String, List<String>> given = new LinkedHashMap<>();
    for (String option : part.keys()) {
      if (!names.contains(option)) {
        continue;
      }
      List<String> texts = part.texts(option);
      if (option.equals(SuiteCase.SEED)) {
        given.put(option, seeds(part, texts));
      } else if (option.equals(SCRIPT)) {
        given.put(option, texts.stream().map(file -> resolve(part.file(), file)).toList());
      } else {
        given.put(option, texts);
      }
    }
    return given;
  }

  private static List<String> seeds(YamlFields part, List<String> texts) {
    List<String> seeds = new ArrayList<>();
    for (String text : texts) {
      Matcher range = RANGE.matcher(text);
      if (range.matches()) {
        long first = Long.parseLong(range.group(1));
        long last = Long.parseLong(range.group(2));
        if (last < first || last - first >= SEEDS_MAX) {
          throw part.error(
              SuiteCase.SEED,
              "is %s; expected a range from the lower to the higher seed, with at most %s seeds"
                  .formatted(text, SEEDS_MAX));
        }
        LongStream.rangeClosed(first, last).mapToObj(Long::toString).forEach(seeds::add);
      } else if (text.matches("-?\\d{1,18}")) {
        seeds.add(text);
      } else {
        throw part.error(
            SuiteCase.SEED,
            "is '" + text + "'; expected a number, a range such as 1..20, or a list of both");
      }
    }
    return seeds;
  }

  private static SuiteCase.Expectation expectation(YamlFields part) {
    return SuiteCase.Expectation.valueOf(
        part.matching(EXPECT, "valid|invalid", "expected valid, or invalid for a planted flaw")
            .orElse("valid")
            .toUpperCase(Locale.ROOT));
  }

  private static int attempts(YamlFields part) {
    return Integer.parseInt(
        part.matching(ATTEMPTS, "[1-9]\\d?", "expected a number from 1 to 99").orElse("1"));
  }

  private List<String> with(String... more) {
    return Stream.concat(names.stream(), Stream.of(more)).toList();
  }

  /** Resolves a file name relative to the suite's file. */
  static String resolve(String suite, String file) {
    int slash = suite.lastIndexOf('/');
    return file.startsWith("/") || slash < 0 ? file : suite.substring(0, slash + 1) + file;
  }
}
