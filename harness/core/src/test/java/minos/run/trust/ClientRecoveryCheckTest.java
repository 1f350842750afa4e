package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Validity;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.StoreFailure;
import minos.run.MapSystem;
import minos.run.MapSystem.Vice;
import minos.run.RunResult;
import minos.run.RunTimeouts;
import minos.run.SimulatedMapRun;
import minos.run.loop.Runner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("A store whose clients fail after all faults were healed")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ClientRecoveryCheckTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  /** A store that fails from the third second on, after which one fault is injected and healed. */
  ClientRecoveryCheckTest() {
    runs.length = Duration.ofSeconds(10);
    runs.faults = "kill-one";
    runs.time.after(3 * SECOND, () -> runs.system.vice = Vice.FAILS);
  }

  @Test
  void did_not_recover_and_its_report_has_the_wait_the_answers_and_the_last_leader_change() {
    runs.time.after(5 * SECOND, () -> runs.system.leader = Optional.of("n4"));
    runs.time.after(15 * SECOND, () -> runs.system.servers.get(1).kill());

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), outcome.storeFailure());
    assertEquals(Validity.UNKNOWN, outcome.validity());
    String reasons = String.join("\n", outcome.verdict().reasons());
    assertTrue(
        outcome
            .verdict()
            .reasons()
            .getFirst()
            .startsWith("Final reads did not succeed within 30.0 s after the faults were healed:"),
        reasons);
    assertTrue(
        reasons.contains(
            "Last answers of the servers: n1, n3, n4, n5: disk on fire; n2: not running."),
        reasons);
    assertTrue(
        reasons.matches("(?s).*The last known leader change was at [56].\\d s: n4 began to lead.*"),
        reasons);
  }

  @Test
  void fails_if_the_user_promised_that_it_recovers_in_that_time() {
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofSeconds(12));

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Validity.INVALID, outcome.validity());
    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), outcome.storeFailure());
    assertTrue(
        outcome.verdict().reasons().getFirst().contains("within 12.0 s after"), outcome::toString);
  }

  @Test
  void is_reported_by_the_failure_of_its_servers_if_none_is_left() {
    runs.system.deaths = List.of("n1 exited with code 3");
    runs.time.after(15 * SECOND, () -> runs.system.servers.forEach(MapSystem.Server::kill));

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Optional.of(StoreFailure.SERVER_FAILED), outcome.storeFailure());
    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertTrue(outcome.verdict().reasons().getFirst().contains("n1 exited"), outcome::toString);
    assertTrue(outcome.hasDoubtFrom(RunCheck.RECOVERY));
    assertEquals(List.of(), outcome.doubtsToReport());
  }

  @Test
  void did_not_recover_as_promised_even_if_no_server_is_left() {
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofSeconds(12));
    runs.system.deaths = List.of("n1 exited with code 3");
    runs.time.after(15 * SECOND, () -> runs.system.servers.forEach(MapSystem.Server::kill));

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), outcome.storeFailure());
    assertEquals(Validity.INVALID, outcome.validity());
  }

  @Test
  void did_not_recover_if_only_one_of_its_servers_has_failed() {
    runs.system.deaths = List.of("n1 exited with code 3");
    runs.time.after(15 * SECOND, () -> runs.system.servers.getFirst().kill());

    assertEquals(
        Optional.of(StoreFailure.DID_NOT_RECOVER), RunTrustCheck.check(runs.run()).storeFailure());
  }

  @Test
  void is_unknown_despite_the_promise_if_the_machine_was_overloaded() {
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofSeconds(12));
    runs.system.overload = Optional.of("load 40 on 2 processors");

    Outcome outcome = RunTrustCheck.check(runs.runHeldUp());

    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertTrue(outcome.hasDoubtFrom(RunCheck.OVERLOAD), outcome::toString);
  }

  @Test
  void is_not_excused_by_a_stall_that_is_much_shorter_than_its_hang() {
    runs.system.overload = Optional.of("load 12 on 2 processors");

    Outcome outcome = RunTrustCheck.check(runs.runHeldUp());

    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), outcome.storeFailure());
    assertFalse(outcome.hasDoubtFrom(RunCheck.OVERLOAD), outcome::toString);
  }

  @Test
  void is_not_excused_by_a_short_stall_if_only_its_writes_hang() {
    SimulatedMapRun readable = new SimulatedMapRun();
    readable.system.overload = Optional.of("load 12 on 2 processors");
    RunResult stalled = readable.runHeldUp();

    Outcome outcome =
        RunTrustCheck.check(stalled.withPersistentErrors(Map.of("write", "no answer")));

    assertTrue(stalled.servers().overload().isPresent());
    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), outcome.storeFailure());
    assertFalse(outcome.hasDoubtFrom(RunCheck.OVERLOAD), outcome::toString);
  }

  @Test
  void is_excused_by_a_short_stall_if_it_is_slow() {
    runs.system.overload = Optional.of("load 12 on 2 processors");
    runs.system.takeover = Duration.ofSeconds(5);

    Outcome outcome = RunTrustCheck.check(runs.runHeldUp());

    assertTrue(outcome.hasDoubtFrom(RunCheck.OVERLOAD), outcome::toString);
  }

  @Test
  void is_not_dead_if_its_elections_take_long() {
    runs.system.takeover = Duration.ofSeconds(20);
    runs.time.after(10 * SECOND + 55 * SECOND, () -> runs.system.vice = Vice.NONE);

    RunResult result = runs.run();

    assertEquals(List.of(), result.recovery().reads().missing());
    assertEquals(Optional.empty(), RunTrustCheck.check(result).storeFailure());
  }

  @Test
  void is_not_accused_if_a_fault_was_not_healed() {
    runs.faults = "partition";
    runs.system.isUnhealable = true;

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertEquals(Optional.empty(), outcome.storeFailure(), outcome::toString);
  }

  @Test
  void is_not_accused_if_it_never_served_clients_since_its_description_may_be_wrong() {
    runs.system.vice = Vice.FAILS;

    Outcome outcome = RunTrustCheck.check(runs.run());

    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertEquals(Optional.empty(), outcome.storeFailure(), outcome::toString);
  }

  @Test
  void is_not_accused_if_the_user_stopped_the_run_unless_no_server_is_left() {
    Runner stopped = runs.runner();
    runs.time.after(6 * SECOND, stopped::stop);
    RunResult result = stopped.run();

    assertEquals(Optional.empty(), RunTrustCheck.check(result).storeFailure());

    SimulatedMapRun other = new SimulatedMapRun();
    other.time.after(3 * SECOND, () -> other.system.vice = Vice.FAILS);
    other.system.isExtinct = true;
    Runner ended = other.runner();
    other.time.after(6 * SECOND, ended::stop);

    assertEquals(
        Optional.of(StoreFailure.DID_NOT_RECOVER), RunTrustCheck.check(ended.run()).storeFailure());
  }
}
