package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.run.MapSystem.Vice;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import minos.run.trust.RunTrustCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("While requests hang at all nodes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClientReserveTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  ClientReserveTest() {
    runs.routesClients = true;
    runs.concurrency = 30;
    runs.rate = 150;
    runs.length = Duration.ofSeconds(12);
  }

  /** As followers do that forward to a leader which was cut off. */
  private void swallowRequests(long from, long until) {
    runs.time.after(from, () -> runs.system.vice = Vice.NEVER_ANSWERS);
    runs.time.after(until, () -> runs.system.vice = Vice.NONE);
  }

  private long successes(long from, long until) {
    return runs.clientOps(Op.Type.OK).stream()
        .filter(op -> op.time() >= from && op.time() < until)
        .count();
  }

  @Test
  void some_clients_keep_asking_and_the_load_goes_on_soon_after_the_election() {
    swallowRequests(2 * SECOND, 3 * SECOND);

    RunResult unused = runs.run();

    assertTrue(
        successes(3 * SECOND, 4 * SECOND) > 50, () -> "" + successes(3 * SECOND, 4 * SECOND));
  }

  @Test
  void the_store_is_not_blamed_for_requests_from_before_its_takeover() {
    runs.faultScript = Optional.of(pause(2 * SECOND, 56 * SECOND / 10));
    swallowRequests(2 * SECOND - SECOND / 100, 6 * SECOND);

    RunResult result = runs.run();

    assertEquals(0, result.faults().getFirst().availability().ok());
    assertTrue(
        result.faults().getFirst().availability().operations() >= 20, result.faults()::toString);
    assertEquals(List.of(), RunTrustCheck.check(result).runVerdict().reasons());
  }

  @Test
  void the_store_is_blamed_for_later_requests_and_takeover_is_named() {
    runs.faultScript = Optional.of(pause(2 * SECOND, 11 * SECOND));
    swallowRequests(2 * SECOND - SECOND / 100, 11 * SECOND + SECOND / 10);

    List<String> reasons = RunTrustCheck.check(runs.run()).runVerdict().reasons();

    assertTrue(
        reasons
            .getFirst()
            .endsWith(
                "more than 3.0 s after it, and before its healing began; if the store needs longer"
                    + " to elect a leader, raise 'takeover'."),
        reasons::toString);
  }

  private static FaultScript pause(long from, long until) {
    return new FaultScript(
        "script",
        List.of(
            new FaultScript.Entry(
                Fault.byLabel("pause-n1").orElseThrow(), from, OptionalLong.of(until))));
  }
}
