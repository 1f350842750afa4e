package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Generator;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A schedule by name")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SchedulePatternTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final FaultSupport FIVE = new FaultSupport(5, Map.of());

  /** An operation, when it was asked for, and how many faults were in force then. */
  private record Step(double seconds, FaultAction action, int inForce) {
    boolean breaks() {
      return action instanceof FaultAction.Inject;
    }

    Generator.Invocation asked() {
      return action.operation();
    }
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"STAGGERED_KILLS", "DENSE"})
  void begins_every_kind_and_heals_each_family_before_it_breaks_it_again(SchedulePattern rhythm) {
    for (long seed = 0; seed < 50; seed++) {
      Set<Fault> begun = new HashSet<>();
      Set<Fault.Family> broken = new HashSet<>();
      for (Step step : steps(rhythm, Optional.empty(), new Seed(seed))) {
        switch (step.action()) {
          case FaultAction.Inject(Fault fault, var trigger) -> {
            assertTrue(broken.add(fault.family()), step::toString);
            begun.add(fault);
          }
          case FaultAction.Heal(Fault.Family family, OptionalLong number) -> broken.remove(family);
        }
      }
      for (NamedFaults kind : kinds(rhythm)) {
        assertTrue(begun.stream().anyMatch(kind::covers), kind.name() + " of " + begun);
      }
    }
  }

  @Test
  void rotation_has_several_faults_in_force_at_once_and_then_none() {
    List<Integer> inForce =
        steps(SchedulePattern.ROTATION, Optional.empty(), new Seed(1)).stream()
            .map(Step::inForce)
            .toList();

    assertTrue(inForce.contains(3), "all three: " + inForce);
    assertTrue(inForce.contains(0), "quiet: " + inForce);
    assertTrue(
        steps(SchedulePattern.TURNS, Optional.empty(), new Seed(1)).stream()
            .allMatch(s -> s.inForce() < 2));
  }

  @Test
  void rotation_comes_to_every_kind_there_is_and_spreads_them_evenly() {
    List<NamedFaults> all =
        Arrays.stream(BuiltInFaultType.values())
            .filter(group -> group != BuiltInFaultType.KILL_FOR_GOOD)
            .flatMap(group -> NamedFaults.parse(group.label(), FIVE).stream())
            .toList();
    // No two of a family can be in force at once, so the largest needs as many rounds.
    long rounds =
        all.stream()
            .collect(Collectors.groupingBy(NamedFaults::family, Collectors.counting()))
            .values()
            .stream()
            .max(Comparator.naturalOrder())
            .orElseThrow();
    for (long seed = 0; seed < 20; seed++) {
      List<Step> first =
          steps(SchedulePattern.ROTATION, all, Optional.empty(), new Seed(seed)).stream()
              .limit(2L * all.size())
              .toList();
      List<Fault> begun = begun(first.stream().map(Step::action));

      all.forEach(kind -> assertTrue(begun.stream().anyMatch(kind::covers), kind + "; " + begun));
      assertEquals(
          Math.ceilDiv(all.size(), rounds), first.stream().mapToInt(Step::inForce).max().orElse(0));
    }
  }

  @Test
  void staggered_comes_to_every_kind_however_many_there_are() {
    List<NamedFaults> all = NamedFaults.parse("all", FIVE);
    long time = Duration.ofSeconds(30).toNanos();
    for (long seed = 0; seed < 20; seed++) {
      FaultSchedule schedule =
          new FaultTiming(SchedulePattern.STAGGERED, Optional.empty())
              .schedule(
                  all,
                  Roles.singleRole(Deployment.nodeNames(5)),
                  Duration.ofNanos(time),
                  new Seed(seed));

      List<Fault> begun =
          begun(ScheduledAction.of(schedule, time * 3 / 2).stream().map(ScheduledAction::action));

      all.forEach(kind -> assertTrue(begun.stream().anyMatch(kind::covers), kind + "; " + begun));
    }
  }

  @Test
  void heals_no_fault_as_soon_as_it_holds_where_another_took_its_time() {
    List<NamedFaults> kinds = NamedFaults.parse("kill-one,pause-one", FIVE);
    FaultSchedule schedule =
        new FaultTiming(SchedulePattern.BURSTS, Optional.of(Duration.ofSeconds(4)))
            .schedule(kinds, Roles.singleRole(Deployment.nodeNames(5)), MINUTE, new Seed(3));
    long now = 0;
    long broken = 0;
    long heals = 0;
    while (heals < 4) {
      switch (schedule.next(now)) {
        case FaultSchedule.Next.WaitForEvent await ->
            throw new AssertionError("waits for " + await.event());
        case Next.WaitForTime(long until, FaultSchedule rest) -> {
          now = until;
          schedule = rest;
        }
        case Next.Begin(
                FaultAction action,
                boolean awaited,
                boolean mayWait,
                FaultSchedule rest) -> {
          if (action instanceof FaultAction.Heal) {
            heals++;
            assertTrue(now - broken >= 500_000_000L, "healed after " + (now - broken));
          } else {
            now += 15_000_000_000L / 2; // as where a point must be waited for
            broken = now;
          }
          schedule = rest;
        }
        case Next.Done done -> throw new AssertionError("over at " + now);
      }
    }
  }

  @Test
  void rotation_kills_last_since_nobody_can_pause_the_dead() {
    for (long seed = 0; seed < 50; seed++) {
      boolean killed = false;
      for (Step step : steps(SchedulePattern.ROTATION, Optional.empty(), new Seed(seed))) {
        killed = step.asked().f().equals("kill") || (killed && !step.asked().f().equals("start"));
        assertTrue(!killed || !step.asked().f().equals("pause"), "seed " + seed);
      }
    }
  }

  @Test
  void pause_then_kill_kills_while_the_leader_is_paused() {
    List<String> first =
        steps(SchedulePattern.PAUSE_THEN_KILL, Optional.empty(), new Seed(1)).stream()
            .limit(4)
            .map(step -> step.asked().f() + " " + step.asked().value())
            .toList();

    assertEquals(List.of("pause leader", "kill minority", "resume null", "start null"), first);
  }

  @Test
  void in_order_begins_each_while_those_before_it_are_in_force() {
    for (long seed = 0; seed < 20; seed++) {
      List<String> first =
          steps(SchedulePattern.IN_ORDER, Optional.empty(), new Seed(seed)).stream()
              .limit(6)
              .map(step -> step.asked().f() + " " + step.inForce())
              .toList();

      assertEquals(
          List.of(
              "start-partition 1", "kill 2", "pause 3", "stop-partition 2", "start 1", "resume 0"),
          first);
    }
  }

  @Test
  void in_order_cannot_have_two_faults_that_are_healed_together() {
    List<NamedFaults> both = NamedFaults.parse("kill-one,power-loss-one", FIVE);

    assertTrue(
        SchedulePattern.IN_ORDER
            .findConflict(both, 5)
            .orElseThrow()
            .startsWith("kill-one and power-loss-one"));
    assertEquals(Optional.empty(), SchedulePattern.ROTATION.findConflict(both, 5));
    assertEquals(
        Optional.empty(),
        SchedulePattern.IN_ORDER.findConflict(NamedFaults.parse("kill,pause", FIVE), 5));
  }

  @Test
  void staggered_begins_some_faults_in_the_moment_when_another_ends() {
    int atAnEnd = 0;
    int besides = 0;
    for (long seed = 0; seed < 20; seed++) {
      List<Step> steps = steps(SchedulePattern.STAGGERED, Optional.empty(), new Seed(seed));
      for (int i = 1; i < steps.size(); i++) {
        boolean together = steps.get(i).seconds() == steps.get(i - 1).seconds();
        atAnEnd += together && steps.get(i).breaks() != steps.get(i - 1).breaks() ? 1 : 0;
        besides += steps.get(i).inForce() > 1 ? 1 : 0;
      }
    }

    assertTrue(atAnEnd > 50, () -> "begins at an end");
    assertTrue(besides > 50, () -> "several at a time");
  }

  @Test
  void rolling_restart_takes_every_node_in_its_order() {
    List<Object> killed =
        steps(SchedulePattern.ROLLING_RESTART, Optional.empty(), new Seed(1)).stream()
            .filter(Step::breaks)
            .limit(5)
            .<Object>map(step -> String.valueOf(step.asked().value()))
            .toList();

    assertEquals(List.of("n1", "n2", "n3", "n4", "n5"), killed);
  }

  @Test
  void staggered_kills_restart_a_majority_in_another_order_or_each_node_before_the_next_dies() {
    List<Integer> mostDown = new ArrayList<>();
    int reordered = 0;
    for (long seed = 0; seed < 20; seed++) {
      List<Long> killed = new ArrayList<>();
      List<Long> restarted = new ArrayList<>();
      int most = 0;
      // The first round; the faults of a run are numbered from 1.
      for (Step step :
          steps(SchedulePattern.STAGGERED_KILLS, Optional.empty(), new Seed(seed)).subList(0, 6)) {
        switch (step.action()) {
          case FaultAction.Inject inject -> killed.add(killed.size() + 1L);
          case FaultAction.Heal(Fault.Family family, OptionalLong number) ->
              restarted.add(number.orElseThrow());
        }
        most = Math.max(most, killed.size() - restarted.size());
      }
      assertEquals(Set.copyOf(killed), Set.copyOf(restarted));
      mostDown.add(most);
      reordered += killed.equals(restarted) ? 0 : 1;
    }

    assertEquals(Set.of(1, 3), Set.copyOf(mostDown));
    assertTrue(reordered > 5, "in another order: " + reordered);
  }

  @Test
  void crash_loop_takes_one_node_again_and_again() {
    List<String> killed =
        steps(SchedulePattern.CRASH_LOOP, Optional.empty(), new Seed(1)).stream()
            .filter(Step::breaks)
            .limit(4)
            .map(step -> String.valueOf(step.asked().value()))
            .toList();

    assertEquals(1, Set.copyOf(killed).size(), killed::toString);
  }

  @Test
  void keeps_the_interval_that_was_asked_for_on_average_and_not_exactly() {
    List<Double> begins =
        steps(SchedulePattern.TURNS, Optional.of(Duration.ofSeconds(2)), new Seed(1)).stream()
            .filter(Step::breaks)
            .map(Step::seconds)
            .toList();

    double mean = (begins.getLast() - begins.getFirst()) / (begins.size() - 1);
    assertTrue(mean > 1.8 && mean < 2.2, "mean: " + mean);
    assertTrue(Set.copyOf(begins).size() > 20, "jitter");
  }

  private static List<Fault> begun(Stream<FaultAction> actions) {
    return actions
        .flatMap(action ->
            action instanceof FaultAction.Inject(Fault fault, var trigger)
                ? Stream.of(fault)
                : Stream.empty())
        .toList();
  }

  private static List<NamedFaults> kinds(SchedulePattern rhythm) {
    return rhythm.fixedFaults().isEmpty()
        ? NamedFaults.parse("partition,kill,pause", FIVE)
        : NamedFaults.resolveNames(rhythm.fixedFaults(), FIVE);
  }

  private static List<Step> steps(SchedulePattern rhythm, Optional<Duration> interval, Seed seed) {
    return steps(rhythm, kinds(rhythm), interval, seed);
  }

  private static List<Step> steps(
      SchedulePattern rhythm, List<NamedFaults> kinds, Optional<Duration> interval, Seed seed) {
    FaultSchedule schedule =
        new FaultTiming(rhythm, interval)
            .schedule(kinds, Roles.singleRole(Deployment.nodeNames(5)), MINUTE, seed);
    List<Step> steps = new ArrayList<>();
    int inForce = 0;
    for (ScheduledAction begun : ScheduledAction.of(schedule, MINUTE.toNanos())) {
      inForce += begun.injects() ? 1 : -1;
      steps.add(new Step(begun.nanos() / 1e9, begun.action(), inForce));
    }
    return steps;
  }
}
