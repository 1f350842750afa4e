package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.cluster.Client;
import minos.fault.FaultRecord;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A fault that should be effective and observed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultExposureTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  FaultExposureTest() {
    runs.routesClients = true;
    runs.length = Duration.ofSeconds(9);
    runs.system.answersWhoLeads = true;
  }

  @Test
  void waits_for_the_first_acknowledged_change() {
    runs.faults = "kill-all";
    runs.system.vice = MapSystem.Vice.REFUSES_WRITES;
    runs.time.after(5 * SECOND, () -> runs.system.vice = MapSystem.Vice.NONE);

    RunResult result = runs.run();

    assertTrue(result.faults().getFirst().requestedNanos() > 5 * SECOND, result.faults()::toString);
    assertEquals(List.of(), RunTrustCheck.check(result).runVerdict().reasons());
  }

  @Test
  void leaves_the_run_unknown_if_no_change_came_before_it() {
    runs.faults = "kill-all";
    runs.system.vice = MapSystem.Vice.REFUSES_WRITES;
    runs.time.after(23 * SECOND, () -> runs.system.vice = MapSystem.Vice.NONE);

    assertEquals(
        List.of(
            "Fault kill-all at 21.5 s was not observed: no change had been acknowledged before"
                + " it."),
        RunTrustCheck.check(runs.run()).runVerdict().reasons());
  }

  @Test
  void waits_until_clients_have_seen_what_the_previous_fault_left() {
    runs.faults = "kill-all";
    runs.length = Duration.ofSeconds(20);
    runs.faultInterval = Optional.of(Duration.ofSeconds(2));
    runs.sink =
        op -> {
          if (op.f().equals("start")) {
            runs.system.vice = MapSystem.Vice.FAILS;
            runs.time.after(3 * SECOND, () -> runs.system.vice = MapSystem.Vice.NONE);
          }
        };

    List<FaultRecord> faults = runs.run().faults();

    assertTrue(
        faults.get(1).requestedNanos()
            > Objects.requireNonNull(faults.getFirst().healedNanos()) + 3 * SECOND,
        faults::toString);
  }

  @Test
  void is_not_observed_if_only_untouched_objects_are_read_after_it() {
    runs.faults = "kill-one";
    runs.load = Generators.repeat(Generators.once(new Invocation("write", "other", 1L)));

    assertEquals(
        List.of("Fault kill-one at 1.5 s was not observed: no changed object was read after it."),
        RunTrustCheck.check(runs.run()).runVerdict().reasons());
  }

  @Test
  void is_not_observed_if_one_of_its_sides_was_never_asked() {
    runs.faults = "partition-n2";
    runs.load =
        Generators.repeat(
            Generators.once(new Invocation("write", "k0", 1L, Map.of(Client.CONTINUE_AT, "n1"))));

    RunResult result = runs.run();

    assertEquals(
        List.of("Fault partition-n2 at 1.5 s was not observed: no client asked n2 during it."),
        RunTrustCheck.check(result).runVerdict().reasons());
    assertTrue(
        result.faults().getFirst().activeNanos() > 7 * SECOND,
        "it lasted longer, to give clients a chance");
  }

  @Test
  void is_not_hidden_by_writes_before_the_first_read() {
    runs.faults = "kill-all";
    runs.sink =
        op -> {
          runs.history.add(op);
          if (op.f().equals("start")) {
            runs.system.map.clear();
            runs.system.vice = MapSystem.Vice.REFUSES_READS;
            runs.time.after(2 * SECOND, () -> runs.system.vice = MapSystem.Vice.NONE);
          }
        };

    long healed = Objects.requireNonNull(runs.run().faults().getFirst().healedNanos());

    assertTrue(
        runs.clientOps(Op.Type.OK).stream()
            .anyMatch(op -> op.time() > healed && op.value() == null));
  }

  @Test
  void waits_for_a_leader() {
    runs.faults = "kill-leader";
    runs.system.leader = Optional.empty();
    runs.time.after(4 * SECOND, () -> runs.system.leader = Optional.of("n4"));

    FaultRecord fault = runs.run().faults().getFirst();

    assertEquals(List.of("n4"), fault.storedValue());
    assertTrue(fault.effective());
  }

  @Test
  void is_tried_again_if_it_missed_the_leader_and_is_named_by_what_it_was() {
    runs.faults = "kill-leader";
    runs.system.leader = Optional.empty();
    runs.time.after(10 * SECOND, () -> runs.system.leader = Optional.of("n4"));

    RunResult result = runs.run();

    assertEquals(
        List.of("kill-one", "kill-leader"),
        result.faults().stream().map(FaultRecord::label).toList());
    assertEquals(List.of(), RunTrustCheck.check(result).runVerdict().reasons());
  }

  @Test
  void leaves_the_run_unknown_if_it_never_hit_the_leader_and_does_not_blame_the_machine() {
    runs.faults = "partition-leader";
    runs.system.leader = Optional.empty();
    runs.system.overload = Optional.of("load 40 on 2 processors");

    assertEquals(
        List.of("Fault partition-leader at 7.5 s missed its target: no leader was known."),
        RunTrustCheck.check(runs.run()).runVerdict().reasons());
  }

  @Test
  void is_not_proven_if_killed_nodes_still_acknowledge_changes() {
    runs.faults = "kill-all";
    runs.system.servesWhileDown = true;

    String reason = RunTrustCheck.check(runs.run()).runVerdict().reasons().getFirst();

    assertTrue(
        reason.matches(
            "Fault kill-all .* may not have taken effect: n\\d still acknowledged changes.*"),
        reason);
  }

  @Test
  void does_not_make_a_stopped_run_complete() {
    Runner runner = runs.runner();
    runs.time.after(3 * SECOND, runner::stop);

    assertEquals(
        List.of("The run was stopped after 3.0 s, before it was complete."),
        RunTrustCheck.check(runner.run()).runVerdict().reasons());
  }
}
