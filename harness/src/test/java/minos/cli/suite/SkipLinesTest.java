package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SkipLinesTest {
  @Test
  void merge_only_the_values_that_are_refused_for_the_same_cause() {
    assertEquals(
        List.of(
            "skipped 3: --workload lock, set: no such request",
            "skipped 1: --workload queue: one node",
            "skipped 2: no time"),
        SkipLines.of(
            List.of(
                "--workload set: no such request",
                "no time",
                "--workload queue: one node",
                "--workload lock: no such request",
                "--workload set: no such request",
                "no time")));
  }
}
