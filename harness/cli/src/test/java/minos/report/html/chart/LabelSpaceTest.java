package minos.report.html.chart;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import minos.report.picture.LabelSpace;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The space for labels")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LabelSpaceTest {
  private final LabelSpace space = new LabelSpace();

  @Test
  void is_given_to_one_label_only() {
    assertTrue(space.tryReserve(0, 10, 50));

    assertFalse(space.tryReserve(0, 49, 60));
    assertTrue(space.tryReserve(0, 50, 60), "beside the first");
    assertTrue(space.tryReserve(1, 10, 50), "in another lane");
  }

  @Test
  void leaves_out_bars() {
    space.reserve(0, 20, 30);

    assertFalse(space.tryReserve(0, 0, 25));
    assertTrue(space.tryReserve(0, 0, 20));
  }
}
