package minos.suite.report;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.json.JsonTrees;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.RequiredCases;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.SuiteShard;

/**
 * Converts the report of a suite to and from {@code suite.json}; docs/reference/results.md
 * describes the fields.
 */
public final class SuiteJson {
  private static final String REQUIRED_CASES_KEY = "mustRun";
  private static final String ATTEMPTS_MAX_KEY = "attemptsMax";

  private SuiteJson() {}

  public static String format(SuiteReport report) {
    ObjectNode root = StoredJsonFormat.SUITE.newObject();
    SuiteReport.Request request = report.request();
    root.put("suite", request.suite())
        .put("file", request.file())
        .put("digest", request.digest())
        .put("started", report.started().toString());
    request.shard().ifPresent(shard -> root.put("shard", shard.label()));
    request.budget().ifPresent(budget -> root.put("budgetMillis", budget.toMillis()));
    request.requiredCases().ifPresent(it -> writeFields(root.putObject(REQUIRED_CASES_KEY), it));
    root.put("wallMillis", report.wallTime().toMillis()).put("complete", report.complete());
    if (report.complete()) {
      root.put("verdict", report.verdict().label()).put("exitCode", report.verdict().exitCode());
    }
    ObjectNode versions = root.putObject("versions");
    report.versions().forEach(versions::put);
    ObjectNode counts = root.putObject("counts");
    Stream.of(CaseStatus.values())
        .forEach(status -> counts.put(status.label(), report.count(status)));
    // Despite its name, this key lists the problems of the suite. FindingJson writes the findings.
    report.problems().forEach(root.putArray("findings")::add);
    FindingJson.writeFields(root, report.findingSummary());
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
    JsonNode root = StoredJsonFormat.SUITE.read(source, text);
    String suite = JsonTrees.requiredString(root, "suite");
    List<CaseReport> cases = new ArrayList<>();
    root.path("cases").forEach(each -> cases.add(readCaseReport(suite, each)));
    JsonNode budgetMillis = root.path("budgetMillis");
    JsonNode required = root.path(REQUIRED_CASES_KEY);
    return new SuiteReport(
        new SuiteReport.Request(
            suite,
            JsonTrees.requiredString(root, "file"),
            JsonTrees.requiredString(root, "digest"),
            optionalString(root, "shard")
                .map(shard -> SuiteShard.parse(shard, /* environment= */ Map.of())),
            budgetMillis.isNumber()
                ? Optional.of(Duration.ofMillis(budgetMillis.asLong()))
                : Optional.empty(),
            required.isObject() ? Optional.of(readRequiredCases(required)) : Optional.empty()),
        Instant.parse(JsonTrees.requiredString(root, "started")),
        Duration.ofMillis(root.path("wallMillis").asLong()),
        root.path("complete").asBoolean(),
        JsonTrees.stringFields(root.path("versions")),
        JsonTrees.strings(root.path("findings")),
        cases,
        FindingJson.readSummary(root));
  }

  private static void writeFields(ObjectNode node, RequiredCases requiredCases) {
    node.put("share", requiredCases.minFraction());
    requiredCases.patterns().forEach(node.putArray("cases")::add);
  }

  private static RequiredCases readRequiredCases(JsonNode node) {
    return new RequiredCases(node.path("share").asDouble(), JsonTrees.strings(node.path("cases")));
  }

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not valid JSON: " + e.getOriginalMessage(), e);
    }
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
    var attempts = node.putArray("attempts");
    report.attempts().forEach(attempt -> AttemptJson.writeFields(attempts.addObject(), attempt));
  }

  private static CaseReport readCaseReport(String suite, JsonNode node) {
    SuiteCase baseCase =
        new SuiteCase(
                suite,
                JsonTrees.requiredString(node, "name"),
                JsonTrees.stringFields(node.path("options")),
                SuiteCase.Expectation.valueOf(
                    JsonTrees.requiredString(node, "expects").toUpperCase(Locale.ROOT)),
                node.path("ifAvailable").asBoolean(),
                JsonTrees.requiredString(node, "where"))
            .withValidRunLimit(node.path(ATTEMPTS_MAX_KEY).asInt(1))
            .withReplay(
                optionalString(node, "replays")
                    .map(it -> new SuiteCase.Replay(it, node.path("weakened").asBoolean())));
    SuiteCase testCase =
        optionalString(node, "store").map(baseCase::withStoreName).orElse(baseCase);
    List<CaseRunResult> attempts = new ArrayList<>();
    node.path("attempts").forEach(attempt -> attempts.add(AttemptJson.read(attempt)));
    return new CaseReport(
        testCase,
        CaseStatus.fromLabel(JsonTrees.requiredString(node, "standing")),
        optionalString(node, "reason").orElse(""),
        attempts);
  }

  static Optional<String> optionalString(JsonNode node, String field) {
    JsonNode value = node.path(field);
    return value.isTextual() ? Optional.of(value.textValue()) : Optional.empty();
  }
}
