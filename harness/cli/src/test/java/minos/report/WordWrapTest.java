package minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Wrapped text")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WordWrapTest {
  @Test
  void breaks_between_words_and_keeps_a_number_with_its_unit() {
    assertEquals(
        List.of("reads took 1.20 ms, and at most", "395 ms, of 40 in all"),
        WordWrap.wrap("reads took 1.20 ms, and at most 395 ms, of 40 in all", 35));
  }
}
