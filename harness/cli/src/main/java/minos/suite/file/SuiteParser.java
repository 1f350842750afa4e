package minos.suite.file;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.quarantine.Quarantine;
import minos.suite.CaseMatrix;
import minos.suite.RequiredCases;
import minos.suite.Suite;
import minos.suite.Suite.Tolerance;
import minos.suite.SuiteCase;
import minos.text.ClosestMatch;
import minos.time.Durations;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;
import minos.yaml.YamlParser;

/** Parses a suite file. The values of options are validated later, by {@code minos run}. */
public record SuiteParser(Options options, FileReader includeReader) {
  private static final String INCLUDES_KEY = "also";
  private static final String MUST_RUN = "must-run";
  private static final List<String> KEYS =
      List.of(
          "suite",
          "about",
          INCLUDES_KEY,
          "budget",
          MUST_RUN,
          "retries",
          "seeds",
          "variables",
          "tolerance",
          "defaults",
          "scenarios",
          "matrix",
          Quarantine.KEY);
  private static final int CASES_MAX = 100_000;
  private static final int DEFAULT_RETRIES = 1;

  /**
   * The options that cases can have, without their dashes.
   *
   * @param defaults the default values by option name
   */
  public record Options(List<String> names, Map<String, String> defaults) {}

  /** Reads a file that a suite includes. */
  public interface FileReader {
    /**
     * Returns the content of a file.
     *
     * @throws IOException with the reason as its message
     */
    String read(String file) throws IOException;
  }

  /** The cases and quarantines (accepted failures) of one file. */
  private record Content(
      List<SuiteCase> scenarios, List<CaseMatrix> matrices, List<Quarantine> quarantine) {}

  /**
   * Parses a suite and the files that it includes.
   *
   * @param file the file name for error messages
   */
  public Suite read(String file, String text) {
    YamlFields root = parseRoot(file, text);
    String name = root.requiredString("suite", /* example= */ "nightly");
    // Called only for its check of the name.
    root.stringMatching("suite", "[A-Za-z0-9_-]+", "use only letters, digits, - and _");
    Content mainContent = parseContent(root, name);
    List<Content> contents =
        Stream.concat(
                root.strings(INCLUDES_KEY).stream()
                    .map(includeName -> parseIncluded(root, name, includeName)),
                Stream.of(mainContent))
            .toList();
    List<SuiteCase> scenarios = contents.stream().flatMap(it -> it.scenarios.stream()).toList();
    List<CaseMatrix> matrices = contents.stream().flatMap(it -> it.matrices.stream()).toList();
    if (scenarios.isEmpty() && matrices.isEmpty()) {
      throw new MalformedYamlException(
          file,
          /* line= */ 1,
          "nothing to run; add scenarios, a matrix, or another suite under 'also'");
    }
    return new Suite(
        name,
        scenarios,
        matrices,
        duration(root, "budget"),
        mustRun(root),
        retries(root),
        tolerance(root),
        contents.stream().flatMap(it -> it.quarantine.stream()).toList(),
        seedsFromCommit(root),
        randomizesVariables(root));
  }

  private static int retries(YamlFields root) {
    String zeroToTen = "0{0,2}\\d|0?10"; // allows leading zeros, up to three digits in all
    return root.stringMatching("retries", zeroToTen, "expected a number from 0 to 10")
        .map(Integer::parseInt)
        .orElse(DEFAULT_RETRIES);
  }

  private static boolean seedsFromCommit(YamlFields root) {
    return root.stringMatching("seeds", "file|commit", "expected file or commit")
        .equals(Optional.of("commit"));
  }

  private static boolean randomizesVariables(YamlFields root) {
    return root.stringMatching("variables", "first|vary", "expected first or vary")
        .equals(Optional.of("vary"));
  }

  private YamlFields parseRoot(String file, String text) {
    YamlFields root =
        YamlFields.of(
            file,
            YamlParser.read(file, text, /* emptyFileHint= */ "a suite needs scenarios or a matrix"),
            /* subject= */ "the file",
            (key, known) -> ClosestMatch.unknownMessage("key", key, known));
    root.requireKnownKeys(KEYS);
    return root;
  }

  private Content parseIncluded(YamlFields root, String suite, String includeName) {
    String file = SuiteOptionsParser.resolveNextToSuite(root.file(), includeName);
    try {
      YamlFields content = parseRoot(file, includeReader.read(file));
      if (content.has(INCLUDES_KEY)) {
        throw content.error(
            INCLUDES_KEY,
            "is not allowed in a file that another suite includes; name these files there, too");
      }
      return parseContent(content, suite);
    } catch (IOException e) {
      throw root.error(INCLUDES_KEY, "names " + includeName + ": " + e.getMessage());
    }
  }

  private Content parseContent(YamlFields root, String suite) {
    SuiteOptionsParser parser = SuiteOptionsParser.of(root, options);
    List<SuiteCase> scenarios = new ArrayList<>();
    root.sections("scenarios")
        .forEach(section -> scenarios.addAll(parser.parseScenario(section, suite)));
    List<CaseMatrix> matrices = new ArrayList<>();
    for (YamlFields section : root.sections("matrix")) {
      CaseMatrix matrix = parser.parseMatrix(section);
      if (CaseMatrix.size(matrix.options()) > CASES_MAX) {
        throw section.error(
            "the matrix has more than " + CASES_MAX + " runs; use fewer seeds or values");
      }
      matrices.add(matrix);
    }
    return new Content(scenarios, matrices, Quarantine.parseFromSuite(root));
  }

  private static Optional<Duration> duration(YamlFields root, String key) {
    Optional<String> text = root.string(key);
    try {
      return text.map(Durations::parse);
    } catch (IllegalArgumentException e) {
      throw root.error(key, "is '" + text.orElse("") + "'; expected a duration, such as 30m or 6h");
    }
  }

  /** Parses which cases have to run: a percentage such as {@code 80%}, case names, or both. */
  private static RequiredCases mustRun(YamlFields root) {
    if (!root.has(MUST_RUN)) {
      return RequiredCases.ALL;
    }
    if (root.node(MUST_RUN).orElseThrow() instanceof YamlNode.Scalar) {
      return new RequiredCases(shareOfCases(root, MUST_RUN), /* patterns= */ List.of());
    }
    YamlFields section = root.firstSection(MUST_RUN);
    section.requireKnownKeys("share", "cases");
    return new RequiredCases(shareOfCases(section, "share"), section.strings("cases"));
  }

  /** Returns 0 if the key is missing, so that only the named cases have to run. */
  private static double shareOfCases(YamlFields section, String key) {
    return section
        .stringMatching(key, "(100|\\d{1,2})%", "expected a share from 0% to 100%, such as 80%")
        .map(SuiteParser::fraction)
        .orElse(0.0);
  }

  private static Tolerance tolerance(YamlFields root) {
    Tolerance defaults = Tolerance.DEFAULT;
    if (root.sections("tolerance").isEmpty()) {
      return defaults;
    }
    YamlFields section = root.firstSection("tolerance");
    section.requireKnownKeys("availability", "recovery", "p99", "check");
    return new Tolerance(
        percentage(section, "availability").orElse(defaults.availability()),
        percentage(section, "recovery").orElse(defaults.recovery()),
        percentage(section, "p99").orElse(defaults.p99()),
        percentage(section, "check").orElse(defaults.check()));
  }

  private static Optional<Double> percentage(YamlFields section, String key) {
    return section
        .stringMatching(key, "\\d{1,5}%", "expected a share, such as 50%")
        .map(SuiteParser::fraction);
  }

  private static double fraction(String percent) {
    return Integer.parseInt(percent.replace("%", "")) / 100.0;
  }
}
