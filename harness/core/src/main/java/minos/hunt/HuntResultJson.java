package minos.hunt;

import java.util.LinkedHashMap;
import java.util.Map;
import minos.json.JsonTrees;
import minos.schema.StoredJsonFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the results of a hunt (many simulated runs) as JSON: for each flaw, or planted
 * bug, which detectors caught it and how often.
 */
public final class HuntResultJson {

  private HuntResultJson() {}

  /** The result of an earlier hunt for a flaw. */
  public record PreviousResult(long caught, long trials) {}

  public static String toJson(Iterable<FlawResult> flawResults) {
    ObjectNode root = StoredJsonFormat.HUNT.newObject();
    ArrayNode array = root.putArray("flaws");
    flawResults.forEach(flawResult -> putFlawResult(array.addObject(), flawResult));
    return root.toPrettyString();
  }

  private static void putFlawResult(ObjectNode node, FlawResult flawResult) {
    node.put("flaw", flawResult.flaw())
        .put("caught", flawResult.caught())
        .put("trials", flawResult.trials())
        .put("unknown", flawResult.unknownTrials())
        .put("probabilityLow", flawResult.catchProbability().low())
        .put("probabilityHigh", flawResult.catchProbability().high());
    flawResult.trialsWithFlawTriggered().ifPresent(trials -> node.put("reached", trials));
    ObjectNode detectors = node.putObject("byJudge");
    flawResult
        .catchesByDetector()
        .forEach((detector, count) -> detectors.put(detector.label(), count));
    ObjectNode firstDetectors = node.putObject("firstBy");
    flawResult
        .firstCatchesByDetector()
        .forEach((detector, count) -> firstDetectors.put(detector.label(), count));
    flawResult.medianCost().ifPresent(median -> node.set("median", JsonTrees.toTree(median)));
    flawResult
        .firstExample()
        .ifPresent(example ->
            putConditions(node.putObject("example"), example.conditions())
                .put("seed", example.test().seed())
                .put("partSeeds", example.test().partSeeds().label())
                .put("firstBy", example.firstDetector().label())
                .put("what", example.report()));
    ArrayNode allConditions = node.putArray("grounds");
    flawResult
        .conditions()
        .forEach(result ->
            putConditions(allConditions.addObject(), result.conditions())
                .put("caught", result.caught())
                .put("trials", result.trials()));
  }

  private static ObjectNode putConditions(ObjectNode node, TrialConditions conditions) {
    return node.put("workload", conditions.workload()).put("faults", conditions.faults());
  }

  /**
   * Parses the output of {@link #toJson}; returns the results by flaw.
   *
   * @param source the file name for messages
   * @throws IllegalArgumentException with one line that names the file and the problem
   */
  public static Map<String, PreviousResult> read(String source, String json) {
    JsonNode root = StoredJsonFormat.HUNT.read(source, json);
    if (!root.path("flaws").isArray()) {
      throw new IllegalArgumentException(source + ": not the output of minos hunt --json");
    }
    Map<String, PreviousResult> resultsByFlaw = new LinkedHashMap<>();
    for (JsonNode flaw : root.path("flaws")) {
      resultsByFlaw.put(
          flaw.path("flaw").asString(""),
          new PreviousResult(flaw.path("caught").asLong(0), flaw.path("trials").asLong(0)));
    }
    return resultsByFlaw;
  }
}
