package minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The numbering of values")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ValuesTest {
  @Test
  void gives_equal_values_one_number_and_others_others() {
    Values values = new Values();
    List<Integer> numbers = AnyHistory.VALUES.stream().map(values::of).toList();

    assertEquals(AnyHistory.VALUES.size(), numbers.stream().distinct().count());
    assertEquals(numbers, AnyHistory.VALUES.stream().map(values::of).toList());
    assertEquals(numbers, AnyHistory.VALUES.stream().map(values::find).toList());
    assertEquals(AnyHistory.VALUES, numbers.stream().map(values::get).toList());
    assertEquals(Values.NONE, values.find(8L));
    assertNotEquals(values.ofPair(Values.NIL, 5), values.ofNumber(5));
    assertEquals(Values.NONE, values.find(List.of(8L, 9L)));
  }

  @Test
  void knows_whether_a_list_begins_with_a_list() {
    List<Object> step = List.of("w", "x", 1L);
    for (List<?> transaction : List.of(List.of(step), List.of(step, step))) {
      Values values = new Values();
      List.of(step, List.of(), List.of(1L), List.of(1L, step)).forEach(values::of);
      assertFalse(values.hasNestedLists());

      values.of(transaction);

      assertTrue(values.copy().hasNestedLists());
    }
  }
}
