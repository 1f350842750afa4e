package minos.raft.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.invariant.PropertyViolationError;
import minos.raft.InvariantViolationException;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code -Dminos.steps=10000000} runs more steps, {@code -Dminos.seed=1000} starts at another seed.
 */
@DisplayName("A cluster under random faults")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RandomClusterTest {
  private static final long STEPS =
      Long.getLong("minos.steps", Boolean.getBoolean("minos.long") ? 1_000_000 : 100_000);
  private static final long FIRST_SEED = Long.getLong("minos.seed", 1);
  private static final long STEPS_PER_RUN = 10_000;

  /** What no schedule shows here, and why; each has a scene. */
  private static final Map<String, String> UNSEEN =
      Map.of(
          "CL13", "costs time and messages, and no more: clients come back until they are served",
          "RP15", "nobody may write after the whole log has gone into a snapshot: found by no seed",
          "SM02", "every command of these clients can be read",
          "ST12", "an empty log rarely makes a vote or an acknowledgement that decides");

  /** What the storage does and finds: here it is a model of its own, and its disk has room. */
  private static final List<String> ON_DISK =
      List.of("EL02", "RP17", "ST02", "ST03", "ST04", "ST05", "ST06", "ST07", "ST09", "ST10");

  @Tag("random")
  @Test
  @Tag("computing")
  void keeps_every_property_of_raft() {
    RunStatistics all = RunStatistics.NONE;

    for (long seed = FIRST_SEED; all.steps() < STEPS; seed++) {
      all = all.plus(run(seed).figures());
    }

    assertTrue(all.answered() > STEPS / 1_000, all::toString);
    assertTrue(all.changes() > STEPS / 10_000, all::toString);
    assertTrue(all.wipes() > STEPS / 100_000, all::toString);
    assertTrue(all.installed() > STEPS / 100_000, all::toString);
  }

  /** All that weather can be, and now and then all of one kind. */
  private static RunConditions conditions(long seed) {
    return switch ((int) (seed % 8)) {
      case 1 -> RunConditions.membershipChanges(3 + (int) (seed % 3));
      case 3 -> RunConditions.leases();
      case 5 -> RunConditions.pauses();
      case 7 -> RunConditions.leadershipTransfers();
      default -> RunConditions.of(seed);
    };
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("computing")
  void converges_to_one_leader_and_equal_states_when_faults_end(long seed) {
    RandomCluster cluster = run(seed);

    Optional<String> stall = cluster.stall();

    assertEquals(Optional.empty(), stall);
    assertTrue(
        cluster.servers().stream().mapToInt(RandomClusterServer::openRequests).sum() < 10,
        "no request stays unanswered");
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5, 6, 7, 8})
  @Tag("computing")
  @Tag("nightly")
  void converges_from_more_seeds(long seed) {
    converges_to_one_leader_and_equal_states_when_faults_end(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("computing")
  void converges_also_without_client_requests(long seed) {
    assertEquals(Optional.empty(), run(seed).stallInSilence());
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5, 6, 7, 8})
  @Tag("computing")
  @Tag("nightly")
  void converges_without_client_requests_from_more_seeds(long seed) {
    converges_also_without_client_requests(seed);
  }

  @Test
  @Tag("computing")
  void brings_a_lagging_server_up_to_date_by_a_snapshot() {
    long installed = 0;

    for (long seed = FIRST_SEED; seed < FIRST_SEED + 6; seed++) {
      RandomCluster cluster =
          new RandomCluster(seed, RunConditions.longAbsences(3), RaftRules.OF_THE_PAPER);
      cluster.run(STEPS_PER_RUN);
      assertEquals(Optional.empty(), cluster.stall());
      installed += cluster.figures().installed();
    }

    assertTrue(installed > 3, installed + " snapshots installed");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("flawsAndWhatExposesThem")
  @Tag("computing")
  @Tag("nightly")
  void detects_every_flaw(String id, FlawDetections.Exposure exposure) {
    Flaw flaw = Flaws.byId(id).orElseThrow();

    Optional<String> breach = Optional.empty();
    for (long seed = exposure.seed(); seed < exposure.seed() + 200 && breach.isEmpty(); seed++) {
      breach = breachOf(seed, exposure.conditions().apply(seed), flaw);
    }

    String broken = breach.map(what -> what.replaceFirst(":.*", "")).orElse("not caught");
    assertTrue(List.of(exposure.properties().split("\\|")).contains(broken), broken);
  }

  static Stream<Arguments> flawsAndWhatExposesThem() {
    return FlawDetections.all().map(each -> arguments(each.flaw(), each));
  }

  /** Begins at a seed that has shown the bug, since only one in dozens does. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("rulesThatNoFlawBreaks")
  @Tag("computing")
  void detects_a_bug_from_a_jar(
      String property, RunConditions conditions, RaftRules broken, long firstSeed) {
    Optional<String> breach = Optional.empty();
    for (long seed = firstSeed; seed < firstSeed + 200 && breach.isEmpty(); seed++) {
      breach = breachOf(seed, conditions, broken);
    }

    assertEquals(Optional.of(property), breach.map(what -> what.replaceFirst(":.*", "")));
  }

  static Stream<Arguments> rulesThatNoFlawBreaks() {
    RaftRules countsOldVotes =
        new RaftRules() {
          @Override
          public boolean isVoteInTerm(long voteTerm, long currentTerm) {
            return true;
          }
        };
    RaftRules obeysFormerLeaders =
        new RaftRules() {
          @Override
          public boolean campaignsWhenAsked(
              long requestTerm, long currentTerm, boolean fromLeader) {
            return true;
          }
        };
    return Stream.of(
        arguments(
            "A majority must vote for a leader in its own term",
            RunConditions.lateDuplicates(5),
            countsOldVotes,
            39),
        arguments(
            "Only the leader of this term may ask a server to start an election",
            RunConditions.leadershipTransfers(),
            obeysFormerLeaders,
            3));
  }

  @Test
  void has_a_schedule_for_every_flaw_that_shows_in_a_random_cluster() {
    List<String> without = new ArrayList<>(Flaws.all().stream().map(f -> f.card().id()).toList());
    Stream<String> seen = FlawDetections.all().map(FlawDetections.Exposure::flaw);
    Stream<String> unseen = Stream.concat(UNSEEN.keySet().stream(), ON_DISK.stream());
    List<String> tooMany =
        Stream.concat(seen, unseen).filter(flaw -> !without.remove(flaw)).toList();

    assertEquals(
        List.of(), without, "add each to FlawDetections, or to UNSEEN with the reason why not");
    assertEquals(List.of(), tooMany, "named twice, or no flaws");
  }

  @Test
  void does_the_same_again_from_the_same_seed() {
    RandomCluster once = run(7);
    RandomCluster again = run(7);

    assertEquals(once.trace(), again.trace());
    assertNotEquals(once.trace(), run(8).trace());
  }

  private static Optional<String> breachOf(long seed, RunConditions conditions, RaftRules rules) {
    try {
      RandomCluster cluster = new RandomCluster(seed, conditions, rules);
      cluster.run(3 * STEPS_PER_RUN);
      return seed % 2 == 0 ? cluster.stall() : cluster.stallInSilence();
    } catch (PropertyViolationError | InvariantViolationException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  private static RandomCluster run(long seed) {
    RandomCluster cluster = new RandomCluster(seed, conditions(seed), RaftRules.OF_THE_PAPER);
    try {
      cluster.run(STEPS_PER_RUN);
    } catch (PropertyViolationError | InvariantViolationException e) {
      throw new AssertionError("repeat with -Dminos.seed=" + seed + ": " + e.getMessage(), e);
    }
    return cluster;
  }
}
