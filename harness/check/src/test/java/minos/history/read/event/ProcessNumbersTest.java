package minos.history.read.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class ProcessNumbersTest {
  private final ProcessNumbers numbers = new ProcessNumbers();

  @Test
  void a_number_gives_way_to_an_earlier_name() {
    assertEquals(0, numbers.ofName("setup"));
    int moved = numbers.ofNumber(0);

    assertNotEquals(0, moved);
    assertEquals(1, numbers.ofNumber(1));
    assertEquals(moved, numbers.ofNumber(0));
  }

  @Test
  void a_name_gives_way_to_an_earlier_number() {
    assertEquals(1, numbers.ofNumber(1));

    assertNotEquals(1, numbers.ofName("final"));
  }
}
