package minos.history.read.jepsen;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.format.MalformedHistoryException;
import minos.history.read.edn.EdnReader;
import minos.history.read.edn.EdnReader.Word;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * The verdict in a Jepsen run's {@code results.edn}.
 *
 * @param validity {@code valid}, {@code invalid} or {@code unknown}
 * @param failedCheckers the checkers that caused an invalid or unknown verdict
 * @param workloadValidity the verdict of the consistency checkers alone, without plots or
 *     statistics
 * @param fields the field names in the results, which show what kind of checker ran
 * @param hasStatelessModel whether Knossos used a model without fields, such as Jepsen's default
 *     model that accepts every history
 */
public record JepsenResults(
    String validity,
    List<String> failedCheckers,
    String workloadValidity,
    Set<String> fields,
    boolean hasStatelessModel) {
  private static final Set<String> NON_WORKLOAD_CHECKERS =
      Set.of(
          "perf",
          "timeline",
          "stats",
          "availability",
          "net",
          "exceptions",
          "clock",
          "plot",
          "latency",
          "rate",
          "crash");

  private static final List<String> VALIDITIES_BY_SEVERITY = List.of("valid", "unknown", "invalid");

  /** Deep enough for the results of each key of an independent workload. */
  private static final int FIELD_DEPTH = 5;

  /** Larger files hold analysis details and are not worth parsing. */
  private static final long BYTES_MAX = 100_000_000;

  private static final Word VALID_KEY = new Word("valid?");

  /** Reads the verdict; empty if there is none, or if it cannot be read. */
  public static Optional<JepsenResults> read(Path file) {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(file)) {
        EdnReader edn = new EdnReader(new TextInput(in, file.toString()));
        return edn.skipToNextForm()
                && edn.readForm() instanceof Map<?, ?> map
                && map.containsKey(VALID_KEY)
            ? Optional.of(of(map))
            : Optional.empty();
      }
    } catch (IOException | MalformedHistoryException e) {
      return Optional.empty();
    }
  }

  private static JepsenResults of(Map<?, ?> results) {
    Object verdict = results.get(VALID_KEY);
    List<String> checkers = new ArrayList<>();
    if (!Boolean.TRUE.equals(verdict)) {
      addCheckers(results, String.valueOf(verdict), checkers);
    }
    Set<String> fields = new HashSet<>();
    addFields(results, FIELD_DEPTH, fields);
    return new JepsenResults(
        validityName(verdict),
        List.copyOf(checkers),
        workloadValidity(results),
        Set.copyOf(fields),
        hasStatelessModel(results));
  }

  private static boolean hasStatelessModel(Map<?, ?> results) {
    Map<?, ?> knossosResults =
        results.get(new Word("linear")) instanceof Map<?, ?> nested ? nested : results;
    return knossosResults.get(new Word("configs")) instanceof List<?> configs
        && !configs.isEmpty()
        && configs.getFirst() instanceof Map<?, ?> config
        && Map.of().equals(config.get(new Word("model")));
  }

  private static String validityName(@Nullable Object verdict) {
    if (verdict instanceof Boolean isValid) {
      return isValid ? "valid" : "invalid";
    }
    return "unknown";
  }

  private static String workloadValidity(Map<?, ?> results) {
    return results.entrySet().stream()
        .filter(entry ->
            entry.getKey() instanceof Word name && !NON_WORKLOAD_CHECKERS.contains(name.name()))
        .flatMap(entry ->
            entry.getValue() instanceof Map<?, ?> nested && nested.containsKey(VALID_KEY)
                ? Stream.of(validityName(nested.get(VALID_KEY)))
                : Stream.empty())
        .max(Comparator.comparingInt(VALIDITIES_BY_SEVERITY::indexOf))
        .orElse(validityName(results.get(VALID_KEY)));
  }

  private static void addFields(Map<?, ?> results, int depthLeft, Set<String> fields) {
    results.forEach((key, value) -> {
      if (key instanceof Word name && results.containsKey(VALID_KEY)) {
        fields.add(name.name());
      }
      if (depthLeft > 0 && value instanceof Map<?, ?> nested) {
        addFields(nested, depthLeft - 1, fields);
      }
    });
  }

  /** Adds the names of the innermost checkers with this verdict. */
  private static void addCheckers(Map<?, ?> results, String verdict, List<String> checkers) {
    results.forEach((key, value) -> {
      if (key instanceof Word name
          && value instanceof Map<?, ?> nested
          && verdict.equals(String.valueOf(nested.get(VALID_KEY)))) {
        int before = checkers.size();
        addCheckers(nested, verdict, checkers);
        boolean isInnermost = checkers.size() == before;
        if (isInnermost) {
          checkers.add(name.name());
        }
      }
    });
  }
}
