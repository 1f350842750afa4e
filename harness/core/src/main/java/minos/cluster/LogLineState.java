package minos.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.json.JsonTrees;
import tools.jackson.databind.JsonNode;

/** Parses the term, role and commit index from a server log line. */
public final class LogLineState {
  private LogLineState() {}

  /**
   * Extracts the server state from a line, keyed by the names in {@link ServerLogFormat}. The
   * values come from the first pattern that captures anything; the line's JSON fields add to them
   * or override them. Empty if the line reports no state.
   */
  public static Map<String, String> parse(ServerLogFormat format, String line) {
    Map<String, String> state = new HashMap<>();
    for (Pattern pattern : format.lines()) {
      Matcher matcher = pattern.matcher(line);
      if (state.isEmpty() && matcher.find()) {
        for (String name : pattern.namedGroups().keySet()) {
          String value = matcher.group(name);
          if (value != null) {
            state.put(name, value);
          }
        }
      }
    }
    if (mayHaveJsonField(format, line)) {
      addFields(format, line.substring(line.indexOf('{')), state);
    }
    return state;
  }

  /**
   * Whether the line may contain a JSON field of the format: a cheap filter before the slow JSON
   * parse. Lines with Unicode escapes pass, since these may encode a field name.
   */
  public static boolean mayHaveJsonField(ServerLogFormat format, String line) {
    if (format.fields().isEmpty() || line.indexOf('{') < 0) {
      return false;
    }
    for (String path : format.fields().values()) {
      String name = firstSegment(path);
      // A name with a JSON Pointer escape (~0, ~1) is spelled differently in the line.
      if (line.contains(name) || name.contains("~")) {
        return true;
      }
    }
    return line.contains("\\u");
  }

  /** Returns {@code raft} for both {@code /raft/term} and {@code raft/term}. */
  private static String firstSegment(String path) {
    int start = path.startsWith("/") ? 1 : 0;
    int slash = path.indexOf('/', 1);
    return path.substring(start, slash < 0 ? path.length() : slash);
  }

  private static void addFields(ServerLogFormat format, String json, Map<String, String> state) {
    // Some log lines are not JSON, including the last line of a killed server.
    JsonNode root = JsonTrees.tryParse(json).orElseGet(JsonTrees::newObject);
    format
        .fields()
        .forEach((name, path) -> {
          JsonNode value = root.at(path.startsWith("/") ? path : "/" + path);
          if (value.isValueNode() && !value.isNull()) {
            state.put(name, value.asString(""));
          }
        });
  }

  /** Reads a numeric field of the state. */
  public static Optional<Long> longField(Map<String, String> state, String name) {
    return Optional.ofNullable(state.get(name))
        .filter(text -> text.matches("\\d{1,18}"))
        .map(Long::valueOf);
  }
}
