package minos.run.ballast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import minos.cluster.Client.Completion;
import minos.cluster.StateRequest;
import minos.generate.Seed;
import minos.history.Op;
import minos.history.Operation;
import minos.outcome.Finding;
import minos.outcome.ObjectChanges;
import minos.outcome.RunCheck;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.run.SimulatedMapRun;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A damaged value of ballast")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DamagedBallastTest {

  @Test
  void is_one_finding_that_says_where_the_values_differ() {
    List<Finding> findings = findingsIfLongValuesBecome(DamagedBallastTest::flipped);

    assertEquals(List.of("damaged value"), symptomsOf(findings));
    String summary = findings.getFirst().summary();
    assertTrue(summary.contains("which differs at character 51."), summary);
  }

  @Test
  void is_a_finding_of_its_own_after_a_lost_write() {
    AtomicInteger reads = new AtomicInteger();

    List<Finding> findings =
        findingsIfLongValuesBecome(text -> reads.incrementAndGet() == 1 ? null : flipped(text));

    assertEquals(List.of("lost write", "damaged value"), symptomsOf(findings));
  }

  @Test
  void hides_no_later_missing_write() {
    AtomicInteger reads = new AtomicInteger();

    List<Finding> findings =
        findingsIfLongValuesBecome(text -> reads.incrementAndGet() == 3 ? null : flipped(text));

    assertEquals(List.of("damaged value", "lost write"), symptomsOf(findings));
  }

  @Test
  void does_not_make_a_lost_key_look_like_a_stale_read() {
    Random random = new Random(1);

    List<Finding> findings =
        findingsIfLongValuesBecome(text -> random.nextInt(3) == 0 ? flipped(text) : null);

    assertTrue(
        findings.stream().anyMatch(it -> it.summary().contains("so it was lost")),
        findings::toString);
  }

  @Test
  void is_called_lost_only_with_reads_that_prove_it_however_young_the_write() {
    Finding lost =
        findingsIfLongValuesBecome(text -> null, Duration.ofMillis(500)).stream()
            .filter(it -> it.summary().contains("so it was lost"))
            .findFirst()
            .orElseThrow();

    List<Operation> core = lost.evidence().counterexample().orElseThrow().core();
    assertFalse(new ObjectChanges(core).readsThatProveLossOf(core.getFirst()).isEmpty());
  }

  private static String flipped(String text) {
    return text.substring(0, 50) + "#" + text.substring(51);
  }

  private static List<String> symptomsOf(List<Finding> findings) {
    return findings.stream().map(it -> it.signature().reason()).toList();
  }

  private static List<Finding> findingsIfLongValuesBecome(
      Function<String, @Nullable String> change) {
    return findingsIfLongValuesBecome(change, Duration.ofSeconds(2));
  }

  private static List<Finding> findingsIfLongValuesBecome(
      Function<String, @Nullable String> change, Duration length) {
    SimulatedMapRun run = new SimulatedMapRun();
    run.length = length;
    run.routesClients = true;
    run.system.distortion =
        (op, done) ->
            op.f().equals("read") && done.value() instanceof String text && text.length() > 100
                ? new Completion(Op.Type.OK, change.apply(text), Map.of())
                : done;
    var limits = new BallastLimits(OptionalInt.of(1 << 10), true, Optional.empty());
    RunPlan usual = run.plan();
    RunPlan plan =
        new RunPlan(
            usual.operations(),
            usual.clients(),
            usual.faults(),
            usual.loadDuration(),
            usual.timeouts(),
            new RunPlan.BackgroundPlan(limits, 4, true, false, StateRequest.NONE, new Seed(1)));
    return RunTrustCheck.check(new Runner(plan, run.system, run.time, run.sink, status -> {}).run())
        .findingsOf(RunCheck.BALLAST);
  }
}
