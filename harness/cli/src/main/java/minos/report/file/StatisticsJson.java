package minos.report.file;

import java.util.Optional;
import java.util.OptionalDouble;
import minos.json.JsonTrees;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.statistics.FaultImpact;
import minos.report.statistics.OperationStatistics;
import minos.report.statistics.ReplicationStatistics;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.schema.StoredJsonFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes {@code figures.json}: the statistics of a run. */
final class StatisticsJson {
  static final String FILE = "figures.json";

  private static final String CONTRADICTION = "contradiction";
  private static final String SENTENCE = "sentence";

  private StatisticsJson() {}

  static String of(RunReport run) {
    OperationStatistics statistics = run.statistics();
    ObjectNode root = StoredJsonFormat.FIGURES.newObject();
    root.put("ops", statistics.opCount())
        .put("ok", statistics.ok())
        .put("fail", statistics.fail())
        .put("info", statistics.info())
        .put("nanos", statistics.durationNanos())
        .put("rate", statistics.opsPerSecond());
    putAvailability(root, run.availability().servedFraction(0, run.endNanos()));
    root.put("p50Nanos", statistics.overallLatency().p50Nanos())
        .put("p99Nanos", statistics.overallLatency().p99Nanos());
    ReplicationStatistics replication = run.replication();
    root.put("okShare", replication.okShare());
    replication.messageCount().ifPresent(number -> root.put("messages", number));
    replication.messagesPerOperation().ifPresent(number -> root.put("messagesPerOp", number));
    replication
        .visibilityLatency()
        .ifPresent(visibility ->
            root.putObject("stable")
                .put("elements", visibility.count())
                .put("p50Nanos", visibility.p50Nanos())
                .put("p95Nanos", visibility.p95Nanos())
                .put("p99Nanos", visibility.p99Nanos())
                .put("maxNanos", visibility.maxNanos()));
    ObjectNode latencies = root.putObject("latencies");
    statistics
        .latencies()
        .forEach((f, latency) ->
            latencies
                .putObject(f)
                .put("ok", latency.count())
                .put("p50Nanos", latency.p50Nanos())
                .put("p99Nanos", latency.p99Nanos())
                .put("maxNanos", latency.maxNanos()));
    ArrayNode faults = root.putArray("faults");
    run.faultPeriods()
        .forEach(
            fault -> writeFault(faults.addObject(), fault, run.availability().impactOf(fault)));
    run.contradiction()
        .ifPresent(
            contradiction -> writeContradiction(root.putObject(CONTRADICTION), contradiction, run));
    return JsonTrees.prettyPrint(root);
  }

  private static void writeFault(ObjectNode node, FaultPeriod fault, FaultImpact impact) {
    node.put("fault", fault.kind())
        .put("fromNanos", fault.from())
        .put("toNanos", fault.to())
        .put("proven", fault.proof().proven())
        .put("okDuring", impact.okDuring());
    putAvailability(node, impact.availability());
    impact
        .nanosToFirstOk()
        .ifPresentOrElse(
            nanos -> node.put("recoveryNanos", nanos), () -> node.putNull("recoveryNanos"));
  }

  private static void writeContradiction(
      ObjectNode node, Contradiction contradiction, RunReport run) {
    node.put("rule", contradiction.anomaly());
    node.set("key", JsonTrees.toTree(contradiction.key()));
    node.put("seenNanos", contradiction.endNanos());
    node.put(SENTENCE, run.formatWithTimes(contradiction.sentenceWithKey()));
  }

  /**
   * Reads the sentence that describes the contradiction; empty if there is none, or if the file
   * predates version 0.4.0.
   */
  static Optional<String> readContradictionSentence(RunFolder folder) throws FileAccessException {
    return folder
        .readJson(StoredJsonFormat.FIGURES, root -> root.path(CONTRADICTION).path(SENTENCE))
        .flatMap(JsonNode::stringValueOpt);
  }

  private static void putAvailability(ObjectNode node, OptionalDouble availability) {
    availability.ifPresentOrElse(
        share -> node.put("availability", share), () -> node.putNull("availability"));
  }
}
