package minos.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A message between nodes that was lost, duplicated or late, in a network that Minos provides.
 *
 * @param number the message's sequence number on this link, starting at 1
 * @param lateMicros extra delay of each delivered copy; empty if the message is lost
 */
public record Mishap(String source, String target, long number, List<Long> lateMicros) {
  /** Matches {@code n1 to n2, 17: lost}. */
  private static final Pattern LABEL_PATTERN =
      Pattern.compile("(?<source>\\S+) to (?<target>\\S+), (?<number>\\d{1,18}): (?<effect>.+)");

  /** Matches {@code lost}, {@code 5200 us} or {@code 0 us and 5200 us}. */
  private static final String EFFECT_REGEX = "lost|\\d{1,18} us( and \\d{1,18} us)*";

  private static final String LOST = "lost";
  private static final String UNIT = " us";
  private static final String DELAY_SEPARATOR = " and ";

  public Mishap {
    lateMicros = List.copyOf(lateMicros);
  }

  /**
   * Parses the output of {@link #label}.
   *
   * @throws IllegalArgumentException with one clear line if the text is malformed
   */
  public static Mishap parse(String text) {
    Matcher parts = LABEL_PATTERN.matcher(text);
    if (!parts.matches() || !parts.group("effect").matches(EFFECT_REGEX)) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' is not a lost, duplicated or late message; use the form 'n1 to n2, 17: lost'");
    }
    String effect = parts.group("effect");
    List<Long> delays =
        effect.equals(LOST)
            ? List.of()
            : Arrays.stream(effect.split(DELAY_SEPARATOR, -1))
                .map(each -> Long.valueOf(each.substring(0, each.length() - UNIT.length())))
                .toList();
    return new Mishap(
        parts.group("source"),
        parts.group("target"),
        Long.parseLong(parts.group("number")),
        delays);
  }

  /**
   * Examples: {@code n1 to n2, 17: lost}; for a duplicate, {@code n1 to n2, 17: 0 us and 5200 us}.
   */
  public String label() {
    String effect =
        lateMicros.isEmpty()
            ? LOST
            : lateMicros.stream()
                .map(each -> each + UNIT)
                .collect(Collectors.joining(DELAY_SEPARATOR));
    return "%s to %s, %d: %s".formatted(source, target, number, effect);
  }
}
