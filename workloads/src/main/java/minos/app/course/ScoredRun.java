package minos.app.course;

import static minos.json.JsonTrees.JSON;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import minos.app.course.CourseMetric.Grade;
import minos.check.Validity;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.schema.StoredJsonFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a test of the CS3700 course: Minos's verdict and the course's scores.
 *
 * @param shortfalls the unmet requirements of the course, one line each
 * @param grades the grade of each metric that has limits
 */
record ScoredRun(
    CourseTestConfiguration config,
    long seed,
    FinishedRun finished,
    Scores scores,
    List<String> shortfalls,
    Map<CourseMetric, Grade> grades) {
  private static final String FILE = "course.json";
  private static final long MAX_MARGIN_NANOS = 500_000_000;

  /**
   * Computes the scores and writes them to the folder of the run.
   *
   * @throws FileAccessException if the message log is missing, or the folder cannot be written
   */
  static ScoredRun scoreAndSave(CourseTestConfiguration config, long seed, FinishedRun finished)
      throws FileAccessException {
    Scores scores = computeScores(config, finished);
    Map<CourseMetric, Grade> grades = new EnumMap<>(CourseMetric.class);
    config
        .gradeLimits()
        .forEach((metric, limits) -> grades.put(metric, limits.grade(scores.valueOf(metric))));
    ScoredRun scored =
        new ScoredRun(config, seed, finished, scores, scores.shortfalls(config), grades);
    finished.folder().write(FILE, scored.json());
    return scored;
  }

  /**
   * The verdict that determines the exit code; unknown if a requirement of the course is not met.
   */
  Validity validity() {
    Validity historyValidity = finished.outcome().validity();
    return shortfalls.isEmpty() ? historyValidity : historyValidity.and(Validity.UNKNOWN);
  }

  private static Scores computeScores(CourseTestConfiguration config, FinishedRun finished)
      throws FileAccessException {
    List<Op> invocations =
        finished.history().ops().stream()
            .filter(op -> op.type() == Op.Type.INVOKE && !op.isByNemesis())
            .toList();
    long loadEndNanos = CourseTestBuilder.endNanos(config.load());
    int requestCount = (int) invocations.stream().filter(op -> op.time() < loadEndNanos).count();
    long cutoffNanos = scoringCutoffNanos(invocations, requestCount);
    Scores.Accumulator accumulator = new Scores.Accumulator(finished.info().test().nodeNames());
    Path messageLog = finished.folder().nodesFolder().resolve("messages.jsonl");
    try (BufferedReader lines = Files.newBufferedReader(messageLog)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode message = JSON.readTree(line);
        long time = message.path("time").asLong(0);
        long sinceFirstRequest = time - accumulator.firstRequestNanos().orElse(time);
        if (message.path("event").asString("").equals("sent") && sinceFirstRequest < cutoffNanos) {
          accumulator.addMessage(
              time,
              message.path("source").asString(""),
              message.path("target").asString(""),
              message.path("message").path("type").asString(""),
              message.path("message").path("MID").asString(""));
        }
      }
    } catch (IOException | JacksonException e) {
      throw new FileAccessException(
          "cannot compute the scores: " + messageLog + ": " + e.getMessage());
    }
    return accumulator.scores(requestCount);
  }

  /**
   * How long after the first request messages still count: until just before the final reads. This
   * duration is computed from the history, but applied to the message log. If the first request was
   * sent late, the final reads follow it sooner in the log than in the history. So the cutoff is
   * earlier by a margin: up to half the pause between the load and the final reads.
   *
   * @param requestCount number of requests before the final reads
   */
  static long scoringCutoffNanos(List<Op> invocations, int requestCount) {
    if (invocations.size() <= requestCount) {
      return Long.MAX_VALUE;
    }
    if (requestCount == 0) {
      return 0;
    }
    long finalReadsStart = invocations.get(requestCount).time();
    long pauseNanos = finalReadsStart - invocations.get(requestCount - 1).time();
    return finalReadsStart
        - Math.min(MAX_MARGIN_NANOS, pauseNanos / 2)
        - invocations.getFirst().time();
  }

  private String json() {
    ObjectNode root = StoredJsonFormat.COURSE.newObject();
    root.put("test", config.name()).put("seed", seed).put("verdict", validity().name());
    for (CourseMetric metric : CourseMetric.values()) {
      root.put(metric.jsonKey(), scores.valueOf(metric));
    }
    ObjectNode tiersJson = root.putObject("tiers");
    grades.forEach((metric, grade) -> tiersJson.put(metric.jsonKey(), grade.number()));
    shortfalls.forEach(root.putArray("shortfalls")::add);
    return JsonTrees.prettyPrint(root);
  }
}
