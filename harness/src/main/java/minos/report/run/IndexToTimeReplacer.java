package minos.report.run;

import static minos.report.picture.OperationSpan.seconds;

import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.report.picture.OperationSpan;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the indices of operations in a checker's sentence by times, for reports. Checkers name
 * operations by their indices, since a history may lack useful times: {@code process 6 read 3 (ops
 * 5-6)}. A run has times, which its tables and charts show, too: {@code process 6 read 3 at 14.213
 * s}.
 */
public final class IndexToTimeReplacer {
  private static final String REMARK = "(?:, (outcome unknown|aborted|never completed))?";
  private static final Pattern OPERATION =
      Pattern.compile("(?: \\(|, )ops (\\d+)-(\\d+)(?:" + REMARK + "\\))?");
  private static final Pattern OPEN_OPERATION =
      Pattern.compile("(?: \\(|, )ops? (\\d+)" + REMARK + "\\)");
  private static final Pattern INDEX = Pattern.compile("(?<=\\b(?:at|by) )index (\\d+)");
  private static final Pattern INDICES = Pattern.compile("between index (\\d+) and (\\d+)");
  private static final List<Pattern> ALL = List.of(OPERATION, OPEN_OPERATION, INDEX, INDICES);
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private IndexToTimeReplacer() {}

  /**
   * Returns the sentence with times; keeps the indices of operations that the report does not list.
   */
  public static String of(String sentence, List<OperationSpan> spans) {
    String timed = replaced(sentence, OPERATION, match -> operation(match, spans));
    timed = replaced(timed, OPEN_OPERATION, match -> openOperation(match, spans));
    timed = replaced(timed, INDEX, match -> event(match, 1, spans));
    return replaced(
        timed,
        INDICES,
        match -> "between " + event(match, 1, spans) + " and " + event(match, 2, spans));
  }

  /** The indices of the events that a sentence names. */
  public static LongStream indices(String sentence) {
    return ALL.stream()
        .flatMap(pattern -> pattern.matcher(sentence).results())
        .flatMap(match -> NUMBER.matcher(match.group()).results())
        .mapToLong(number -> Long.parseLong(number.group()))
        .distinct();
  }

  private interface Replacement {
    String of(MatchResult match);
  }

  private static String replaced(String sentence, Pattern pattern, Replacement replacement) {
    return pattern
        .matcher(sentence)
        .replaceAll(match -> Matcher.quoteReplacement(replacement.of(match)));
  }

  private static String operation(MatchResult match, List<OperationSpan> spans) {
    long invoked = Long.parseLong(match.group(1));
    long completed = Long.parseLong(match.group(2));
    return spans.stream()
        .filter(span -> span.index() == invoked)
        .map(OperationSpan::ended)
        .filter(ended -> ended != null && ended.index() == completed)
        .findFirst()
        .map(ended -> " at " + seconds(ended.time()) + remark(match.group(3)))
        .orElseGet(match::group);
  }

  private static String openOperation(MatchResult match, List<OperationSpan> spans) {
    long invoked = Long.parseLong(match.group(1));
    return spans.stream()
        .filter(span -> span.index() == invoked)
        .findFirst()
        .map(span -> ", begun at " + seconds(span.from()) + remark(match.group(2)))
        .orElseGet(match::group);
  }

  private static String remark(@Nullable String words) {
    return words == null ? "" : " (" + words + ")";
  }

  private static String event(MatchResult match, int group, List<OperationSpan> spans) {
    long index = Long.parseLong(match.group(group));
    return spans.stream()
        .flatMap(span ->
            Stream.of(span.invoked(), Objects.requireNonNullElse(span.ended(), span.invoked())))
        .filter(op -> op.index() == index)
        .findFirst()
        .map(op -> seconds(op.time()))
        .orElse("index " + index);
  }
}
