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
record RunDifference(Step one, Step other, boolean isReordered) {
  private static final int EXCERPT_CHARS_MAX = 160;
  private static final Pattern IDENTITY_HASH = Pattern.compile("(?<=\\w)@\\p{XDigit}{4,8}\\b");
  private static final Pattern NUMBER = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+|\\d+");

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
     * Omits the identity hash that the default {@code toString} prints, which differs between runs
     * but has no effect.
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

  static Optional<RunDifference> first(List<Step> one, List<Step> other) {
    for (int at = 0; at < Math.max(one.size(), other.size()); at++) {
      Step left = stepAt(one, at);
      Step right = stepAt(other, at);
      if (!left.equals(right)) {
        return Optional.of(
            new RunDifference(
                left,
                right,
                left.nanos == right.nanos
                    && sortedWordsAt(one, at).equals(sortedWordsAt(other, at))));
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
   * The sorted words of this step and all later steps at the same instant. Words are compared
   * because a set in a message may be reordered, too.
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
    String when = String.format(Locale.ROOT, "at %.6f s", one.nanos / 1e9);
    String otherWhen =
        one.nanos == other.nanos ? "" : String.format(Locale.ROOT, " at %.6f s", other.nanos / 1e9);
    return "%s: in one %s, in the other%s %s"
        .formatted(when, excerpt(one), otherWhen, excerpt(other));
  }

  /** Shortens a long step to the part in which it differs. */
  private String excerpt(Step step) {
    int mismatchIndex =
        Math.max(0, Arrays.mismatch(one.text.toCharArray(), other.text.toCharArray()));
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
    if (NUMBER
        .matcher(one.text)
        .results()
        .map(MatchResult::group)
        .filter(it -> !other.text.contains(it))
        .anyMatch(RunDifference::isRealTime)) {
      return "a real clock, such as System.currentTimeMillis or System.nanoTime";
    }
    return one.nanos == other.nanos
        ? "random numbers without a seed, an identity hash, or a static variable"
        : "a real clock or random numbers without a seed, in the delay of a timer";
  }

  /** Whether a number is within an hour of a real clock of this machine. */
  private static boolean isRealTime(String number) {
    Instant now = WallClock.now();
    if (number.contains("T")) {
      return number.startsWith(now.toString().substring(0, 4));
    }
    double value = Double.parseDouble(number);
    return DoubleStream.of(1, 1e3, 1e6, 1e9)
            .anyMatch(perSecond -> Math.abs(value / perSecond - now.getEpochSecond()) < 3600)
        || (value > 1e9 && Math.abs(value - RealTime.systemNanos()) < 3600e9);
  }
}
