package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Runs in parallel")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunSeriesTest {
  @ParameterizedTest(name = "{0} threads")
  @ValueSource(ints = {1, 2, 8})
  void are_planned_with_the_same_results_whatever_the_number_of_threads(int threads)
      throws Exception {
    List<Integer> known = new ArrayList<>();
    List<Integer> knownToEach = new ArrayList<>();

    new RunSeries()
        .runAll(
            IntStream.range(0, 6)
                .mapToObj(run -> knownToEach.add(known.size()) ? run : -1)
                .iterator(),
            3,
            threads,
            run -> run * 10,
            known::add);

    assertEquals(List.of(0, 0, 0, 1, 2, 3), knownToEach);
    assertEquals(List.of(0, 10, 20, 30, 40, 50), known);
  }
}
