package minos.results.runs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static minos.json.JsonTrees.JSON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.json.JsonTrees;
import minos.results.VerdictJson;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the summary of a run from its folder, without its history. */
final class RunSummaryReader {
  private static final int REASON_LENGTH_MAX = 300;

  private RunSummaryReader() {}

  /**
   * Reads the summary of one run.
   *
   * @param path the run's folder, relative to the results folder
   * @return empty if the folder has no {@code run.json}
   */
  static Optional<RunSummary> readSummary(Path results, String path, long modifiedMillis) {
    Path folder = results.resolve(path);
    try {
      JsonNode run = read(StoredJsonFormat.RUN, folder);
      if (!run.path("test").isObject()) {
        return Optional.empty();
      }
      JsonNode verdict = read(StoredJsonFormat.VERDICT, folder);
      return Optional.of(
          summary(path, modifiedMillis, run, verdict, read(StoredJsonFormat.FIGURES, folder)));
    } catch (UnreadableJsonException e) {
      return Optional.of(unreadable(path, modifiedMillis, errorMessage(e)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns Jackson's missing node if the file does not exist. */
  private static JsonNode read(StoredJsonFormat format, Path folder) throws IOException {
    Path file = folder.resolve(format.fileName());
    return Files.exists(file)
        ? format.read(format.fileName(), new String(Files.readAllBytes(file), UTF_8))
        : JSON.missingNode();
  }

  /** Has only what the path says: {@code raft-kv-register/20261222T001833.916}. */
  private static RunSummary unreadable(String path, long modifiedMillis, String reason) {
    int slash = path.indexOf('/');
    ObjectNode run =
        JsonTrees.newObject().put("started", RunSummary.startTimeOf(path.substring(slash + 1)));
    run.putObject("test").put("system", path.substring(0, Math.max(0, slash)));
    ObjectNode verdict = JsonTrees.newObject().put("verdict", RunSummary.UNREADABLE);
    verdict.putArray("reasons").add(reason);
    return summary(path, modifiedMillis, run, verdict, /* figures= */ JSON.missingNode());
  }

  private static String errorMessage(UnreadableJsonException e) {
    return e.isVersionUnknown()
        ? "written by a newer version of Minos"
        : String.valueOf(e.getMessage());
  }

  private static RunSummary summary(
      String path, long modifiedMillis, JsonNode run, JsonNode verdict, JsonNode figures) {
    JsonNode test = run.path("test");
    JsonNode contradiction = figures.path("contradiction");
    String firstReason = verdict.path("reasons").path(0).asString("");
    String storeFailureName = verdict.path(VerdictJson.FAILURE).asString("").replace('-', ' ');
    return new RunSummary(
        path,
        modifiedMillis,
        run.path("started").asString(""),
        test.path("system").asString(""),
        test.path("workload").asString(""),
        test.path("in").asString(""),
        test.path("nodes").asInt(0),
        String.join(",", JsonTrees.strings(test.path("faults"))),
        String.join(",", JsonTrees.strings(test.path("flaws"))),
        test.path("seed").asLong(0),
        run.path("versions").path("minos").asString(""),
        verdict.isMissingNode() ? RunSummary.UNFINISHED : verdict.path("verdict").asString(""),
        firstReason.length() <= REASON_LENGTH_MAX
            ? firstReason
            : firstReason.substring(0, REASON_LENGTH_MAX) + "…",
        contradiction.path("rule").asString(/* defaultValue= */ storeFailureName),
        figures.path("ops").asLong(0),
        figures.hasNonNull("availability") ? figures.path("availability").asDouble(0) : null,
        JsonTrees.longOrNull(figures, "p99Nanos"),
        longestRecoveryNanos(figures.path("faults")),
        JsonTrees.longOrNull(contradiction, "seenNanos"),
        verdict.path("checkMillis").asLong(0));
  }

  /** Null if there were no faults, or if the store never recovered from one of them. */
  private static @Nullable Long longestRecoveryNanos(JsonNode faults) {
    Long longest = null;
    for (JsonNode fault : faults) {
      Long nanos = JsonTrees.longOrNull(fault, "recoveryNanos");
      if (nanos == null) {
        return null;
      }
      longest = longest == null ? nanos : Math.max(longest, nanos);
    }
    return longest;
  }
}
