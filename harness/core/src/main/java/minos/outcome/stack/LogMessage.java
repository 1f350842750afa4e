package minos.outcome.stack;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.json.JsonTrees;
import tools.jackson.databind.JsonNode;

/**
 * A line of a server's output, without what its logger has put in front of it.
 *
 * @param secondOfDay from the time stamp, if the line has one
 */
record LogMessage(Level level, OptionalInt secondOfDay, String text) {

  /** The levels of loggers, by rising severity. */
  enum Level {
    NONE,
    INFO(
        "i",
        "d",
        "t",
        "inf",
        "dbg",
        "trc",
        "info",
        "information",
        "debug",
        "trace",
        "log",
        "note",
        "notice"),
    WARNING("w", "wrn", "warn", "warning"),
    ERROR("e", "err", "erro", "error", "severe"),
    FATAL("f", "ftl", "fata", "fatal", "crit", "critical", "emerg"),
    PANIC("panic", "dpanic");

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> names;

    Level(String... names) {
      this.names = Set.of(names);
    }

    static Level named(String word) {
      String name = word.toLowerCase(Locale.ROOT);
      return Stream.of(values()).filter(it -> it.names.contains(name)).findFirst().orElse(NONE);
    }
  }

  private static final int LINE_LENGTH_MAX = 500;
  private static final int STAMP_COLUMN_MAX = 80;

  private static final String MONTH =
      "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}";
  private static final String DATE =
      "(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]{0,6},?"
          + " )?(?:\\d{1,4}[-/.]\\d\\d?[-/.]\\d{1,4}|(?:\\d{1,4}[ /-])?"
          + MONTH
          + "[ /-]{1,2}\\d{1,4}(?:,? \\d{4})?)";
  private static final Pattern TIME_STAMP =
      Pattern.compile(
          "(?:"
              + DATE
              + "[T :,_-]{1,2})?(?<!\\d)(?<hour>\\d\\d?):(?<minute>\\d\\d):(?<second>\\d\\d)(?!\\d)(?:[.,:]\\d+)?(?:"
              + " [AP]M)?(?:Z| ?[+-]\\d\\d:?\\d\\d)?(?: (?:UTC|GMT|[A-Z]{1,2}[DES]T)\\b)?");

  /** The level in the prefixes of glog ({@code F0114 }) and Redis ({@code 3417:M ... * }). */
  private static final Pattern GLOG_LEVEL = Pattern.compile("^([IWEF])\\d{4,8} ");

  private static final Pattern REDIS_NOTICE = Pattern.compile("^\\d+:[A-Z] .{20,24} [*.-] ");

  /** The host and the program, which syslog puts after its time stamp. */
  private static final Pattern SYSLOG_SOURCE = Pattern.compile("^ \\S+ \\S+\\[\\d+\\]: ");

  /**
   * Matches {@code INFO}, {@code [warn ]}, {@code <Fatal>}, {@code level=error} or {@code
   * info(wal):}.
   */
  private static final Pattern LEVEL =
      Pattern.compile(
          "\\s*(?:level=|[\\[<] ?)?([A-Za-z]{3,11})(?: *[\\]>]:?|\\(\\w+\\):|:|(?=[\\s\\[]))");

  /** A thread, a source line, an id or a separator. A quote in brackets is TiKV's message. */
  private static final Pattern CONTEXT =
      Pattern.compile(
          "\\s{0,3}(?:\\[(?!\")(?:[^\\[\\]]|\\[[^\\]]*\\]){0,150}\\]|<[\\d.]+>|\\{[\\w-]*\\}|[\\w./-]+:\\d+\\]?(?=\\s)|(?:-?\\d\\p{XDigit}*|[-#|⋮])(?=\\s))|[\\]\"]");

  /** The start of a stack trace that a logger has put into a field of its line. */
  private static final Pattern STACK_FIELD =
      Pattern.compile("\\[?\\b(?:backtrace|stack(?:trace)?)=\"");

  private static final Set<String> JSON_LEVEL_FIELDS =
      Set.of("level", "@level", "severity", "lvl", "s");
  private static final Pattern JSON_MESSAGE_FIELD =
      Pattern.compile("@?(msg|message|err|error|exception|reason|attr|fields|panic)");
  private static final Pattern JSON_STACK_FIELD =
      Pattern.compile("(?i).*(stack|backtrace|traceback).*");

  /** Parses a line. It gives several messages if it has a stack trace with escaped line breaks. */
  static Stream<LogMessage> parse(String rawLine) {
    String line = rawLine.replaceAll("\u001b\\[[\\d;]*m", "");
    LogMessage whole =
        (line.startsWith("{\"") ? JsonTrees.tryParse(line) : Optional.<JsonNode>empty())
            .map(LogMessage::ofJson)
            .orElseGet(() -> ofText(line));
    Matcher stack = STACK_FIELD.matcher(whole.text);
    String text =
        stack.find()
            ? stack.replaceFirst("\n").replace("\\n", "\n").replace("\\t", "\t")
            : whole.text;
    List<String> parts = Stream.of(text.split("\n", -1)).map(LogMessage::truncate).toList();
    return Stream.concat(
        Stream.of(new LogMessage(whole.level, whole.secondOfDay, parts.getFirst())),
        parts.stream().skip(1).map(it -> new LogMessage(Level.NONE, OptionalInt.empty(), it)));
  }

  static String withoutTimeStamps(String text) {
    return TIME_STAMP.matcher(text).replaceAll("");
  }

  /** Whether the line shows that the server was going about its work. */
  boolean isRoutine() {
    return level == Level.INFO || level == Level.WARNING;
  }

  private static LogMessage ofJson(JsonNode json) {
    Level level = Level.NONE;
    StringJoiner message = new StringJoiner(" ");
    StringBuilder stack = new StringBuilder();
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      String value =
          field.getValue().isString() ? field.getValue().asString("") : field.getValue().toString();
      if (JSON_LEVEL_FIELDS.contains(field.getKey())) {
        level = Level.named(value);
      } else if (JSON_MESSAGE_FIELD.matcher(field.getKey()).matches()) {
        message.add(value.strip());
      } else if (JSON_STACK_FIELD.matcher(field.getKey()).matches()) {
        stack.append('\n').append(value);
      }
    }
    Matcher stamp = TIME_STAMP.matcher(truncate(json.toString()));
    return new LogMessage(
        level,
        stamp.find() ? secondOfDay(stamp) : OptionalInt.empty(),
        (message.length() == 0 ? json.toString() : message.toString()) + stack);
  }

  private static LogMessage ofText(String line) {
    Matcher stamp = TIME_STAMP.matcher(line).region(0, Math.min(line.length(), STAMP_COLUMN_MAX));
    if (!stamp.find() || isProse(line.substring(0, stamp.start()))) {
      // Without a time stamp, a word such as "panic:" is part of the message.
      return new LogMessage(leadingLevel(line), OptionalInt.empty(), line);
    }
    String rest = line.substring(stamp.end());
    Matcher syslog = SYSLOG_SOURCE.matcher(rest);
    if (syslog.find()) {
      return ofText(truncate(rest.substring(syslog.end())));
    }
    Level level = leadingLevel(line);
    while (true) {
      Matcher word = LEVEL.matcher(rest);
      Matcher context = CONTEXT.matcher(rest);
      if (level == Level.NONE && word.lookingAt() && Level.named(word.group(1)) != Level.NONE) {
        level = Level.named(word.group(1));
        rest = rest.substring(word.end());
      } else if (context.lookingAt()) {
        rest = rest.substring(context.end());
      } else {
        // CockroachDB marks the further lines of a message with "!".
        return new LogMessage(level, secondOfDay(stamp), rest.replaceFirst("^\\s?!?", ""));
      }
    }
  }

  /** Whether the text before a time stamp is a message, rather than a logger's prefix. */
  private static boolean isProse(String text) {
    return text.replaceAll("\\[[^\\]]*\\]", "").matches(".*[A-Za-z]{2}:? +[A-Za-z]{2,} .*");
  }

  private static Level leadingLevel(String line) {
    if (REDIS_NOTICE.matcher(line).find()) {
      return Level.INFO;
    }
    return Stream.of(GLOG_LEVEL.matcher(line), LEVEL.matcher(line))
        .filter(word -> !line.startsWith("  ") && !line.startsWith("note: ") && word.lookingAt())
        .map(word -> Level.named(word.group(1)))
        .findFirst()
        .orElse(Level.NONE);
  }

  private static OptionalInt secondOfDay(Matcher stamp) {
    return OptionalInt.of(
        Stream.of("hour", "minute", "second")
            .map(stamp::group)
            .mapToInt(Integer::parseInt)
            .reduce(0, (sum, part) -> 60 * sum + part));
  }

  private static String truncate(String text) {
    return text.substring(0, Math.min(text.length(), LINE_LENGTH_MAX));
  }
}
