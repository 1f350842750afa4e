package minos.results.runs;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.json.JsonTrees;
import minos.results.VerdictJson;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import org.jspecify.annotations.Nullable;

/** Reads the summary of a run from its folder, without its history. */
final class RunSummaryReader {
  private static final int WHY_MAX = 300;

  private RunSummaryReader() {}

  /** The start of a verdict, without its parts, of which there can be many. */
  private record Head(String verdict, String failure, String why, long checkMillis) {}

  /**
   * @param path of the folder, relative to the results
   * @return empty if the folder has no {@code run.json}
   */
  static Optional<RunSummary> of(Path results, String path, long modified) {
    Path folder = results.resolve(path);
    try {
      JsonNode run = read(StoredJsonFormat.RUN, folder.resolve("run.json"));
      if (!run.path("test").isObject()) {
        return Optional.empty();
      }
      Path verdict = folder.resolve("verdict.json");
      Path figures = folder.resolve("figures.json");
      return Optional.of(
          summary(
              path,
              modified,
              run,
              Files.exists(verdict) ? head(verdict) : new Head(RunSummary.UNFINISHED, "", "", 0),
              Files.exists(figures)
                  ? read(StoredJsonFormat.FIGURES, figures)
                  : JSON.createObjectNode()));
    } catch (UnreadableJsonException e) {
      return Optional.of(RunSummary.unreadable(path, modified, why(e)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static JsonNode read(StoredJsonFormat kind, Path file) throws IOException {
    return kind.read(file.getFileName().toString(), Files.readString(file));
  }

  private static String why(UnreadableJsonException e) {
    return e.isVersionUnknown()
        ? "written by a newer version of Minos"
        : String.valueOf(e.getMessage());
  }

  private static RunSummary summary(
      String path, long modified, JsonNode run, Head verdict, JsonNode figures) {
    JsonNode test = run.path("test");
    JsonNode contradiction = figures.path("contradiction");
    return new RunSummary(
        path,
        modified,
        run.path("started").asText(),
        new RunSummary.Tested(
            test.path("system").asText(),
            test.path("workload").asText(),
            test.path("in").asText(),
            test.path("nodes").asInt(),
            String.join(",", JsonTrees.texts(test.path("faults"))),
            String.join(",", JsonTrees.texts(test.path("flaws"))),
            test.path("seed").asLong(),
            run.path("versions").path("minos").asText()),
        new RunSummary.Outcome(
            verdict.verdict(), verdict.why(), contradiction.path("rule").asText(verdict.failure())),
        new RunSummary.Figures(
            figures.path("ops").asLong(),
            figures.hasNonNull("availability") ? figures.path("availability").asDouble() : null,
            JsonTrees.longOrNull(figures, "p99Nanos"),
            recovery(figures.path("faults")),
            JsonTrees.longOrNull(contradiction, "seenNanos"),
            verdict.checkMillis()));
  }

  private static @Nullable Long recovery(JsonNode faults) {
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

  private static Head head(Path file) throws IOException {
    String name = file.getFileName().toString();
    String verdict = "";
    String failure = "";
    String why = "";
    long millis = 0;
    try (JsonParser in = JSON.getFactory().createParser(file.toFile())) {
      in.nextToken();
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        String field = in.currentName();
        JsonToken value = in.nextToken();
        if (StoredJsonFormat.isVersionField(field)) {
          StoredJsonFormat.VERDICT.requireKnown(name, JSON.readTree(in));
          continue;
        }
        switch (field) {
          case VerdictJson.FAILURE -> failure = in.getText().replace('-', ' ');
          case "verdict" -> verdict = in.getText();
          case "checkMillis" -> millis = in.getLongValue();
          case "reasons" -> why = first(in);
          default -> {
            if (value.isStructStart()) {
              in.skipChildren();
            }
          }
        }
      }
    } catch (JsonProcessingException e) {
      throw StoredJsonFormat.unreadable(name, e);
    }
    return new Head(verdict, failure, why, millis);
  }

  private static String first(JsonParser array) throws IOException {
    String first = "";
    while (array.nextToken() != JsonToken.END_ARRAY) {
      first = first.isEmpty() ? array.getText() : first;
    }
    return first.length() <= WHY_MAX ? first : first.substring(0, WHY_MAX) + "…";
  }
}
