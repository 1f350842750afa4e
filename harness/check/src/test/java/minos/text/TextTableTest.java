package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A text table")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TextTableTest {
  @Test
  void has_columns_as_wide_as_their_widest_cells_and_none_without_values() {
    assertEquals(
        List.of("node  role", "n1    leader", "n2"),
        TextTable.formatRows(
            List.of(
                List.of("node", "error", "role"),
                List.of("n1", "", "leader"),
                List.of("n2", "", ""))));
  }

  @Test
  void aligns_columns_of_negative_width_to_the_right() {
    TextTable table = new TextTable(4, -5, 0);

    assertEquals("a        12  b", table.formatRow("a", 12, "b"));
    assertEquals("longer  123456  b", table.formatRow("longer", 123456, "b"));
  }
}
