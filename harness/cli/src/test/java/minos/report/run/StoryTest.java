package minos.report.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.DiskUse;
import minos.fault.FaultExposure;
import minos.report.FaultPeriod;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The story")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoryTest {
  private static final DiskUse LOSS =
      new DiskUse(
          "{data}",
          9,
          OptionalLong.of(4),
          0,
          List.of("wal"),
          List.of(),
          Optional.empty(),
          /* isOnlyPosix= */ false);
  private static final long SECOND = 1_000_000_000;

  /** Its contradiction lasts from 12 s to 14.2 s. */
  private static final Timeline SAMPLE = SampleReports.staleRead().timeline();

  @Test
  void has_healed_faults_and_the_state_of_each_node() {
    Story story = story(40);

    assertEquals(
        List.of(
            "kill at 10: [down, up]",
            "end of kill: [up, up]",
            "kill at 12: [up, down]",
            "end of kill: [up, up]"),
        story.events().stream()
            .filter(event -> event.description().contains("kill"))
            .map(event -> event.description() + ": " + event.states())
            .toList());
    assertEquals(Optional.empty(), story.omissionNote());
  }

  @Test
  void keeps_the_operations_and_says_what_it_has_left_out() {
    int operations = SAMPLE.contradiction().orElseThrow().operations().size();

    Story story = story(operations + 1);

    assertEquals(3, story.omittedCount());
    assertEquals(Story.Kind.REFUSED_OPERATION, story.events().getLast().kind());
  }

  @Test
  void of_a_failed_server_has_the_faults_around_its_last_answer() {
    assertEquals(List.of("kill at 10", "kill at 12"), faultsAround(OptionalLong.of(11 * SECOND)));
    assertEquals(List.of(), faultsAround(OptionalLong.empty()));
  }

  @Test
  void names_the_files_that_its_power_losses_have_changed() {
    assertLinesMatch(
        List.of("at 10.000 s, n1 .*not synced: wal", "at 12.000 s, .*"),
        story(40).powerLossNotes());
  }

  private static List<String> faultsAround(OptionalLong failure) {
    List<FaultPeriod> faults = List.of(kill(2), kill(10), kill(12), kill(20));
    Timeline timeline = new Timeline(List.of(), Optional.empty(), faults, List.of(), 0, failure);
    return Story.of(timeline, 40).events().stream()
        .filter(event -> event.kind() == Story.Kind.FAULT)
        .map(Story.Event::description)
        .toList();
  }

  private static Story story(int eventsMax) {
    List<NodeStates> nodes = List.of(down("n1", 10), down("n2", 12));
    Timeline timeline =
        new Timeline(
            SAMPLE.spans(),
            SAMPLE.contradiction(),
            List.of(kill(2), kill(10), kill(12), kill(20)),
            nodes,
            0,
            OptionalLong.empty());
    return Story.of(timeline, eventsMax);
  }

  private static NodeStates down(String node, long second) {
    return new NodeStates(
        node,
        List.of(
            new NodeStates.StatePeriod(
                NodeStates.State.DOWN, second * SECOND, (second + 1) * SECOND, "")));
  }

  private static FaultPeriod kill(long second) {
    return new FaultPeriod(
        "kill",
        "kill at " + second,
        second * SECOND,
        second * SECOND,
        (second + 1) * SECOND,
        new FaultPeriod.Proof(true, true, true, List.of("n1: GONE", LOSS.describe("n1"))),
        FaultExposure.FULL);
  }
}
