package minos.suite.file;

import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import minos.suite.CaseMatrix;
import minos.suite.Quarantine;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.time.Durations;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlParser;

/**
 * Parses a suite file. Does not check the values of options, which {@code minos run} does.
 *
 * @param unknown makes the message for an unknown word from the word and the known ones
 */
public record SuiteParser(
    Options options,
    BiFunction<String, Collection<String>, String> unknown,
    FileReader neighbours) {
  private static final String ALSO = "also";
  private static final String MUST_RUN = "must-run";
  private static final List<String> KEYS =
      List.of(
          "suite",
          "about",
          ALSO,
          "budget",
          MUST_RUN,
          "retries",
          "seeds",
          "tolerance",
          "defaults",
          "scenarios",
          "matrix",
          "quarantine");
  private static final int CASES_MAX = 100_000;
  private static final int RETRIES_MAX = 10;

  /**
   * The options that cases can have, without their dashes.
   *
   * @param usual default values
   */
  public record Options(List<String> names, Map<String, String> usual) {}

  /** Reads a file that a suite includes. */
  public interface FileReader {
    String read(String file) throws Missing;

    /** The file cannot be read; the message says why. */
    final class Missing extends Exception {
      public Missing(String message) {
        super(message);
      }
    }
  }

  /** The cases and quarantines of one file. */
  private record Content(
      List<SuiteCase> scenarios, List<CaseMatrix> blocks, List<Quarantine> quarantine) {}

  /**
   * @param file the name in error messages
   */
  public Suite read(String file, String text) throws MalformedYamlException {
    YamlFields root = root(file, text);
    String name = root.required("suite", "nightly");
    if (!name.matches("[A-Za-z0-9_-]+")) {
      throw root.error("suite", "is '" + name + "'; use only letters, digits, - and _");
    }
    Content content = content(root, name);
    List<SuiteCase> scenarios = new ArrayList<>();
    List<CaseMatrix> blocks = new ArrayList<>();
    List<Quarantine> quarantine = new ArrayList<>();
    for (String other : root.texts(ALSO)) {
      Content more = also(root, name, other);
      scenarios.addAll(more.scenarios());
      blocks.addAll(more.blocks());
      quarantine.addAll(more.quarantine());
    }
    scenarios.addAll(content.scenarios());
    blocks.addAll(content.blocks());
    quarantine.addAll(content.quarantine());
    if (scenarios.isEmpty() && blocks.isEmpty()) {
      throw new MalformedYamlException(
          file, 1, "nothing to run; add scenarios, a matrix, or another suite under 'also'");
    }
    return new Suite(
        name,
        scenarios,
        blocks,
        duration(root, "budget"),
        MustRunParser.of(root, MUST_RUN),
        retries(root),
        RegressionToleranceParser.of(root),
        quarantine,
        seedsFromCommit(root));
  }

  private static boolean seedsFromCommit(YamlFields root) throws MalformedYamlException {
    String source = root.text("seeds").orElse("file");
    if (!List.of("file", "commit").contains(source)) {
      throw root.error("seeds", "is '" + source + "'; expected file or commit");
    }
    return source.equals("commit");
  }

  private YamlFields root(String file, String text) throws MalformedYamlException {
    YamlFields root =
        YamlFields.of(
            file,
            YamlParser.read(file, text, "a suite needs scenarios or a matrix"),
            "the file",
            unknown);
    root.requireKnownKeys(KEYS);
    return root;
  }

  private Content also(YamlFields root, String suite, String other) throws MalformedYamlException {
    String file = SuiteOptionsParser.resolve(root.file(), other);
    try {
      YamlFields content = root(file, neighbours.read(file));
      if (content.node(ALSO).isPresent()) {
        throw content.error(
            ALSO,
            "is not allowed in a file that another suite includes; name these files there, too");
      }
      return content(content, suite);
    } catch (FileReader.Missing e) {
      throw root.error(ALSO, "names " + other + ": " + e.getMessage());
    }
  }

  private Content content(YamlFields root, String suite) throws MalformedYamlException {
    SuiteOptionsParser parser = SuiteOptionsParser.of(root, options);
    List<SuiteCase> scenarios = new ArrayList<>();
    for (YamlFields part : root.parts("scenarios")) {
      scenarios.addAll(parser.scenario(part, suite));
    }
    List<CaseMatrix> blocks = new ArrayList<>();
    for (YamlFields part : root.parts("matrix")) {
      CaseMatrix block = parser.block(part);
      if (CaseMatrix.size(block.options()) > CASES_MAX) {
        throw new MalformedYamlException(
            root.file(),
            part.mapping().line(),
            "the matrix has more than " + CASES_MAX + " runs; use fewer seeds or values");
      }
      blocks.add(block);
    }
    List<Quarantine> quarantine = new ArrayList<>();
    for (YamlFields part : root.parts("quarantine")) {
      quarantine.add(quarantine(part));
    }
    return new Content(scenarios, blocks, quarantine);
  }

  private static Quarantine quarantine(YamlFields part) throws MalformedYamlException {
    part.requireKnownKeys(List.of("cases", "owner", "reason", "expires"));
    String expires = part.required("expires", "2027-01-31");
    try {
      return new Quarantine(
          part.required("cases", "'*.lock *'"),
          part.required("owner", "anna"),
          part.required("reason", "'#123: leases'"),
          LocalDate.parse(expires),
          SuiteOptionsParser.where(part));
    } catch (DateTimeParseException e) {
      throw part.error("expires", "is '" + expires + "'; write a date like 2027-01-31");
    }
  }

  private static int retries(YamlFields root) throws MalformedYamlException {
    Optional<String> text = root.text("retries");
    if (text.isPresent()
        && (!text.get().matches("\\d{1,3}") || Integer.parseInt(text.get()) > RETRIES_MAX)) {
      throw root.error(
          "retries", "is '" + text.get() + "'; expected a number from 0 to " + RETRIES_MAX);
    }
    return text.map(Integer::parseInt).orElse(1);
  }

  private static Optional<Duration> duration(YamlFields root, String key)
      throws MalformedYamlException {
    Optional<String> text = root.text(key);
    try {
      return text.map(Durations::parse);
    } catch (IllegalArgumentException e) {
      throw root.error(key, "is '" + text.orElse("") + "'; expected a duration, such as 30m or 6h");
    }
  }
}
