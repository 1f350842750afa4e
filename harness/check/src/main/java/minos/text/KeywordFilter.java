package minos.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Tests whether a line contains any of the keywords, ignoring case. It is much faster than a
 * regular expression, so it serves as a prefilter for patterns that are applied to each line of a
 * log.
 */
public final class KeywordFilter implements Predicate<String> {
  /** Matches single-character escapes, but not longer ones such as <code>\x41</code>. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\[bBdDsSwW\\W]");

  private static final Pattern CHARACTER_CLASS = Pattern.compile("\\[[^\\[\\]]+]");
  private static final Pattern GROUP = Pattern.compile("\\([^()]*\\)");
  private static final Pattern OPTIONAL = Pattern.compile("[^|](?:[?*]|\\{[^}]*})+");
  private static final Pattern NON_LITERAL = Pattern.compile("[^\\w :=-]");

  /** Matches leftover brackets of nested character classes, and flags that affect literals. */
  private static final Pattern UNSUPPORTED_SYNTAX = Pattern.compile("[\\[\\]]|\\(\\?[\\w-]*[xuU]");

  /** The bits of an ASCII letter that are the same in both cases. */
  private static final int LETTER_BITS = 5;

  private static final int LETTER_MASK = (1 << LETTER_BITS) - 1;

  private final String[] words;

  /**
   * Whether a keyword may start with a pair of characters, indexed by the case-independent bits of
   * the pair.
   */
  private final boolean[] startPairs = new boolean[1 << (2 * LETTER_BITS)];

  /**
   * Creates a filter.
   *
   * @param words the keywords, each at least two characters long
   */
  public KeywordFilter(String... words) {
    this.words = words.clone();
    for (String word : words) {
      startPairs[pairIndex(word.charAt(0), word.charAt(1))] = true;
    }
  }

  /**
   * Returns a filter that accepts every line that a pattern could match. If any pattern has no
   * required literal, it accepts all lines.
   */
  public static Predicate<String> prefilterFor(List<Pattern> patterns) {
    List<String> words = patterns.stream().flatMap(it -> keywords(it).stream()).toList();
    if (words.stream().anyMatch(word -> word.length() < 2)) {
      return line -> true;
    }
    return new KeywordFilter(words.toArray(String[]::new));
  }

  /**
   * For each regex alternative, returns its longest required literal outside groups; an empty
   * string means unknown.
   */
  private static List<String> keywords(Pattern pattern) {
    String rest = ESCAPE.matcher(pattern.pattern()).replaceAll(".");
    boolean hasOtherEscape = rest.contains("\\");
    rest = CHARACTER_CLASS.matcher(rest).replaceAll(".");
    if (hasOtherEscape
        || UNSUPPORTED_SYNTAX.matcher(rest).find()
        || (pattern.flags() & ~Pattern.CASE_INSENSITIVE) != 0) {
      return List.of("");
    }
    while (GROUP.matcher(rest).find()) {
      rest = GROUP.matcher(rest).replaceAll(".");
    }
    List<String> words = new ArrayList<>();
    for (String alternative : OPTIONAL.matcher(rest).replaceAll(".").split("\\|", -1)) {
      words.add(
          NON_LITERAL
              .splitAsStream(alternative.contains("{") ? "" : alternative)
              .max(Comparator.comparingInt(String::length))
              .orElse(""));
    }
    return words;
  }

  private static int pairIndex(char first, char second) {
    return ((first & LETTER_MASK) << LETTER_BITS) | (second & LETTER_MASK);
  }

  @Override
  public boolean test(String line) {
    int length = words.length == 0 ? 0 : line.length();
    char previous = 0;
    for (int at = 0; at < length; at++) {
      char next = line.charAt(at);
      if (startPairs[pairIndex(previous, next)] && hasWordAt(line, at - 1)) {
        return true;
      }
      previous = next;
    }
    return false;
  }

  private boolean hasWordAt(String line, int at) {
    for (String word : words) {
      if (line.regionMatches(true, at, word, 0, word.length())) {
        return true;
      }
    }
    return false;
  }
}
