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
  private static final long LATE_NANOS = 500_000_000;

  /**
   * Computes the scores and writes them to the folder of the run.
   *
   * @throws FileAccessException if the message log is missing, or the folder cannot be written
   */
  static ScoredRun of(CourseTestConfiguration course, long seed, FinishedRun finished)
      throws FileAccessException {
    Scores scores = count(course, finished);
    Map<CourseMetric, Grade> tiers = new EnumMap<>(CourseMetric.class);
    course
        .benchmarks()
        .forEach((measure, limits) -> tiers.put(measure, limits.grade(scores.of(measure))));
    ScoredRun scored =
        new ScoredRun(course, seed, finished, scores, scores.shortfalls(course), tiers);
    finished.folder().write(FILE, scored.json());
    return scored;
  }

  /**
   * The verdict that determines the exit code; unknown if a requirement of the course is not met.
   */
  Validity validity() {
    Validity judged = finished.outcome().validity();
    return shortfalls.isEmpty() ? judged : judged.and(Validity.UNKNOWN);
  }

  private static Scores count(CourseTestConfiguration course, FinishedRun finished)
      throws FileAccessException {
    List<Op> begun =
        finished.history().ops().stream()
            .filter(op -> op.type() == Op.Type.INVOKE && !op.isByNemesis())
            .toList();
    long over = CourseTestBuilder.end(course.load());
    int load = (int) begun.stream().filter(op -> op.time() < over).count();
    long end = nanosToFinalReads(begun, load);
    Scores.Count count = new Scores.Count(finished.info().test().nodeNames());
    Path log = finished.folder().nodes().resolve("messages.jsonl");
    try (BufferedReader lines = Files.newBufferedReader(log)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode message = JSON.readTree(line);
        long time = message.path("time").asLong();
        if (message.path("event").asText().equals("sent")
            && time - count.began().orElse(time) < end) {
          count.sent(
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
    return count.scores(load);
  }

  /**
   * The time between the first request and the first message of the final reads. The first request
   * may have been sent late, so that later ones seem early; the pause before the reads allows for
   * it.
   *
   * @param load number of requests before the final reads
   */
  static long nanosToFinalReads(List<Op> begun, int load) {
    if (begun.size() <= load) {
      return Long.MAX_VALUE;
    }
    long reads = begun.get(load).time();
    long pause = reads - begun.get(load - 1).time();
    return reads - Math.min(LATE_NANOS, pause / 2) - begun.getFirst().time();
  }

  private String json() {
    ObjectNode root = StoredJsonFormat.COURSE.newObject();
    root.put("test", course.name()).put("seed", seed).put("verdict", validity().name());
    for (CourseMetric measure : CourseMetric.values()) {
      root.put(measure.field(), scores.of(measure));
    }
    ObjectNode grades = root.putObject("tiers");
    tiers.forEach((measure, grade) -> grades.put(measure.field(), grade.number()));
    shortfalls.forEach(root.putArray("shortfalls")::add);
    return JsonTrees.text(root);
  }
}
