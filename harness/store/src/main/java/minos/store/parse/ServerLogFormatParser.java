package minos.store.parse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.cluster.LogLineRules;
import minos.cluster.ServerLogFormat;
import minos.yaml.YamlFields;

/** Parses how the servers log their state: {@code events: {line: 'term=(?<term>\d+)'}}. */
final class ServerLogFormatParser {
  private static final String EVENTS = "events";
  private static final String FAULT_TRIGGERS = "faults-after";
  private static final String FORBIDDEN = "logs-must-not";
  private static final String REQUIRED = "logs-must";
  static final List<String> KEYS = List.of(EVENTS, FAULT_TRIGGERS, FORBIDDEN, REQUIRED);

  private static final String LINE = "line";
  private static final String JSON = "json";
  private static final String LEADER = "leader";
  private static final String EXAMPLE = "'became (?<role>leader) in term (?<term>\\d+)'";

  private ServerLogFormatParser() {}

  /** The format; empty if the file does not define it. */
  static Optional<ServerLogFormat> parseFormat(YamlFields root) {
    if (!root.has(EVENTS)) {
      return Optional.empty();
    }
    YamlFields section = root.firstSection(EVENTS);
    section.requireKnownKeys(LINE, JSON, LEADER);
    List<Pattern> linePatterns = new ArrayList<>();
    for (String text : section.strings(LINE)) {
      Pattern line = section.compileRegex(LINE, text, /* flags= */ 0);
      if (!ServerLogFormat.NAMES.containsAll(line.namedGroups().keySet())
          || line.namedGroups().isEmpty()) {
        throw section.error(
            LINE,
            "needs groups named %s, and no others, such as %s"
                .formatted(String.join(", ", ServerLogFormat.NAMES), EXAMPLE));
      }
      linePatterns.add(line);
    }
    Map<String, String> jsonFields = new HashMap<>();
    for (YamlFields json : section.sections(JSON)) {
      json.requireKnownKeys(ServerLogFormat.NAMES);
      for (String name : ServerLogFormat.NAMES) {
        json.string(name).ifPresent(field -> jsonFields.put(name, field));
      }
    }
    if (linePatterns.isEmpty() && jsonFields.isEmpty()) {
      throw root.error(EVENTS, "needs 'line', such as " + EXAMPLE + ", or 'json'");
    }
    String leaderRegex = section.string(LEADER).orElse("(?i)^(leader|master|primary)$");
    Pattern leader = section.compileRegex(LEADER, leaderRegex, /* flags= */ 0);
    return Optional.of(
        new ServerLogFormat(List.copyOf(linePatterns), Map.copyOf(jsonFields), leader));
  }

  /** Parses the patterns of log lines that trigger faults, are forbidden, or are required. */
  static LogLineRules parseLogLineRules(YamlFields root) {
    return new LogLineRules(
        patterns(root, FAULT_TRIGGERS), patterns(root, FORBIDDEN), patterns(root, REQUIRED));
  }

  private static List<Pattern> patterns(YamlFields root, String key) {
    return root.strings(key).stream()
        .map(text -> root.compileRegex(key, text, /* flags= */ 0))
        .toList();
  }
}
