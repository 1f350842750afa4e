package minos.execution;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import minos.cluster.Traced;
import minos.history.Op;
import minos.time.RealTime;
import minos.time.WallClock;

/**
 * The first step in which two runs of the same seed differ.
 *
 * @param isReordered whether both runs take the same steps at that instant, in another order
 */
record RunDifference(Step firstRunStep, Step secondRunStep, boolean isReordered) {
  private static final int EXCERPT_CHARS_MAX = 160;
  private static final int SECONDS_PER_HOUR = 3600;

  /** Matches the end of {@code Vote@1b6d3586}, from the at sign on. */
  private static final Pattern IDENTITY_HASH = Pattern.compile("(?<=\\w)@\\p{XDigit}{4,8}\\b");

  /** Matches {@code 2025-01-31T12:00:00.5} or {@code 1738324800}. */
  private static final Pattern DATE_OR_INTEGER =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+|\\d+");

  /** A message or a history line, stored as a string since a message may be mutated later. */
  record Step(long nanos, String text) {
    static Step of(Op op) {
      return new Step(
          op.time(),
          "process %d recorded %s %s %s"
                  .formatted(
                      op.process(), op.type().name().toLowerCase(Locale.ROOT), op.f(), op.value())
              + (op.extra().isEmpty() ? "" : " " + op.extra()));
    }

    /**
     * Describes a sent message. Omits the identity hash that the default {@code toString} prints,
     * which differs between runs but has no effect.
     */
    static Step of(Traced.Sent sent) {
      return new Step(
          sent.nanos(),
          "%s sent %s %s"
              .formatted(
                  sent.from(),
                  sent.to(),
                  IDENTITY_HASH.matcher(sent.body().toString()).replaceAll("")));
    }
  }

  static Optional<RunDifference> findFirst(List<Step> firstRun, List<Step> secondRun) {
    for (int at = 0; at < Math.max(firstRun.size(), secondRun.size()); at++) {
      Step left = stepAt(firstRun, at);
      Step right = stepAt(secondRun, at);
      if (!left.equals(right)) {
        boolean isReordered =
            left.nanos == right.nanos
                && sortedWordsAt(firstRun, at).equals(sortedWordsAt(secondRun, at));
        return Optional.of(new RunDifference(left, right, isReordered));
      }
    }
    return Optional.empty();
  }

  private static Step stepAt(List<Step> steps, int at) {
    return at < steps.size()
        ? steps.get(at)
        : new Step(steps.isEmpty() ? 0 : steps.getLast().nanos, "the run ended");
  }

  /**
   * Sorts the words of the step at {@code from}, and of the following steps at the same instant.
   * Using words also detects reordering inside a message.
   */
  private static List<String> sortedWordsAt(List<Step> steps, int from) {
    long nanos = stepAt(steps, from).nanos;
    return steps.stream()
        .skip(from)
        .takeWhile(step -> step.nanos == nanos)
        .flatMap(step -> Stream.of(step.text.split("\\W+", -1)))
        .sorted()
        .toList();
  }

  String describe() {
    String when = String.format(Locale.ROOT, "at %.6f s", firstRunStep.nanos / 1e9);
    String otherWhen =
        firstRunStep.nanos == secondRunStep.nanos
            ? ""
            : String.format(Locale.ROOT, " at %.6f s", secondRunStep.nanos / 1e9);
    return "%s: in one %s, in the other%s %s"
        .formatted(when, excerpt(firstRunStep), otherWhen, excerpt(secondRunStep));
  }

  /** Shortens a long step to the part in which it differs. */
  private String excerpt(Step step) {
    int mismatchIndex =
        Math.max(
            0, Arrays.mismatch(firstRunStep.text.toCharArray(), secondRunStep.text.toCharArray()));
    int from = Math.max(0, mismatchIndex - EXCERPT_CHARS_MAX / 2);
    int to = Math.min(step.text.length(), from + EXCERPT_CHARS_MAX);
    return (from > 0 ? "..." : "")
        + step.text.substring(from, to)
        + (to < step.text.length() ? "..." : "");
  }

  String likelyCause() {
    if (isReordered) {
      return "an identity hash, which orders a HashMap or HashSet whose keys are enums or have no"
          + " hashCode";
    }
    boolean differsInRealTimestamp =
        DATE_OR_INTEGER
            .matcher(firstRunStep.text)
            .results()
            .map(MatchResult::group)
            .filter(it -> !secondRunStep.text.contains(it))
            .anyMatch(RunDifference::isRealTimestamp);
    if (differsInRealTimestamp) {
      return "a real clock, such as System.currentTimeMillis or System.nanoTime";
    }
    return firstRunStep.nanos == secondRunStep.nanos
        ? "random numbers without a seed, an identity hash, or a static variable"
        : "a real clock or random numbers without a seed, in the delay of a timer";
  }

  /**
   * Whether the text is a date in this year, or a number within an hour of this machine's wall
   * clock (in s, ms, us or ns) or monotonic clock.
   */
  private static boolean isRealTimestamp(String text) {
    Instant now = WallClock.now();
    boolean isDate = text.contains("T");
    if (isDate) {
      String currentYear = now.toString().substring(0, 4);
      return text.startsWith(currentYear);
    }
    double value = Double.parseDouble(text);
    boolean isNearWallClock =
        DoubleStream.of(1, 1e3, 1e6, 1e9)
            .anyMatch(unitsPerSecond ->
                Math.abs(value / unitsPerSecond - now.getEpochSecond()) < SECONDS_PER_HOUR);
    return isNearWallClock || isNearMonotonicClock(value);
  }

  /**
   * Ignores values up to one second: in the first hour of the monotonic clock, every small number
   * would match.
   */
  private static boolean isNearMonotonicClock(double nanos) {
    return nanos > 1e9 && Math.abs(nanos - RealTime.systemNanos()) < SECONDS_PER_HOUR * 1e9;
  }
}
