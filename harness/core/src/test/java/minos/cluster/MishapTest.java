package minos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A mishap of a message")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MishapTest {
  @Test
  void is_read_as_it_is_written() {
    Mishap lost = new Mishap("n1", "n2", 17, List.of());
    Mishap doubled = new Mishap("n3", "n1", 2, List.of(900L, 5200L));

    assertEquals("n1 to n2, 17: lost", lost.label());
    assertEquals("n3 to n1, 2: 900 us and 5200 us", doubled.label());
    assertEquals(lost, Mishap.parse(lost.label()));
    assertEquals(doubled, Mishap.parse(doubled.label()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n1 to n2: lost", "n1 to n2, 17: found", "n1 to n2, 17: 5 us and"})
  void that_is_none_is_refused(String text) {
    assertThrows(IllegalArgumentException.class, () -> Mishap.parse(text));
  }
}
