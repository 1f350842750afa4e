package minos.cli.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Damages a history at random: its bytes, its words, or its lines. Most results still parse. */
final class HistoryMutator {
  private static final Pattern WORD =
      Pattern.compile("-?\\d+|:?[A-Za-z][\\w?-]*|\"[^\"\\n]*\"|\\[[^\\[\\]\\n]*]|\\{[^{}\\n]*}");

  private static final List<String> ODD =
      List.of(
          "nil",
          "null",
          "[]",
          "{}",
          "\"\"",
          "-1",
          "0",
          "1",
          "true",
          "false",
          "1.5",
          "1e400",
          "2147483647",
          "9223372036854775807",
          "-9223372036854775808",
          "99999999999999999999",
          "[nil]",
          "[null]",
          "[1,1,1]",
          "[[]]",
          "[nil nil]",
          "\"%s\"",
          "\"\\u0000\"",
          "[".repeat(400) + "]".repeat(400));

  private static final List<String> TYPES = List.of("ok", "fail", "info");

  private HistoryMutator() {}

  /** The text has one character for each byte. */
  static String mutate(String text, SplittableRandom random) {
    if (text.isEmpty()) {
      return text;
    }
    int at = random.nextInt(text.length());
    return switch (random.nextInt(12)) {
      case 0 ->
          text.substring(0, at)
              + (char) random.nextInt(256)
              + text.substring(at + random.nextInt(2));
      case 1 -> text.substring(0, at);
      case 2, 3 -> withOtherLines(text, random);
      case 4 ->
          text.substring(0, at) + text.substring(at).replaceFirst("\\bok\\b", pick(TYPES, random));
      default -> withOtherWord(text, random);
    };
  }

  private static String withOtherLines(String text, SplittableRandom random) {
    List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
    int one = random.nextInt(lines.size());
    int other = random.nextInt(lines.size());
    switch (random.nextInt(3)) {
      case 0 -> lines.remove(one);
      case 1 -> lines.add(one, lines.get(other));
      default -> Collections.swap(lines, one, other);
    }
    return String.join("\n", lines);
  }

  /** Replaces a word, once or everywhere, by an odd value or by another word of the text. */
  private static String withOtherWord(String text, SplittableRandom random) {
    Matcher word = WORD.matcher(text);
    String other =
        random.nextBoolean() && word.find(random.nextInt(text.length()))
            ? word.group()
            : pick(ODD, random);
    int value = text.indexOf("alue", random.nextInt(text.length()));
    int from =
        value < 0 || random.nextInt(4) == 0
            ? random.nextInt(text.length())
            : value + 5 + random.nextInt(12);
    if (!word.find(Math.min(from, text.length()))) {
      return text;
    }
    return random.nextInt(4) == 0
        ? text.replace(word.group(), other)
        : text.substring(0, word.start()) + other + text.substring(word.end());
  }

  static <T> T pick(List<T> some, SplittableRandom random) {
    return some.get(random.nextInt(some.size()));
  }
}
