package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.report.run.SampleReports;
import minos.run.FaultPlan;
import minos.run.PartSeeds;
import minos.run.PartSeeds.Part;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A search with feedback")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FeedbackSearchTest {
  private final FeedbackSearch search = new FeedbackSearch(EnumSet.allOf(Part.class));

  @Test
  void varies_each_part_of_a_run_that_reached_something_new() {
    search.add(search.next(fresh(1)), Set.of("kill > election"));

    assertEquals(
        Set.of(
            new PartSeeds(Map.of(Part.NETWORK, 2L)),
            new PartSeeds(Map.of(Part.OPERATIONS, 4L)),
            new PartSeeds(Map.of(Part.FAULTS, 6L))),
        variationsOfFirst(search));
  }

  @Test
  void varies_only_the_parts_that_it_may() {
    FeedbackSearch ofFaults = new FeedbackSearch(Set.of(Part.FAULTS));
    ofFaults.add(ofFaults.next(fresh(1)), Set.of("kill > election"));

    assertEquals(Set.of(new PartSeeds(Map.of(Part.FAULTS, 2L))), variationsOfFirst(ofFaults));
  }

  @Test
  void makes_a_new_run_if_the_last_ones_reached_nothing_new() {
    search.add(search.next(fresh(1)), Set.of());
    minos.run.Test second = fresh(2);

    assertSame(second, search.next(second));
  }

  @Test
  void makes_every_second_run_a_new_one() {
    search.add(search.next(fresh(1)), Set.of("kill > election"));
    search.add(search.next(fresh(2)), Set.of("kill > snapshot"));
    minos.run.Test third = fresh(3);

    assertSame(third, search.next(third));
  }

  @Test
  void can_vary_a_part_only_if_its_seed_has_an_effect_and_was_not_chosen() {
    assertEquals(EnumSet.allOf(Part.class), variableParts(World.SIM, List.of("kill"), Map.of()));
    assertEquals(
        Set.of(Part.FAULTS, Part.OPERATIONS),
        variableParts(World.PROCESS, List.of("kill"), Map.of()));
    assertEquals(Set.of(Part.OPERATIONS), variableParts(World.DOCKER, List.of(), Map.of()));
    assertEquals(
        Set.of(Part.OPERATIONS),
        variableParts(World.PROCESS, List.of("kill"), Map.of(Part.FAULTS, 7L)));
  }

  /** The seeds of the next runs that vary the one with the seed 1. */
  private static Set<PartSeeds> variationsOfFirst(FeedbackSearch search) {
    return Set.copyOf(
        Stream.of(2, 3, 4, 5, 6, 7)
            .map(seed -> search.next(fresh(seed)))
            .filter(test -> test.seed() == 1)
            .map(minos.run.Test::partSeeds)
            .toList());
  }

  private static Set<Part> variableParts(World world, List<String> faults, Map<Part, Long> chosen) {
    return FeedbackSearch.variableParts(
        new minos.run.Test(
            new Deployment("a store", world, 3, List.of(), ""),
            SampleReports.TEST.clients(),
            new FaultPlan(faults, Optional.empty(), FaultTiming.DEFAULT),
            SampleReports.TEST.time(),
            1,
            new PartSeeds(chosen)));
  }

  private static minos.run.Test fresh(long seed) {
    return SampleReports.TEST.withSeed(seed);
  }
}
