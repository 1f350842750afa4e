package minos.recorded.infer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.check.anomaly.Isolation;
import minos.history.read.jepsen.JepsenResults;
import minos.history.read.jepsen.JepsenRunFolder;

/**
 * The test that Jepsen or Maelstrom ran, as read from the run's folder. A history alone does not
 * show the store's guarantees.
 *
 * @param name the test's name, which in Maelstrom is the workload's name; empty if unknown
 * @param settings the beginning of {@code jepsen.log}, with the command line and the test's options
 */
public record JepsenTest(String name, String settings, Optional<JepsenResults> results) {
  /** For a history outside a Jepsen run folder. */
  public static final JepsenTest NONE = withOnlyResults(Optional.empty());

  private static final int SETTINGS_BYTES = 1 << 18;

  /** Reads the files beside a history; unreadable files count as missing. */
  public static JepsenTest readNextTo(Path history) {
    Optional<JepsenResults> results = JepsenRunFolder.results(history);
    try {
      Path folder = history.toAbsolutePath().resolveSibling(".").toRealPath();
      if (JepsenRunFolder.historyFile(folder).isEmpty()) {
        return withOnlyResults(results);
      }
      // Jepsen stores a run in store/TEST-NAME/TIMESTAMP.
      Path testFolder = folder.getParent();
      return new JepsenTest(
          testFolder == null ? "" : String.valueOf(testFolder.getFileName()),
          readSettings(folder.resolve("jepsen.log")),
          results);
    } catch (IOException e) {
      return withOnlyResults(results);
    }
  }

  private static JepsenTest withOnlyResults(Optional<JepsenResults> results) {
    return new JepsenTest(/* name= */ "", /* settings= */ "", results);
  }

  private static String readSettings(Path log) throws IOException {
    if (!Files.isRegularFile(log)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(log)) {
      return new String(in.readNBytes(SETTINGS_BYTES), StandardCharsets.UTF_8);
    }
  }

  /** Whether the run used one of these Maelstrom workloads. */
  boolean isWorkload(String... names) {
    String workload = findSetting("(?:-w|--workload) ([\\w-]+)").orElse(name);
    return List.of(names).contains(workload);
  }

  /** Whether the results of any of Jepsen's checkers have this field. */
  boolean hasResultField(String field) {
    return results.isPresent() && results.get().fields().contains(field);
  }

  /** Whether Jepsen found the history consistent. */
  public boolean passed() {
    return results.isPresent() && results.get().workloadValidity().equals("valid");
  }

  /** The strongest of the test's consistency models that Minos knows. */
  public Optional<Isolation> isolation() {
    // The test's options have ":consistency-models [:serializable]", or one model without brackets.
    // The command line has "--consistency-models serializable".
    String models =
        findSetting(":(?:consistency-models|expected-consistency-model)\\s+([\\[(][^\\])]*|\\S+)")
            .or(() -> findSetting("--(?:consistency-models|expected-consistency-model)[ =](\\S+)"))
            .orElse("");
    List<String> names =
        List.of(models.replace("strong-serializable", "strict-serializable").split("[^\\w-]+", -1));
    List<Isolation> strongestFirst = Isolation.all().reversed();
    return strongestFirst.stream().filter(level -> names.contains(level.name())).findFirst();
  }

  /** The option suffix for the {@code bank} check, such as {@code :100:negative-balances}. */
  String bankOptions() {
    return findSetting(":total-amount (\\d{1,18})\\b").map(total -> ":" + total).orElse("")
        + (settings.contains(":negative-balances? true") ? ":negative-balances" : "");
  }

  /** Searches the settings for a regex, and returns its first group. */
  private Optional<String> findSetting(String pattern) {
    if (settings.isEmpty()) {
      return Optional.empty();
    }
    Matcher setting = Pattern.compile(pattern).matcher(settings);
    return setting.find() ? Optional.of(setting.group(1)) : Optional.empty();
  }
}
