package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import minos.local.ResourceUse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The resources of a server")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ResourceGrowthTest {
  @ParameterizedTest
  @CsvSource({
    "10 60 110 160 210, 2",
    "10 300 300 301 302, 0",
    "10 20 30 40 50, 0",
    "900 950 1000 1050 1100, 0",
    "10, 0"
  })
  void are_mentioned_only_if_they_grow_steadily_and_much(String amounts, int phrases) {
    List<Long> samples = Stream.of(amounts.split(" ", -1)).map(Long::parseLong).toList();
    ResourceGrowth growth = new ResourceGrowth();
    for (int second = 0; second < 10; second++) {
      growth.add("n1", new ResourceUse(7, samples.getFirst(), 0));
    }
    samples.forEach(it -> growth.add("n1", new ResourceUse(7, it, 0)));
    samples.forEach(it -> growth.add("n2", new ResourceUse(8, 0, it)));
    assertEquals(phrases, growth.describe().size(), growth.describe()::toString);
  }

  @Test
  void do_not_include_the_memory_that_it_takes_while_it_starts() {
    ResourceGrowth growth = new ResourceGrowth();
    for (int second = 0; second < 12; second++) {
      growth.add("n1", new ResourceUse(7, 20L * second, 0));
    }
    assertEquals(List.of(), growth.describe());
  }
}
