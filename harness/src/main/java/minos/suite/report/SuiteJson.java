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
  private static final String MUST_RUN = "mustRun";
  private static final String ATTEMPTS_MAX = "attemptsMax";

  private SuiteJson() {}

  public static String of(SuiteReport report) {
    ObjectNode root = StoredJsonFormat.SUITE.newObject();
    SuiteReport.Request request = report.request();
    root.put("suite", request.suite())
        .put("file", request.file())
        .put("digest", request.digest())
        .put("started", report.started().toString());
    request.shard().ifPresent(shard -> root.put("shard", shard.label()));
    request.budget().ifPresent(budget -> root.put("budgetMillis", budget.toMillis()));
    request.mustRun().ifPresent(mustRun -> fill(root.putObject(MUST_RUN), mustRun));
    root.put("wallMillis", report.wall().toMillis()).put("complete", report.complete());
    if (report.complete()) {
      root.put("verdict", report.verdict().label()).put("exitCode", report.verdict().exitCode());
    }
    ObjectNode versions = root.putObject("versions");
    report.versions().forEach(versions::put);
    ObjectNode counts = root.putObject("counts");
    Stream.of(CaseStatus.values())
        .forEach(status -> counts.put(status.label(), report.count(status)));
    report.findings().forEach(root.putArray("findings")::add);
    FindingJson.fill(root, report.tracked());
    var cases = root.putArray("cases");
    report.cases().forEach(each -> fill(cases.addObject(), each));
    return JsonTrees.text(root);
  }

  /**
   * Parses the output of {@link #of}.
   *
   * @param source the file, as the user knows it
   * @throws UnreadableJsonException if it is not JSON, or has an unknown version
   * @throws IllegalArgumentException with a one-line message for any other mistake
   */
  public static SuiteReport read(String source, String text) {
    JsonNode root = StoredJsonFormat.SUITE.read(source, text);
    String suite = JsonTrees.requiredText(root, "suite");
    List<CaseReport> cases = new ArrayList<>();
    root.path("cases").forEach(each -> cases.add(caseReport(suite, each)));
    return new SuiteReport(
        new SuiteReport.Request(
            suite,
            JsonTrees.requiredText(root, "file"),
            JsonTrees.requiredText(root, "digest"),
            optional(root, "shard").map(shard -> SuiteShard.parse(shard, Map.of())),
            Optional.of(root.path("budgetMillis"))
                .filter(JsonNode::isNumber)
                .map(millis -> Duration.ofMillis(millis.asLong())),
            Optional.of(root.path(MUST_RUN)).filter(JsonNode::isObject).map(SuiteJson::mustRun)),
        Instant.parse(JsonTrees.requiredText(root, "started")),
        Duration.ofMillis(root.path("wallMillis").asLong()),
        root.path("complete").asBoolean(),
        JsonTrees.textFields(root.path("versions")),
        JsonTrees.texts(root.path("findings")),
        cases,
        FindingJson.summary(root));
  }

  private static void fill(ObjectNode node, RequiredCases mustRun) {
    node.put("share", mustRun.share());
    mustRun.cases().forEach(node.putArray("cases")::add);
  }

  private static RequiredCases mustRun(JsonNode node) {
    return new RequiredCases(node.path("share").asDouble(), JsonTrees.texts(node.path("cases")));
  }

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not valid JSON: " + e.getOriginalMessage(), e);
    }
  }

  private static void fill(ObjectNode node, CaseReport report) {
    SuiteCase one = report.testCase();
    node.put("classname", one.classname())
        .put("name", one.name())
        .put("group", one.group())
        .put("store", one.store())
        .put("title", one.title())
        .put("where", one.where());
    ObjectNode options = node.putObject("options");
    one.options().forEach(options::put);
    node.put("expects", one.expects().name().toLowerCase(Locale.ROOT))
        .put("ifAvailable", one.ifAvailable())
        .put("command", report.command())
        .put("standing", report.status().label());
    one.replay()
        .ifPresent(it -> node.put("replays", it.fingerprint()).put("weakened", it.isWeakened()));
    if (one.attempts() > 1) {
      node.put(ATTEMPTS_MAX, one.attempts());
    }
    if (!report.reason().isEmpty()) {
      node.put("reason", report.reason());
    }
    var attempts = node.putArray("attempts");
    report.attempts().forEach(attempt -> AttemptJson.fill(attempts.addObject(), attempt));
  }

  private static CaseReport caseReport(String suite, JsonNode node) {
    SuiteCase plain =
        new SuiteCase(
                suite,
                JsonTrees.requiredText(node, "name"),
                JsonTrees.textFields(node.path("options")),
                SuiteCase.Expectation.valueOf(
                    JsonTrees.requiredText(node, "expects").toUpperCase(Locale.ROOT)),
                node.path("ifAvailable").asBoolean(),
                JsonTrees.requiredText(node, "where"))
            .withAttempts(node.path(ATTEMPTS_MAX).asInt(1))
            .withReplay(
                optional(node, "replays")
                    .map(it -> new SuiteCase.Replay(it, node.path("weakened").asBoolean())));
    SuiteCase one = optional(node, "store").map(plain::withStoreName).orElse(plain);
    List<CaseRunResult> attempts = new ArrayList<>();
    node.path("attempts").forEach(attempt -> attempts.add(AttemptJson.read(attempt)));
    return new CaseReport(
        one,
        CaseStatus.labelled(JsonTrees.requiredText(node, "standing")),
        optional(node, "reason").orElse(""),
        attempts);
  }

  static Optional<String> optional(JsonNode node, String field) {
    return Optional.of(node.path(field)).filter(JsonNode::isTextual).map(JsonNode::textValue);
  }
}
