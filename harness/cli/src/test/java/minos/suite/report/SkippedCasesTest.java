package minos.suite.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SkippedCasesTest {

  private final List<SkippedCases> groups =
      SkippedCases.group(
          List.of(
              "--workload set: no such request",
              "no time",
              "--workload queue: one node",
              "--workload lock: no such request",
              "--workload set: no such request",
              "no time"));

  @Test
  void are_grouped_by_cause_with_the_largest_group_first() {
    assertEquals(
        List.of(
            "skipped 3: --workload lock, set: no such request",
            "skipped 2: no time",
            "skipped 1: --workload queue: one node"),
        groups.stream().map(SkippedCases::describe).toList());
  }

  @Test
  void are_all_counted_in_an_abbreviated_list() {
    assertEquals(groups, SkippedCases.abbreviate(groups, 3));
    assertEquals(
        List.of(groups.getFirst(), new SkippedCases(3, "2 other reasons; see summary.md")),
        SkippedCases.abbreviate(groups, 2));
  }
}
