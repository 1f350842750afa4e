package minos.suite.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.json.JsonTrees;
import minos.suite.CaseRunResult;
import minos.untested.NotTestedJson;

/**
 * Converts an attempt (one run of a case) to and from JSON, for {@code suite.json} and the lines of
 * {@code results.jsonl}.
 */
public final class AttemptJson {
  private static final String CASE = "case";
  private static final String ELAPSED = "elapsedMillis";
  private static final String CIRCUMSTANCES = "circumstances";
  private static final String FAULT_UNAVAILABLE = "faultUnavailable";
  private static final String KNOWN_BUG = "knownBug";
  private static final String KNOSSOS_OPINION = "secondOpinion";
  private static final String OCCURRENCES = "occurrences";
  private static final String FAULT_GROUPS = "faultGroups";
  private static final String SITUATIONS_REACHED = "reached";
  private static final String TESTED = "tested";
  private static final String WAS_UNAVAILABLE = "storeUnavailable";

  private AttemptJson() {}

  /**
   * A line of {@code results.jsonl}.
   *
   * @param index the position of the case in the plan
   * @param elapsed the real time since the suite began
   */
  public record Line(int index, Duration elapsed, CaseRunResult attempt) {}

  /** Formats the line, including the newline. */
  public static String formatLine(Line line) {
    ObjectNode node = JsonTrees.newObject();
    node.put(CASE, line.index()).put(ELAPSED, line.elapsed().toMillis());
    writeFields(node, line.attempt());
    return node + "\n";
  }

  /**
   * Parses a line of {@code results.jsonl}.
   *
   * @throws IllegalArgumentException if the line is malformed, or incomplete after a crash
   */
  public static Line readLine(String line) {
    JsonNode node = SuiteJson.parse(line);
    if (!node.path(CASE).isInt()) {
      throw new IllegalArgumentException("not a line of results.jsonl: " + line);
    }
    return new Line(
        node.path(CASE).asInt(), Duration.ofMillis(node.path(ELAPSED).asLong()), read(node));
  }

  static void writeFields(ObjectNode node, CaseRunResult attempt) {
    node.put("ended", attempt.times().ended().toString()).put("ending", attempt.ending().label());
    if (attempt.ending() == CaseRunResult.Ending.FAULT_UNAVAILABLE) {
      node.put(FAULT_UNAVAILABLE, true);
    }
    attempt.reasons().forEach(node.putArray("why")::add);
    attempt.command().ifPresent(command -> node.put("command", command));
    attempt.folder().ifPresent(folder -> node.put("folder", folder));
    attempt
        .finding()
        .ifPresent(finding -> {
          node.put("anomaly", finding.anomaly()).put("fingerprint", finding.fingerprint());
          if (!finding.circumstances().isEmpty()) {
            node.put(CIRCUMSTANCES, finding.circumstances());
          }
          finding.firstSeen().ifPresent(first -> node.put("firstSeen", first.toString()));
          finding.knownBug().ifPresent(bug -> node.put(KNOWN_BUG, bug));
          finding
              .occurrences()
              .forEach(it -> FindingJson.writeFields(node.withArray(OCCURRENCES).addObject(), it));
        });
    attempt.knossosOpinion().ifPresent(comparison -> node.put(KNOSSOS_OPINION, comparison));
    CaseRunResult.Metrics metrics = attempt.metrics();
    node.put("wallMillis", attempt.times().wallTime().toMillis())
        .put("checkMillis", attempt.times().checkTime().toMillis())
        .put("ops", metrics.ops())
        .put("ok", metrics.ok())
        .put("fail", metrics.fail())
        .put("info", metrics.info());
    metrics.p99Micros().ifPresent(micros -> node.put("p99Micros", micros));
    node.putObject("faults")
        .put("begun", metrics.faults().injected())
        .put("proven", metrics.faults().proven())
        .put("healed", metrics.faults().healed());
    ObjectNode recovery = node.putObject("recoveryMillis");
    metrics.recoveryMillis().forEach(recovery::put);
    metrics.faultGroups().forEach(group -> node.withArray(FAULT_GROUPS).add(group));
    metrics
        .situations()
        .forEach((label, count) -> node.withObjectProperty(SITUATIONS_REACHED).put(label, count));
    metrics.tested().forEach(subject -> node.withArray(TESTED).add(subject));
    if (metrics.wasUnavailable()) {
      node.put(WAS_UNAVAILABLE, true);
    }
    NotTestedJson.write(attempt.notTested(), node);
  }

  static CaseRunResult read(JsonNode node) {
    CaseRunResult.Ending ending =
        node.path(FAULT_UNAVAILABLE).asBoolean()
            ? CaseRunResult.Ending.FAULT_UNAVAILABLE
            : CaseRunResult.Ending.valueOf(
                JsonTrees.requiredString(node, "ending").toUpperCase(Locale.ROOT));
    return new CaseRunResult(
        ending,
        JsonTrees.strings(node.path("why")),
        SuiteJson.optionalString(node, "command"),
        SuiteJson.optionalString(node, "folder"),
        SuiteJson.optionalString(node, "fingerprint")
            .map(fingerprint -> readFinding(node, fingerprint)),
        SuiteJson.optionalString(node, KNOSSOS_OPINION),
        new CaseRunResult.Times(
            Instant.parse(JsonTrees.requiredString(node, "ended")),
            Duration.ofMillis(node.path("wallMillis").asLong()),
            Duration.ofMillis(node.path("checkMillis").asLong())),
        readMetrics(node),
        NotTestedJson.read(node));
  }

  private static CaseRunResult.Finding readFinding(JsonNode node, String fingerprint) {
    return new CaseRunResult.Finding(
        SuiteJson.optionalString(node, "anomaly").orElse(""),
        SuiteJson.optionalString(node, CIRCUMSTANCES).orElse(""),
        fingerprint,
        SuiteJson.optionalString(node, "firstSeen").map(Instant::parse),
        SuiteJson.optionalString(node, KNOWN_BUG),
        node.path(OCCURRENCES).valueStream().map(FindingJson::readOccurrence).toList());
  }

  private static CaseRunResult.FaultCounts readFaultCounts(JsonNode node) {
    return new CaseRunResult.FaultCounts(
        node.path("begun").asLong(), node.path("proven").asLong(), node.path("healed").asLong());
  }

  private static CaseRunResult.Metrics readMetrics(JsonNode node) {
    Map<String, Long> recovery = new TreeMap<>();
    node.path("recoveryMillis")
        .properties()
        .forEach(entry -> recovery.put(entry.getKey(), entry.getValue().asLong()));
    JsonNode p99 = node.path("p99Micros");
    return new CaseRunResult.Metrics(
        node.path("ok").asLong(),
        node.path("fail").asLong(),
        node.path("info").asLong(),
        p99.isNumber() ? OptionalLong.of(p99.asLong()) : OptionalLong.empty(),
        readFaultCounts(node.path("faults")),
        recovery,
        JsonTrees.strings(node.path(FAULT_GROUPS)),
        JsonTrees.intFields(node.path(SITUATIONS_REACHED)),
        JsonTrees.strings(node.path(TESTED)),
        node.path(WAS_UNAVAILABLE).asBoolean());
  }
}
