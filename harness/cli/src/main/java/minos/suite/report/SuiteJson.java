package minos.suite.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.json.JsonRecords;
import minos.json.JsonTrees;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the report of a suite to and from {@code suite.json}; docs/reference/results.md
 * describes the fields.
 */
public final class SuiteJson {

  private static final String ATTEMPTS_MAX_KEY = "attemptsMax";

  private SuiteJson() {}

  public static String format(SuiteReport report) {
    ObjectNode root =
        StoredJsonFormat.SUITE.toTree(report.with(List.of(), report.findingSummary()));
    root.remove("cases"); // they go last
    if (report.complete()) {
      root.put("verdict", report.verdict().label()).put("exitCode", report.verdict().exitCode());
    }
    ObjectNode counts = root.putObject("counts");
    Stream.of(CaseStatus.values())
        .forEach(status -> counts.put(status.label(), report.count(status)));
    var cases = root.putArray("cases");
    report.cases().forEach(each -> writeFields(cases.addObject(), each));
    return JsonTrees.prettyPrint(root);
  }

  /**
   * Parses the output of {@link #format}.
   *
   * @param source the file, as the user knows it
   * @throws UnreadableJsonException if it is not JSON, or has an unknown version
   * @throws IllegalArgumentException with a one-line message for any other mistake
   */
  public static SuiteReport read(String source, String text) {
    ObjectNode root = (ObjectNode) StoredJsonFormat.SUITE.read(source, text);
    JsonNode cases = root.path("cases");
    SuiteReport report = JsonRecords.read(root.without("cases"), SuiteReport.class);
    return report.with(
        cases.valueStream().map(it -> readCaseReport(report.request().suite(), it)).toList(),
        report.findingSummary());
  }

  private static void writeFields(ObjectNode node, CaseReport report) {
    SuiteCase testCase = report.testCase();
    node.put("classname", testCase.systemAndWorkloadId())
        .put("name", testCase.name())
        .put("group", testCase.nameWithoutSeeds())
        .put("store", testCase.store())
        .put("title", testCase.title())
        .put("where", testCase.location());
    ObjectNode options = node.putObject("options");
    testCase.options().forEach(options::put);
    node.put("expects", testCase.expectation().name().toLowerCase(Locale.ROOT))
        .put("ifAvailable", testCase.isOptional())
        .put("command", report.command())
        .put("standing", report.status().label());
    testCase
        .replay()
        .ifPresent(
            it -> node.put("replays", it.fingerprint()).put("weakened", it.usesWeakerFaults()));
    if (testCase.validRunLimit() > 1) {
      node.put(ATTEMPTS_MAX_KEY, testCase.validRunLimit());
    }
    if (!report.reason().isEmpty()) {
      node.put("reason", report.reason());
    }
    node.set("attempts", JsonRecords.toTree(report.attempts()));
  }

  private static CaseReport readCaseReport(String suite, JsonNode node) {
    SuiteCase baseCase =
        new SuiteCase(
                suite,
                JsonTrees.requiredString(node, "name"),
                JsonTrees.stringFields(node.path("options")),
                SuiteCase.Expectation.valueOf(
                    JsonTrees.requiredString(node, "expects").toUpperCase(Locale.ROOT)),
                node.path("ifAvailable").asBoolean(false),
                JsonTrees.requiredString(node, "where"))
            .withValidRunLimit(node.path(ATTEMPTS_MAX_KEY).asInt(1))
            .withReplay(
                optionalString(node, "replays")
                    .map(it -> new SuiteCase.Replay(it, node.path("weakened").asBoolean(false))));
    SuiteCase testCase =
        optionalString(node, "store").map(baseCase::withStoreName).orElse(baseCase);

    return new CaseReport(
        testCase,
        CaseStatus.fromLabel(JsonTrees.requiredString(node, "standing")),
        optionalString(node, "reason").orElse(""),
        node.path("attempts")
            .valueStream()
            .map(it -> JsonRecords.read(it, CaseRunResult.class))
            .toList());
  }

  private static Optional<String> optionalString(JsonNode node, String field) {
    JsonNode value = node.path(field);
    return value.isString() ? Optional.of(value.stringValue()) : Optional.empty();
  }
}
