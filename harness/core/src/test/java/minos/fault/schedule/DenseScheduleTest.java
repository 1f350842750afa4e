package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent.Kind;
import minos.cluster.capability.StoreVariants;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.FaultTrigger;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The dense schedule")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DenseScheduleTest {

  private static final long MILLISECOND = 1_000_000;
  private static final long MINUTE = 60_000 * MILLISECOND;
  private static final String FAULTS =
      "partition,partition-reject,packets-delay,kill,pause,disk-flip-log";

  /**
   * A store that elects a leader, and acknowledges a write, some time after the schedule has begun
   * to wait for it.
   */
  private static List<Next> steps(String faults, int nodes, long electionNanos, long seed) {
    return steps(faults, nodes, electionNanos, seed, Map.of());
  }

  private static List<Next> steps(
      String faults,
      int nodes,
      long electionNanos,
      long seed,
      Map<Kind, StoreView.SeenEvent> earlier) {

    List<NamedFaults> kinds = NamedFaults.parse(faults, new FaultSupport(nodes, Map.of()));
    List<NamedFaults> untested = new ArrayList<>(kinds);

    FaultSchedule schedule =
        DenseRounds.schedule(
            kinds, Roles.singleRole(Deployment.nodeNames(nodes)), Optional.empty(), new Seed(seed));
    Map<Kind, StoreView.SeenEvent> events = new EnumMap<>(Kind.class);
    events.putAll(earlier);
    List<Next> steps = new ArrayList<>();
    for (long now = 0; now < MINUTE; ) {
      Next next =
          schedule
              .withView(
                  new StoreView(
                      Roles.singleRole(Deployment.nodeNames(nodes)),
                      Optional.of("n2"),
                      Map.copyOf(events),
                      List.of(),
                      6 * electionNanos,
                      new StoreView.TestCoverage(
                          List.copyOf(untested),
                          new OpeningCoverage(
                              steps.stream().anyMatch(Next.Begin.class::isInstance), 0),
                          Map.of(),
                          Set.of(),
                          Map.of()),
                      FaultBounds.NONE))
              .next(now);
      steps.add(next);
      switch (next) {
        case Next.Begin begin -> {
          untested.removeIf(kind ->
              begin.action() instanceof FaultAction.Inject inject && kind.covers(inject.fault()));
          schedule = begin.remaining();
          now += MILLISECOND;
        }
        case Next.WaitForTime wait -> {
          schedule = wait.remaining();
          now = wait.untilNanos();
        }
        case Next.WaitForEvent await -> {
          schedule = await.remaining();
          now += await.event() == Kind.LEADER ? electionNanos : electionNanos / 10;
          events.put(await.event(), new StoreView.SeenEvent("n2", now, now));
        }
        case Next.Done done -> throw new AssertionError("it has ended");
      }
    }
    return steps;
  }

  private static List<FaultAction> actions(
      String faults, int nodes, long electionNanos, long seed) {
    return steps(faults, nodes, electionNanos, seed).stream()
        .filter(Next.Begin.class::isInstance)
        .map(step -> ((Next.Begin) step).action())
        .toList();
  }

  private static List<FaultAction.Inject> injections(List<FaultAction> actions) {
    return actions.stream()
        .filter(FaultAction.Inject.class::isInstance)
        .map(FaultAction.Inject.class::cast)
        .toList();
  }

  @Test
  void gives_a_fast_store_many_faults_and_a_slow_one_few() {
    assertTrue(injections(actions(FAULTS, 3, 250 * MILLISECOND, 1)).size() >= 100);
    assertTrue(injections(actions(FAULTS, 3, 5_000 * MILLISECOND, 1)).size() <= 20);
  }

  @Test
  void gives_a_slow_store_the_faults_without_which_its_run_cannot_pass() {
    String faults = FAULTS + ",crash-at-call,power-loss,members-remove";
    Map<Kind, StoreView.SeenEvent> ballast =
        Map.of(Kind.BALLAST, new StoreView.SeenEvent("n2", 0, 0));
    for (long seed = 1; seed <= 50; seed++) {
      List<String> types =
          steps(faults, 3, 1_500 * MILLISECOND, seed, ballast).stream()
              .map(step ->
                  step instanceof Next.Begin begin
                          && begin.action() instanceof FaultAction.Inject inject
                      ? inject.fault().type().label()
                      : "")
              .toList();
      assertTrue(
          types.containsAll(List.of("members-remove", "disk-flip-log", "packets-delay")),
          "seed " + seed);
    }
  }

  @Test
  void gives_a_slow_store_mostly_partitions_that_it_notices_without_a_timeout() {
    assertTrue(shareOfResets(250 * MILLISECOND) < 0.5);
    assertTrue(shareOfResets(1_000 * MILLISECOND) > 0.6);
  }

  private static double shareOfResets(long electionNanos) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(seed -> injections(actions("partition,partition-reject", 3, electionNanos, seed)))
        .flatMap(List::stream)
        .mapToInt(it -> it.fault().type() == BuiltInFaultType.PARTITION_REJECT ? 1 : 0)
        .average()
        .orElseThrow();
  }

  @Test
  void lets_a_single_server_serve_for_as_long_as_it_took_to_recover() {
    // Each write comes after a second, so a minute has room for 30 recoveries and not for 60.
    int crashes = injections(actions("crash-at-call", 1, 10_000 * MILLISECOND, 1)).size();

    assertTrue(crashes >= 20 && crashes <= 30, crashes + " crashes");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  @Tag("computing")
  void overlaps_faults_but_only_those_that_can_be_active_together_and_heals_each_once(int nodes) {
    int mostActive = 0;
    for (long seed = 1; seed <= 20; seed++) {
      Map<Long, Fault> active = new HashMap<>();
      long number = 0;
      for (FaultAction action :
          actions(
              nodes == 2 ? "partition,kill" : FAULTS + ",packets-hold",
              nodes,
              250 * MILLISECOND,
              seed)) {
        switch (action) {
          case FaultAction.Inject inject -> active.put(++number, inject.fault());
          case FaultAction.Heal heal when heal.faultNumber().isEmpty() ->
              assertTrue(active.values().removeIf(fault -> fault.family() == heal.family()));
          case FaultAction.Heal heal ->
              assertEquals(
                  heal.family(),
                  Objects.requireNonNull(active.remove(heal.faultNumber().getAsLong())).family());
        }
        assertTrue(
            active.values().stream()
                    .map(Fault::type)
                    .filter(FaultType::isNodePartition)
                    .distinct()
                    .count()
                <= 1,
            active::toString);
        assertTrue(
            active.values().stream()
                    .filter(fault -> fault.family() == Fault.Family.PACKETS)
                    .map(Fault::type)
                    .distinct()
                    .count()
                <= 1,
            active::toString);
        mostActive = Math.max(mostActive, active.size());
      }
    }
    assertTrue(mostActive >= 3 && mostActive <= 5, "at most " + mostActive + " at once");
  }

  @Test
  void injects_all_selected_types_and_no_others_and_names_the_events_that_they_follow() {
    List<FaultAction.Inject> injected =
        LongStream.rangeClosed(1, 60)
            .mapToObj(seed -> injections(actions(FAULTS, 3, 250 * MILLISECOND, seed)))
            .flatMap(List::stream)
            .toList();

    assertEquals(
        Set.of(FAULTS.split(",", -1)),
        injected.stream().map(it -> it.fault().type().label()).collect(Collectors.toSet()));
    assertEquals(
        Set.of(Kind.LEADER, Kind.WRITE, Kind.RESTART, Kind.HEAL),
        injected.stream()
            .flatMap(it -> it.trigger().stream())
            .map(FaultTrigger::event)
            .collect(Collectors.toSet()));
  }

  @Test
  void gives_a_fault_at_calls_its_turn_as_soon_as_the_others_have_had_theirs() {
    for (long seed = 1; seed <= 20; seed++) {
      List<FaultAction.Inject> injected =
          injections(actions("pause,crash-at-call", 3, 250 * MILLISECOND, seed));

      assertTrue(
          injected.stream().limit(2).anyMatch(it -> it.fault().family() == Fault.Family.CRASH),
          injected::toString);
    }
  }

  @Test
  void refuses_a_fault_that_names_its_nodes() {
    assertEquals(
        Optional.of("it chooses the nodes itself; name kill instead of kill-leader"),
        SchedulePattern.DENSE.findConflict(
            NamedFaults.parse("kill-leader", new FaultSupport(3, Map.of())), 3));
  }

  @Test
  void gets_from_available_what_can_be_had_and_is_promised() {
    FaultSupport support =
        new FaultSupport(
            3,
            Map.of(Capability.REJECT, "no", Capability.POWER_LOSS, "no"),
            List.of("compact"),
            Set.of(Fault.Family.PAUSE),
            new StoreVariants() {},
            false);

    Set<String> types =
        NamedFaults.parse("available", support).stream()
            .flatMap(kind -> kind.faults().stream())
            .map(fault -> fault.type().label())
            .collect(Collectors.toSet());

    assertTrue(
        types.containsAll(
            List.of(
                "partition",
                "kill",
                "disk-flip-log",
                "packets-hold",
                "compact",
                "stop",
                "error-at-call")),
        types::toString);
    assertTrue(
        Collections.disjoint(
            types,
            List.of(
                "partition-reject",
                "power-loss",
                "pause",
                "disk-truncate-log",
                "kill-for-good",
                "wipe",
                "wipe-restart")),
        types::toString);
  }

  @Test
  void cuts_off_a_paused_leader_before_it_has_a_successor() {
    List<String> steps =
        steps("partition,pause", 3, 250 * MILLISECOND, 1).stream()
            .map(step ->
                step instanceof Next.Begin begin
                        && begin.action() instanceof FaultAction.Inject inject
                    ? inject.fault().label()
                    : "other")
            .toList();

    assertTrue(
        Collections.indexOfSubList(steps, List.of("pause-leader", "partition-leader")) >= 0,
        steps::toString);
  }

  @Test
  void gives_only_a_fast_store_rounds_for_its_former_leader() {
    assertTrue(hasFormerLeaderRound(250 * MILLISECOND));
    assertFalse(hasFormerLeaderRound(1_000 * MILLISECOND));
  }

  private static boolean hasFormerLeaderRound(long electionNanos) {
    // This store always reports n2 as its leader.
    List<String> round = List.of("packets-delay-all", "partition-n2", "partition-n2");
    List<String> labels =
        LongStream.rangeClosed(1, 10)
            .mapToObj(seed -> actions("partition,packets-delay,kill", 3, electionNanos, seed))
            .flatMap(actions -> injections(actions).stream())
            .map(inject -> inject.fault().label())
            .toList();
    return Collections.indexOfSubList(labels, round) >= 0;
  }

  @Test
  void keeps_a_follower_away_for_seconds_only_under_ballast() {
    var ballast = Map.of(Kind.BALLAST, new StoreView.SeenEvent("", 0, 0));

    assertTrue(longestAbsenceNanos(ballast) > 6_000 * MILLISECOND);
    assertTrue(longestAbsenceNanos(Map.of()) <= 300 * MILLISECOND);
  }

  private static long longestAbsenceNanos(Map<Kind, StoreView.SeenEvent> events) {
    StoreView slow = RoundSamples.view(3, events, 10_000 * MILLISECOND);
    return RoundSamples.draw(
            "kill", slow, (targets, steps) -> new SuccessionRound(targets, steps).draw())
        .flatMap(List::stream)
        .mapToLong(step -> step instanceof RoundStep.Sleep(long nanos) ? nanos : 0)
        .max()
        .orElseThrow();
  }

  @Test
  void begins_with_a_kill_where_it_cannot_cut_the_power() {
    for (int seed = 0; seed < 10; seed++) {
      FaultAction.Inject first =
          injections(actions(FAULTS + ",stop", 5, 2_000 * MILLISECOND, seed)).getFirst();

      assertEquals("kill", first.fault().type().label());
    }
  }

  @Test
  void begins_with_a_power_loss_of_all_nodes_right_after_a_write() {
    for (int seed = 0; seed < 10; seed++) {
      FaultAction.Inject first =
          injections(actions(FAULTS + ",power-loss", 3, 250 * MILLISECOND, seed)).getFirst();
      assertEquals("power-loss-all", first.fault().label());
      assertEquals(Kind.WRITE, first.trigger().orElseThrow().event());
    }
  }
}
