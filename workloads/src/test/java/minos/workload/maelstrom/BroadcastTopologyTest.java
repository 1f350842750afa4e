package minos.workload.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The topology of a broadcast")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BroadcastTopologyTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "grid,  '{a=[b, d], b=[a, c, e], c=[b], d=[e, a], e=[d, b]}'",
    "line,  '{a=[b], b=[a, c], c=[b, d], d=[c, e], e=[d]}'",
    "tree,  '{a=[b, c], b=[a, d, e], c=[a], d=[b], e=[b]}'",
    "tree3, '{a=[b, c, d], b=[a, e], c=[a], d=[a], e=[b]}'",
    "tree4, '{a=[b, c, d, e], b=[a], c=[a], d=[a], e=[a]}'",
    "total, '{a=[b, c, d, e], b=[a, c, d, e], c=[a, b, d, e], d=[a, b, c, e], e=[a, b, c, d]}'",
  })
  void names_the_neighbors_of_each_node(String name, String neighbors) {
    assertEquals(
        neighbors,
        BroadcastTopology.named(Optional.of(name))
            .neighbors(List.of("a", "b", "c", "d", "e"))
            .toString());
  }

  @Test
  void is_a_grid_by_default() {
    assertEquals(BroadcastTopology.GRID, BroadcastTopology.named(Optional.empty()));
  }

  @Test
  void that_does_not_exist_is_refused_with_those_that_do() {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class, () -> BroadcastTopology.named(Optional.of("ring")));

    assertEquals(
        "unknown topology 'ring' (known: grid, line, tree, tree2, tree3, tree4, total)",
        refused.getMessage());
  }
}
