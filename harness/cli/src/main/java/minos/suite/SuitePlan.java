package minos.suite;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import minos.text.Sha256;

/**
 * The cases of a suite in execution order. Matrices (sets of option combinations) are interleaved,
 * so each gets its share even if time runs out. All combinations run with the first seed, then with
 * the second, and so on.
 *
 * @param cases only the cases of one shard, if the suite is sharded
 */
public record SuitePlan(String suite, List<SuiteCase> cases) {
  /** The options with a special format in case names and titles. */
  static final List<String> BASIC_OPTIONS =
      List.of(
          SuiteCase.SYSTEM,
          SuiteCase.WORKLOAD,
          SuiteCase.WORLD,
          "faults",
          "nodes",
          SuiteCase.TIME,
          SuiteCase.SEED);

  private static final int DIGEST_BYTES = 8;

  /**
   * A case and its position in the order.
   *
   * @param position from 0 (first) to 1 (last) within its matrix
   */
  private record PositionedCase(double position, SuiteCase testCase) {}

  /**
   * Creates the plan; the same suite always has the same order.
   *
   * @throws DuplicateCase if two cases have the same name
   */
  public static SuitePlan of(Suite suite) throws DuplicateCase {
    List<PositionedCase> positionedCases = new ArrayList<>();
    suite
        .scenarios()
        .forEach(scenario -> positionedCases.add(new PositionedCase(/* position= */ 0, scenario)));
    for (CaseMatrix matrix : suite.matrices()) {
      List<Map<String, String>> combinations = matrix.combinations();
      for (int i = 0; i < combinations.size(); i++) {
        // Divide [0, 1] into equal slots, and put each case in the middle of its slot.
        double position = (i + 0.5) / combinations.size();
        positionedCases.add(
            new PositionedCase(position, asCase(suite.name(), matrix, combinations.get(i))));
      }
    }
    positionedCases.sort(Comparator.comparingDouble(PositionedCase::position));
    List<SuiteCase> cases = positionedCases.stream().map(PositionedCase::testCase).toList();
    rejectDuplicates(cases);
    return new SuitePlan(suite.name(), cases);
  }

  /** Selects the cases of one shard: every n-th, so that each shard gets a part of every matrix. */
  public SuitePlan of(SuiteShard shard) {
    List<SuiteCase> shardCases = new ArrayList<>();
    for (int i = shard.index() - 1; i < cases.size(); i += shard.count()) {
      shardCases.add(cases.get(i));
    }
    return new SuitePlan(suite, List.copyOf(shardCases));
  }

  /** A hash of sixteen hex digits, equal for the same cases in the same order. */
  public String digest() {
    MessageDigest digest = Sha256.newDigest();
    for (SuiteCase testCase : cases) {
      String line =
          testCase.systemAndWorkloadId()
              + " "
              + testCase.name()
              + " "
              + testCase.expectation()
              + testCase.arguments();
      digest.update(line.getBytes(StandardCharsets.UTF_8));
    }
    return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
  }

  private static SuiteCase asCase(String suite, CaseMatrix matrix, Map<String, String> options) {
    return new SuiteCase(
        suite,
        caseName(options),
        options,
        matrix.expectation(),
        matrix.isOptional(),
        matrix.location());
  }

  /**
   * A copy with the same cases on another store. Omits duplicates, and cases that plant bugs in the
   * original store.
   */
  public SuitePlan withStore(StoreOverride override) {
    Map<String, SuiteCase> casesByName = new LinkedHashMap<>();
    for (SuiteCase testCase : cases) {
      override
          .applyTo(testCase)
          .ifPresent(overridden ->
              casesByName.putIfAbsent(
                  overridden.systemAndWorkloadId() + " " + overridden.name(), overridden));
    }
    return new SuitePlan(suite, List.copyOf(casesByName.values()));
  }

  /** The unique name of a case: {@code partition,kill x5 in sim 30s rate=10 [seed 7]}. */
  public static String caseName(Map<String, String> options) {
    StringJoiner name = new StringJoiner(" ");
    name.add(options.getOrDefault("faults", "") + " x" + options.get("nodes"));
    name.add("in " + options.get(SuiteCase.WORLD) + " " + options.get(SuiteCase.TIME));
    options.forEach((option, value) -> {
      if (!BASIC_OPTIONS.contains(option)) {
        name.add(option + "=" + value);
      }
    });
    name.add("[seed " + options.get(SuiteCase.SEED) + "]");
    return name.toString().strip();
  }

  private static void rejectDuplicates(List<SuiteCase> cases) throws DuplicateCase {
    Map<String, SuiteCase> casesByName = new LinkedHashMap<>();
    for (SuiteCase testCase : cases) {
      SuiteCase duplicate =
          casesByName.put(testCase.systemAndWorkloadId() + " " + testCase.name(), testCase);
      if (duplicate != null) {
        throw new DuplicateCase(
            "%s: the same case is also at %s: %s; remove one of them"
                .formatted(testCase.location(), duplicate.location(), testCase.name()));
      }
    }
  }

  /** Thrown if two cases have the same name; the message names their files and lines. */
  public static final class DuplicateCase extends Exception {
    DuplicateCase(String message) {
      super(message);
    }
  }
}
