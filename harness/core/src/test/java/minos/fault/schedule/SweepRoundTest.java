package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.ErrorPath.Answer;
import minos.cluster.SeenErrorPath;
import minos.cluster.SeenErrorPath.Occasion;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A round of the sweep")
class SweepRoundTest {
  private static final String FAULTS = "crash-at-call,power-loss-at-call,error-at-call,power-loss";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SHORT_WRITE | error-at-call leader, restart, kill leader, start",
        "KILL_AFTER | crash-at-call leader, restart, power-loss leader, start",
        "NO_SPACE | error-at-call leader, restart",
        "POWER_LOSS | power-loss-at-call leader, restart"
      })
  void restarts_a_single_server_twice_only_if_the_harm_needs_that(Answer answer, String steps) {
    assertEquals(Set.of(steps), rounds(FAULTS + ",kill", view(1, "n1", path(answer, 0, 0))));
  }

  @ParameterizedTest
  @EnumSource(names = {"FAILED_SYNC", "SHORT_WRITE", "NO_SPACE", "FULL_DISK", "IO_ERROR"})
  void cuts_off_the_other_holder_before_the_struck_replica_returns(Answer error) {
    assertEquals(
        Set.of(
            "partition follower, error-at-call follower, partition leader, restart, stop-partition,"
                + " stop-partition"),
        rounds(FAULTS + ",partition", view(3, "n2", path(error, 0, 0))));
  }

  @Test
  void lets_a_replica_write_behind_a_torn_record_while_the_third_node_still_lags() {
    assertEquals(
        Set.of(
            "partition follower, power-loss-at-call leader, restart, kill leader, partition"
                + " follower, start, stop-partition, stop-partition"),
        rounds(FAULTS + ",partition,kill", view(3, "n1", path(Answer.TORN_WRITE, 0, 0))));
  }

  @Test
  void gives_each_answer_once_before_it_repeats_one() {
    List<SeenErrorPath> paths =
        new ArrayList<>(Stream.of(Answer.values()).map(it -> path(it, 0, 0)).toList());
    List<Answer> given = new ArrayList<>();
    for (int round = 0; round < Answer.values().length; round++) {
      Answer answer = Answer.of(firstFault(FAULTS, paths)).orElseThrow();
      given.add(answer);
      paths.set(paths.indexOf(path(answer, 0, 0)), path(answer, 1, 0));
      paths.add(new SeenErrorPath(new ErrorPath("other", answer), Occasion.REPEATEDLY, 0, 0));
    }

    assertEquals(List.of(Answer.values()), given);
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL_DISK", "IO_ERROR", "KILL_BEFORE"})
  void gives_a_variant_again_only_after_the_plain_answers(Answer variant) {
    List<SeenErrorPath> paths =
        List.of(
            path(variant, 1, 0),
            path(Answer.NO_SPACE, 5, 0),
            new SeenErrorPath(new ErrorPath("other", variant), Occasion.REPEATEDLY, 0, 0),
            new SeenErrorPath(
                new ErrorPath("rare", Answer.NO_SPACE), Occasion.ONCE_PER_START, 0, 0));

    assertEquals(Optional.of(Answer.NO_SPACE), Answer.of(firstFault(FAULTS, paths)));
  }

  @Test
  void restarts_the_server_for_a_call_that_it_has_missed_and_gives_up_after_the_second_miss() {
    SeenErrorPath tried = path(Answer.FAILED_SYNC, 1, 0);

    assertEquals(
        "restart; before 'x'; hold 0 ms; no space",
        firstFault(FAULTS, List.of(tried, path(Answer.NO_SPACE, 0, 1))).withKind("x").label());
    assertEquals(
        CallPoint.Action.FAILED_SYNC,
        firstFault(FAULTS, List.of(tried, path(Answer.NO_SPACE, 0, 2))).action());
  }

  @ParameterizedTest
  @CsvSource({"write log after fsync, true", "fsync log after write, false"})
  void cuts_the_power_after_a_full_disk_unless_a_sync_met_it(String kind, boolean cutsPower) {
    CallPoint fault = firstFault(FAULTS, List.of(path(Answer.NO_SPACE, 0, 0)));

    assertEquals(cutsPower, fault.withKind(kind).endsInPowerLoss());
  }

  @ParameterizedTest
  @CsvSource({"FULL_DISK, true", "NO_SPACE, false"})
  void keeps_only_a_full_disk_until_a_client_has_an_answer(Answer error, boolean waits) {
    List<RoundStep> steps = draw(FAULTS, view(1, "n1", path(error, 0, 0))).toList().getFirst();

    assertEquals(
        waits,
        steps.contains(new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.ANY_ANSWER)));
  }

  @Test
  void fails_no_sync_unless_it_may_cut_the_power() {
    List<SeenErrorPath> paths =
        List.of(path(Answer.FAILED_SYNC, 0, 0), path(Answer.NO_SPACE, 5, 0));

    assertEquals(CallPoint.Action.FAIL, firstFault("error-at-call", paths).action());
  }

  @ParameterizedTest(name = "{0} nodes, in a suite: {1}, {2} paths with {3} hits and {4} misses")
  @CsvSource({
    "1, true, 100, 0, 1, true",
    "1, true, 101, 0, 0, false",
    "1, true, 5, 1, 0, false",
    "1, true, 5, 0, 2, false",
    "1, false, 5, 0, 0, false",
    "3, true, 5, 0, 0, false"
  })
  void makes_the_run_of_a_small_single_server_in_a_suite_go_on_while_a_path_is_untried(
      int nodes, boolean isInSuite, int paths, int hits, int misses, boolean goesOn) {
    SeenErrorPath[] all =
        Collections.nCopies(paths, path(Answer.KILL_AFTER, hits, misses))
            .toArray(SeenErrorPath[]::new);
    StoreView view = view(nodes, isInSuite ? Set.of(BuiltInFaultType.KILL) : Set.of(), "n1", all);
    List<Fault> faults = List.of(Fault.onNodes(BuiltInFaultType.CRASH_AT_CALL, List.of("n1")));

    assertEquals(
        goesOn,
        new DenseRounds(faults, view.roles(), new Seed(1), PastRounds.NONE)
            .hasPendingFaults(view, RoundPosition.atStartOf(List.of())));
  }

  private static SeenErrorPath path(Answer answer, int hits, int misses) {
    return new SeenErrorPath(new ErrorPath("a call", answer), Occasion.REPEATEDLY, hits, misses);
  }

  private static StoreView view(int nodes, String node, SeenErrorPath... paths) {
    return view(nodes, /* testedInSuite= */ Set.of(), node, paths);
  }

  private static StoreView view(
      int nodes, Set<FaultType> testedInSuite, String node, SeenErrorPath... paths) {
    StoreView plain = RoundSamples.view(nodes, Map.of(), /* failoverNanos= */ 1);
    return new StoreView(
        plain.roles(),
        plain.leader(),
        plain.events(),
        plain.activeFaults(),
        plain.failoverNanos(),
        new StoreView.TestCoverage(
            List.of(), OpeningCoverage.NONE, Map.of(), testedInSuite, Map.of(node, List.of(paths))),
        plain.bounds());
  }

  private static Stream<List<RoundStep>> draw(String faults, StoreView view) {
    return RoundSamples.draw(
        faults, view, (targets, steps) -> new SweepRound(targets, steps).draw());
  }

  private static Set<String> rounds(String faults, StoreView view) {
    return draw(faults, view)
        .map(steps -> RoundSamples.describeSteps(steps, view))
        .collect(Collectors.toSet());
  }

  private static CallPoint firstFault(String faults, List<SeenErrorPath> paths) {
    StoreView view = view(1, "n1", paths.toArray(SeenErrorPath[]::new));
    var inject = (RoundStep.Inject) draw(faults, view).findFirst().orElseThrow().getFirst();
    var fault = (Fault.Resolved) inject.faultFactory().apply(view, 1L);
    return fault.value().callPoints().findFirst().orElseThrow();
  }
}
