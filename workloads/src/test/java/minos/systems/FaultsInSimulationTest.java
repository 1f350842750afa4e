package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.World;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.run.trust.RunTrustCheck;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In the simulation the reference")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@Tag("computing")
class FaultsInSimulationTest {
  private static FaultyRun run(String fault, List<String> flaws, long seed) throws Exception {
    return FaultyRun.of(World.SIM, new VirtualTime(), fault, Duration.ofSeconds(20), flaws, seed);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "stop-minority, n\\d: GONE; n\\d: GONE",
    "power-loss-all, n1: GONE.*n5: GONE",
    "clock-jump-one, n\\d: wall clock [+-][1-9]\\d+ ms.*",
    "clock-strobe-minority, n\\d: wall clock [+-][1-9]\\d+ ms.*; n\\d: wall clock [+-][1-9].*",
    "clock-fast-leader, n\\d: .* clocks run at 1.6 times the normal rate.*",
    "clock-slow-minority, n\\d: .* clocks run at 0.6 times the normal rate.*",
    "crash-before-log-force-one, n\\d: GONE at before-log-force",
    "crash-after-log-force-leader, n\\d: GONE at after-log-force",
    "crash-before-ballot-force-one, n\\d: GONE at before-ballot-force.*",
    "crash-after-ballot-force-leader, n\\d: GONE at after-ballot-force; it was the leader;"
        + " transfer.*",
    "crash-after-ballot-force-one, n\\d: GONE at after-ballot-force.*",
    "crash-before-ballot-force-minority, 'n\\d: GONE at .*; n\\d: GONE at before-ballot-force.*'",
    "crash-after-ballot-force-majority, 'n\\d: .*; n\\d: .*; n\\d: GONE at after-ballot-force.*'",
    "crash-in-snapshot-one, n\\d: GONE at in-snapshot",
    "power-loss-torn-all, n1: GONE.*n5: GONE",
    "partition-client-replies-one, 'n\\d to clients: probe dropped; all 20 other links: .*'",
    "packets-half-open-one, 'half-open of .* simulated network; n\\d to n\\d: half-open affected"
        + " 1000 of 1000 .*'",
    "packets-late-leader, 'delay of .*: delay affected 1000 of 1000 probes.*'",
    "packets-delay-leader, 'delay of .*: delay affected 1000 of 1000 probes.*'",
    "crash-before-snapshot-named-one, n\\d: GONE at before-snapshot-named",
    "crash-after-snapshot-named-one, n\\d: GONE at after-snapshot-named",
    "disk-flip-log-minority, 'n\\d: log-\\d+ at \\d+: [0-9a-f]{2} became [0-9a-f]{2}; the node .*'",
    "disk-truncate-log-one, 'n\\d: log-\\d+ cut from \\d+ to \\d+ bytes; the node .*'",
    "disk-slow-leader, 'n\\d: .slow \\d+.: \\d+ fsyncs took \\d+ ms longer'",
    "disk-full-one, 'n\\d: .full.: \\d+ disk operations failed'",
    "disk-fail-one, 'n\\d: .fail.: exited; last output: .*Input/output error.*'",
    "members-remove-one, 'remove n\\d: done, voters .*'",
    "members-replace-minority, 'remove n\\d: .*; add n\\d: .*; voters .*according to the leader'",
    "members-transfer-one, 'transfer n\\d: .*; voters .*according to the leader'",
    "wipe-one, 'n\\d: GONE, \\d+ files wiped'",
    "wipe-restart-one, 'n\\d: RUNNING, \\d+ files wiped'",
    "cpu-throttle-leader, n\\d: each message takes \\d+ us of CPU time"
  })
  void bears_a_fault_that_shows_itself_and_is_healed(String fault, String evidence)
      throws Exception {
    FaultyRun run = run(fault, List.of(), 3);

    run.assertSurvived();
    assertTrue(run.evidence().matches(evidence), run.evidence());
    assertEquals(Validity.VALID, run.verdict().validity());
  }

  @Test
  void loses_nothing_that_it_promised_before_it_has_promised_anything() throws Exception {
    FaultyRun run =
        FaultyRun.of(
            World.SIM,
            new VirtualTime(),
            "wipe-one",
            Duration.ofSeconds(20),
            List.of(),
            3,
            new FaultTiming(SchedulePattern.IN_ORDER, Optional.of(Duration.ofMillis(100))));

    run.assertSurvived();
    assertTrue(run.evidence().matches("n\\d: GONE, \\d+ files wiped"), run.evidence());
  }

  @Test
  void has_faults_that_meet_without_any_doubt_of_one_for_another() throws Exception {
    FaultyRun run =
        FaultyRun.of(
            World.SIM,
            new VirtualTime(),
            "crash-before-log-force-minority,pause-all,power-loss-all,clock-jump-all",
            Duration.ofSeconds(40),
            List.of(),
            5,
            new FaultTiming(SchedulePattern.IN_ORDER, Optional.empty()));

    List<FaultRecord> faults = run.result().faults();
    assertTrue(
        faults.stream()
            .anyMatch(
                fault -> fault.injection().evidence().toString().contains("not applicable to")),
        faults.toString());
    faults.forEach(
        fault -> assertTrue(fault.proven() || fault.hitNoNode(), () -> "doubtful: " + fault));
    assertEquals(Validity.VALID, run.verdict().validity());
  }

  @Test
  void is_divided_while_its_members_change() throws Exception {
    FaultyRun run =
        FaultyRun.of(
            World.SIM,
            new VirtualTime(),
            "packets-delay-one,members-transfer-follower,members-demote-minority,partition",
            Duration.ofSeconds(20),
            List.of(),
            3,
            new FaultTiming(SchedulePattern.KNOWN_SEQUENCES, Optional.of(Duration.ofSeconds(1))));

    List<FaultRecord> faults = run.result().faults();
    run.assertSurvived();
    assertEquals(Validity.VALID, run.verdict().validity());
    assertTrue(
        faults.stream()
            .filter(change -> change.fault().family() == Family.MEMBERS)
            .anyMatch(change ->
                faults.stream()
                    .filter(fault -> fault.fault().family() == Family.PARTITION)
                    .anyMatch(partition -> isWithin(partition, change))),
        faults.toString());
  }

  @Test
  void is_not_trusted_if_no_known_sequence_has_a_fault_that_was_named() throws Exception {
    FaultyRun run =
        FaultyRun.of(
            World.SIM,
            new VirtualTime(),
            "partition,kill,disk-full",
            Duration.ofSeconds(10),
            List.of(),
            3,
            new FaultTiming(SchedulePattern.KNOWN_SEQUENCES, Optional.empty()));

    Verdict trust = RunTrustCheck.check(run.result()).runVerdict();
    assertEquals(Validity.UNKNOWN, trust.validity());
    assertTrue(
        trust.reasons().toString().contains("disk-full was requested, but no known sequence"),
        trust::toString);
  }

  private static boolean isWithin(FaultRecord inner, FaultRecord outer) {
    return outer.requestedNanos() < inner.requestedNanos()
        && inner.injectedNanos() != null
        && outer.injectedNanos() != null
        && inner.injectedNanos() < outer.injectedNanos();
  }

  @Test
  void loses_what_it_promised_on_a_minority_only_whichever_faults_take_it() throws Exception {
    FaultyRun run = run("disk-truncate-log-minority,wipe-minority", List.of(), 3);

    Set<String> losers = new TreeSet<>();
    for (FaultRecord fault : run.result().faults()) {
      Map<?, ?> ways = assertInstanceOf(Map.class, fault.storedValue());
      ways.keySet().forEach(node -> losers.add(String.valueOf(node)));
    }
    run.assertSurvived();
    assertTrue(run.result().faults().size() > 1, "one of each");
    assertEquals(2, losers.size(), losers.toString());
  }

  @Test
  void that_forces_nothing_is_caught_when_all_lose_their_power() throws Exception {
    boolean caught = false;
    for (long seed = 1; seed <= 20 && !caught; seed++) {
      // A long unsynced log is mostly torn, and the servers then refuse to serve at all.
      FaultTiming early =
          new FaultTiming(SchedulePattern.TURNS, Optional.of(Duration.ofMillis(600)));
      FaultyRun run =
          FaultyRun.of(
              World.SIM,
              new VirtualTime(),
              "power-loss-all",
              Duration.ofSeconds(5),
              List.of("ST02"),
              seed,
              early);
      caught = run.verdict().validity() == Validity.INVALID;
    }

    assertTrue(caught);
  }
}
