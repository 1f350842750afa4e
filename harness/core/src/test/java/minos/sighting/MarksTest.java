package minos.sighting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A mark")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MarksTest {
  @Test
  void comes_back_as_its_value() {
    List<Object> values = List.of(0L, 1L, 99_999L, 100_000L, -3L, "text", Set.of(57L));

    assertEquals(List.of(731_900_057L, 0L), Marks.toWire(List.of(57L, 0L)));
    assertEquals(values, Marks.fromWire(Marks.toWire(values)));
  }

  @Test
  void that_has_lost_its_first_digits_is_another_value() {
    assertEquals(
        List.of(56L, "57 instead of 731900057"), Marks.fromWire(List.of(731_900_056L, 57L)));
  }

  @Test
  void may_come_back_with_an_exponent() {
    assertEquals(
        List.of(57L, 50L, 57L, "7.319000575E8"),
        Marks.fromWire(List.of("7.31900057e+08", "7.3190005E8", 731_900_057d, "7.319000575E8")));
  }
}
