package minos.run;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The ballast of a suite's later runs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BallastLimitsTest {
  private static final int MB = 1 << 20;

  private static Map<Integer, Long> runsBySize(int bytes, boolean suspectsCorruption) {
    var limits =
        new BallastLimits(
            OptionalInt.of(bytes),
            /* supportsDeletes= */ true,
            Optional.empty(),
            suspectsCorruption);
    return LongStream.range(0, 400)
        .mapToObj(seed -> limits.forLaterRun(new Seed(seed)).valueBytes().orElseThrow())
        .collect(groupingBy(size -> size, counting()));
  }

  @Test
  void has_large_values_in_a_quarter_of_them() {
    Map<Integer, Long> runs = runsBySize(MB, /* suspectsCorruption= */ false);

    assertEquals(Set.of(16 << 10, MB), runs.keySet());
    assertEquals(100, runs.getOrDefault(MB, 0L), 25);
  }

  @Test
  void always_has_a_size_that_came_back_damaged() {
    assertEquals(Map.of(MB, 400L), runsBySize(MB, /* suspectsCorruption= */ true));
  }

  @Test
  void stays_within_what_the_store_accepts() {
    assertEquals(Map.of(32, 400L), runsBySize(32, /* suspectsCorruption= */ false));
  }
}
