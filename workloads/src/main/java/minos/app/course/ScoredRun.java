package minos.app.course;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import minos.check.Validity;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.schema.StoredJsonFormat;

/**
 * The result of a test of the course: the verdict of Minos, and the scores of the course.
 *
 * @param shortfalls see {@link Scores#shortfalls}
 * @param tiers tiers of the metrics that have limits
 */
record ScoredRun(
    CourseTestConfiguration course,
    long seed,
    FinishedRun finished,
    Scores scores,
    List<String> shortfalls,
    Map<CourseMetric, Grade> tiers) {
  private static final String FILE = "course.json";
  private static final long MAX_MARGIN_NANOS = 500_000_000;

  /**
   * Computes the scores and writes them to the folder of the run.
   *
   * @throws FileAccessException if the message log is missing, or the folder cannot be written
   */
  static ScoredRun of(CourseTestConfiguration course, long seed, FinishedRun finished)
      throws FileAccessException {
    Scores scores = computeScores(course, finished);
    Map<CourseMetric, Grade> tiers = new EnumMap<>(CourseMetric.class);
    course
        .benchmarks()
        .forEach((metric, limits) -> tiers.put(metric, limits.grade(scores.of(metric))));
    ScoredRun scored =
        new ScoredRun(course, seed, finished, scores, scores.shortfalls(course), tiers);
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

  private static Scores computeScores(CourseTestConfiguration course, FinishedRun finished)
      throws FileAccessException {
    List<Op> invocations =
        finished.history().ops().stream()
            .filter(op -> op.type() == Op.Type.INVOKE && !op.isByNemesis())
            .toList();
    long loadEndNanos = CourseTestBuilder.endNanos(course.load());
    int requestCount = (int) invocations.stream().filter(op -> op.time() < loadEndNanos).count();
    long end = nanosToFinalReads(invocations, requestCount);
    Scores.Accumulator count = new Scores.Accumulator(finished.info().test().nodeNames());
    Path log = finished.folder().nodes().resolve("messages.jsonl");
    try (BufferedReader lines = Files.newBufferedReader(log)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode message = JSON.readTree(line);
        long time = message.path("time").asLong();
        if (message.path("event").asText().equals("sent")
            && time - count.firstRequestNanos().orElse(time) < end) {
          count.addMessage(
              time,
              message.path("source").asText(),
              message.path("target").asText(),
              message.path("message").path("type").asText(),
              message.path("message").path("MID").asText());
        }
      }
    } catch (IOException e) {
      throw new FileAccessException("cannot compute the scores: " + log + ": " + e.getMessage());
    }
    return count.scores(requestCount);
  }

  /**
   * The time between the first request and the first message of the final reads. The first request
   * may have been sent late, so that later requests seem early; a part of the pause before the
   * reads is subtracted as a margin.
   *
   * @param requestCount number of requests before the final reads
   */
  static long nanosToFinalReads(List<Op> invocations, int requestCount) {
    if (invocations.size() <= requestCount) {
      return Long.MAX_VALUE;
    }
    long reads = invocations.get(requestCount).time();
    long pause = reads - invocations.get(requestCount - 1).time();
    return reads - Math.min(MAX_MARGIN_NANOS, pause / 2) - invocations.getFirst().time();
  }

  private String json() {
    ObjectNode root = StoredJsonFormat.COURSE.newObject();
    root.put("test", course.name()).put("seed", seed).put("verdict", validity().name());
    for (CourseMetric metric : CourseMetric.values()) {
      root.put(metric.field(), scores.of(metric));
    }
    ObjectNode grades = root.putObject("tiers");
    tiers.forEach((metric, grade) -> grades.put(metric.field(), grade.number()));
    shortfalls.forEach(root.putArray("shortfalls")::add);
    return JsonTrees.prettyPrint(root);
  }
}
