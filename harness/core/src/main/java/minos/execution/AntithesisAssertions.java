package minos.execution;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.AssertionFiles;
import minos.json.JsonTrees;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.untested.NotTested;
import tools.jackson.databind.JsonNode;

/**
 * Evaluates the assertions that Antithesis SDKs log as JSON lines, across all nodes and restarts.
 */
final class AntithesisAssertions {
  private static final String FIELD = "antithesis_assert";

  private final Predicate<NodeLogs.Line> isExcusedByFault;

  /** Failed assertions, keyed by their identifying message. */
  private final Map<String, Finding> failures = new TreeMap<>();

  /** The assertions that a run must reach and satisfy at least once. */
  private final Set<String> mustHitMessages = new TreeSet<>();

  private final Set<String> passedMessages = new HashSet<>();

  AntithesisAssertions(Predicate<NodeLogs.Line> isExcusedByFault) {
    this.isExcusedByFault = isExcusedByFault;
  }

  void read(NodeLogs logs) throws FileAccessException {
    logs.scan(text -> text.contains(FIELD), this::add);
  }

  void add(NodeLogs.Line line) {
    JsonTrees.tryParse(line.text())
        .map(json -> json.get(FIELD))
        .ifPresent(assertion -> add(line, assertion));
  }

  private void add(NodeLogs.Line line, JsonNode assertion) {
    String message = assertion.path("message").asString("");
    String type = assertion.path("assert_type").asString("");
    boolean mustHit = assertion.path("must_hit").asBoolean(false);
    if (mustHit) {
      mustHitMessages.add(message);
    }
    // A line without a hit only declares that the assertion exists.
    if (!assertion.path("hit").asBoolean(false)) {
      return;
    }
    // 'reachable' and 'unreachable' both have the type "reachability". Only 'reachable' has
    // must_hit, so a hit without it means that unreachable code ran.
    boolean holds =
        type.equals("reachability") ? mustHit : assertion.path("condition").asBoolean(false);
    boolean mustAlwaysHold = !type.equals("sometimes");
    if (holds) {
      passedMessages.add(message);
    } else if (mustAlwaysHold && !isExcusedByFault.test(line)) {
      String sentence = "An assertion has failed at %s: %s.".formatted(line.node(), message);
      String details =
          "location: %.500s\ndetails: %.2000s"
              .formatted(assertion.path("location"), assertion.path("details"));
      OptionalLong unknownTime = OptionalLong.empty();
      failures.putIfAbsent(
          message,
          Finding.of(RunCheck.LOG_REPORTS, /* isViolation= */ true, List.of(sentence))
              .with(
                  new Signature("failed assertion: " + message, /* frames= */ List.of()),
                  Finding.Evidence.at(line.node(), unknownTime, details)));
    }
  }

  List<Finding> findings() {
    return List.copyOf(failures.values());
  }

  /**
   * A doubt if the SDK kept assertions in a buffer, as the one for C++ does. Its files then are all
   * empty, or end within a line.
   */
  static List<Doubt> lostOutputDoubts(NodeLogs logs) throws FileAccessException {
    List<Path> files =
        logs.info().test().nodeNames().stream()
            .flatMap(node -> AssertionFiles.in(logs.folder().nodesFolder().resolve(node)).stream())
            .toList();
    boolean isLost =
        !files.isEmpty() && files.stream().allMatch(file -> file.toFile().length() == 0);
    for (Path file : files) {
      isLost |= FileAccessException.readOrThrow(file, AntithesisAssertions::endsWithinLine);
    }
    String why =
        "The Antithesis SDK left its output empty or cut off, so failed assertions may be lost. Make it flush each line, or set %s to \"\" in 'environment'."
            .formatted(AssertionFiles.VARIABLE);
    return Doubt.of(
        RunCheck.LOG_REPORTS, Doubt.Rank.INDEPENDENT, isLost ? List.of(why) : List.of());
  }

  private static boolean endsWithinLine(Path file) throws IOException {
    try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
      input.seek(Math.max(0, input.length() - 1));
      return input.length() > 0 && input.read() != '\n';
    }
  }

  Stream<String> tested() {
    return passedMessages.stream().map(AntithesisAssertions::subject);
  }

  private static String subject(String message) {
    return "the assertion '" + message + "'";
  }

  Stream<NotTested> notTested() {
    return mustHitMessages.stream()
        .filter(message -> !passedMessages.contains(message) && !failures.containsKey(message))
        .map(message ->
            new NotTested(
                NotTested.Kind.OPERATIONS,
                NotTested.Importance.HIGH,
                subject(message),
                "it never held",
                "raise --time, or use other faults"));
  }
}
