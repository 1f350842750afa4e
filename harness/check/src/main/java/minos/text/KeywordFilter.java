package minos.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Tests whether a line contains any of the keywords, ignoring case. Used as a fast prefilter before
 * running regexes on each log line.
 */
public final class KeywordFilter implements Predicate<String> {
  /** Matches single-character escapes, but not longer ones such as <code>\x41</code>. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\[bBdDsSwW\\W]");

  private static final Pattern CHARACTER_CLASS = Pattern.compile("\\[[^\\[\\]]+]");
  private static final Pattern INNERMOST_GROUP = Pattern.compile("\\([^()]*\\)");

  /** Matches a character with a quantifier that may allow zero repetitions, such as {@code s?}. */
  private static final Pattern OPTIONAL_ATOM = Pattern.compile("[^|](?:[?*]|\\{[^}]*})+");

  private static final Pattern NON_LITERAL = Pattern.compile("[^\\w :=-]");

  /**
   * Matches regex syntax that keyword extraction cannot handle: nested character classes, and the
   * flags x, u and U.
   */
  private static final Pattern UNSUPPORTED_SYNTAX = Pattern.compile("[\\[\\]]|\\(\\?[\\w-]*[xuU]");

  /** The number of low bits that upper- and lowercase ASCII letters share. */
  private static final int LETTER_BITS = 5;

  private static final int LETTER_MASK = (1 << LETTER_BITS) - 1;

  private final String[] words;

  /** Marks the first two characters of each keyword; indexed by {@link #pairIndex}. */
  private final boolean[] keywordPrefixes = new boolean[1 << (2 * LETTER_BITS)];

  /**
   * Creates a filter.
   *
   * @param words the keywords, each at least two characters long
   */
  public KeywordFilter(String... words) {
    this.words = words.clone();
    for (String word : words) {
      keywordPrefixes[pairIndex(word.charAt(0), word.charAt(1))] = true;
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
   * Returns the longest required literal of each top-level alternative, ignoring groups; "" if
   * unknown. Example: {@code disk (is )?full|panic} gives "disk " and "panic".
   */
  private static List<String> keywords(Pattern pattern) {
    // Replace everything that is not a required literal with a dot.
    String simplified = ESCAPE.matcher(pattern.pattern()).replaceAll(".");
    boolean hasUnknownEscape = simplified.contains("\\");
    simplified = CHARACTER_CLASS.matcher(simplified).replaceAll(".");
    boolean hasUnknownFlag = (pattern.flags() & ~Pattern.CASE_INSENSITIVE) != 0;
    if (hasUnknownEscape || UNSUPPORTED_SYNTAX.matcher(simplified).find() || hasUnknownFlag) {
      return List.of("");
    }
    while (INNERMOST_GROUP.matcher(simplified).find()) {
      simplified = INNERMOST_GROUP.matcher(simplified).replaceAll(".");
    }
    simplified = OPTIONAL_ATOM.matcher(simplified).replaceAll(".");
    List<String> words = new ArrayList<>();
    for (String alternative : simplified.split("\\|", -1)) {
      boolean hasUnparsedQuantifier = alternative.contains("{");
      words.add(
          NON_LITERAL
              .splitAsStream(hasUnparsedQuantifier ? "" : alternative)
              .max(Comparator.comparingInt(String::length))
              .orElse(""));
    }
    return List.copyOf(words);
  }

  private static int pairIndex(char first, char second) {
    return ((first & LETTER_MASK) << LETTER_BITS) | (second & LETTER_MASK);
  }

  @Override
  public boolean test(String line) {
    return words.length > 0 && indexIn(line, 0) >= 0;
  }

  /** Where the first keyword at or after an index begins; -1 if there is none. */
  public int indexIn(String text, int from) {
    char previous = 0;
    for (int at = from; at < text.length(); at++) {
      char current = text.charAt(at);
      if (keywordPrefixes[pairIndex(previous, current)] && at > from && hasWordAt(text, at - 1)) {
        return at - 1;
      }
      previous = current;
    }
    return -1;
  }

  private boolean hasWordAt(String line, int at) {
    for (String word : words) {
      if (line.regionMatches(/* ignoreCase= */ true, at, word, 0, word.length())) {
        return true;
      }
    }
    return false;
  }
}
