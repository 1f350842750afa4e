package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The filter before regular expressions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class KeywordFilterTest {
  private static final List<String> OF_PATTERNS =
      List.of(
          "ab", "ba", "aab", "a", "B", " ", "|", "?", "*", "+", "{0,2}", "{0}", "(", ")", "(?:",
          "(?!", "(?i)", "(?x)", "[", "]", "[^", "[ab]", ".", "\\b", "\\w", "\\\\", "\\|", "\\x61",
          "\\Q", "\\E", "^", "$");
  private static final List<String> OF_LINES = List.of("a", "b", "ab", "A", "B", " ", "|", "]");

  @ParameterizedTest(name = "{0} in {1}: {2}")
  @CsvSource(
      delimiter = ';',
      value = {
        "panic; it may panic; true",
        "panic; all is well; false",
        "(?i)panic|fatal; FATAL; true",
        "(?i)panic|fatal; fata; false",
        "java\\.lang\\.(Assertion|OutOfMemory)Error; started; false",
        "became (?<role>\\w+) in term (?<term>\\d+); became one of two; false",
        "colou?r; color; true",
        "panic|\\d; no keyword is needed; true"
      })
  void passes_only_lines_with_a_word_that_the_pattern_needs(
      String pattern, String line, boolean passes) {
    assertEquals(passes, KeywordFilter.prefilterFor(List.of(Pattern.compile(pattern))).test(line));
  }

  @Test
  void passes_every_line_that_a_random_pattern_finds() {
    Random random = new Random(1);
    int dropped = 0;
    for (int round = 0; round < 20_000; round++) {
      Pattern pattern;
      try {
        pattern = Pattern.compile(draw(OF_PATTERNS, random));
      } catch (PatternSyntaxException e) {
        continue;
      }
      Predicate<String> filter = KeywordFilter.prefilterFor(List.of(pattern));
      for (int each = 0; each < 10; each++) {
        String line = draw(OF_LINES, random);
        if (!filter.test(line)) {
          dropped++;
          assertEquals(0, pattern.matcher(line).results().count(), pattern + " in " + line);
        }
      }
    }
    assertTrue(dropped > 1_000, "only " + dropped + " lines were dropped");
  }

  private static String draw(List<String> parts, Random random) {
    StringBuilder text = new StringBuilder();
    for (int left = 1 + random.nextInt(6); left > 0; left--) {
      text.append(parts.get(random.nextInt(parts.size())));
    }
    return text.toString();
  }
}
