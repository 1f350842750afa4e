package minos.host.syscall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.ErrorPathCounts;
import minos.run.ErrorPathTable;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A fault that waits for a call")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CallTrapTest {
  private static final String BUSY = "write wal after fsync";
  private static final String RARE = "rename snapshot after fsync";

  @Test
  void remembers_the_other_calls_so_that_a_wrong_pattern_can_be_corrected() {
    CallTrap trap =
        trap(
            new CallPoint("fsync wal", false, 0, CallPoint.Action.KILL, CallPoint.Timing.NOW),
            new SyscallStatistics());

    for (String kind : List.of("write wal", "fsync wal after write", "write wal")) {
      assertFalse(trap.tryHold(1, Optional.of(kind), "wal", () -> {}));
    }

    assertEquals(List.of("fsync wal after write", "write wal"), List.copyOf(trap.seenKinds));
  }

  @Test
  void that_is_armed_prefers_calls_that_no_steady_leader_makes_if_the_store_has_many_files() {
    SyscallStatistics kinds = new SyscallStatistics();
    String routine = kinds.recordCall("write", Path.of("wal"), new HashMap<>(), true);
    String ofElection = kinds.recordCall("write", Path.of("vote"), new HashMap<>(), false);

    double electionChance = kinds.armedPickProbability(ofElection, any -> 0, 1, false);
    assertEquals(electionChance, kinds.armedPickProbability(routine, any -> 0, 1, false));

    kinds.recordCall("write", Path.of("snapshot"), new HashMap<>(), false);
    kinds.recordCall("write", Path.of("index"), new HashMap<>(), false);

    assertTrue(electionChance > 3 * kinds.armedPickProbability(routine, any -> 0, 1, false));
    assertEquals(electionChance, kinds.armedPickProbability(routine, any -> 0, 1, true));
  }

  @Test
  void that_is_armed_often_outlasts_many_calls_on_the_first_file() {
    long waiting = IntStream.range(0, 200).filter(CallTrapTest::outlastsFirstFile).count();

    assertTrue(waiting > 70 && waiting < 130, waiting + " of 200");
  }

  private static boolean outlastsFirstFile(int seed) {
    SyscallStatistics kinds = new SyscallStatistics();
    for (String file : List.of("term", "wal", "snapshot", "index")) {
      kinds.recordCall("write", Path.of(file), new HashMap<>(), false);
    }
    CallTrap trap =
        trap(
            new CallPoint(
                CallPoint.ANY_KIND_PREFIX + seed,
                false,
                0,
                CallPoint.Action.KILL,
                CallPoint.Timing.ARMED),
            kinds);
    return IntStream.range(0, 20)
        .noneMatch(
            call -> trap.tryHold(1, Optional.of("write term after call" + call), "term", () -> {}));
  }

  @Test
  void that_is_armed_avoids_a_call_that_faults_have_hit() {
    SyscallStatistics kinds = new SyscallStatistics();
    String hit = kinds.recordCall("write", Path.of("vote"), new HashMap<>(), false);
    String notHit = kinds.recordCall("truncate", Path.of("wal"), new HashMap<>(), false);
    ToIntFunction<String> hits = kind -> kind.equals(hit) ? 1 : 0;

    assertTrue(
        kinds.armedPickProbability(hit, hits, 1, false)
            < kinds.armedPickProbability(notHit, hits, 1, false));
  }

  @Test
  void that_leaves_its_call_open_takes_each_point_once_before_it_repeats_one() {
    SeenPoints points = pointsSeenTwice(new ErrorPathCounts(), BUSY, RARE);

    assertEquals(BUSY, strike(points, "kill", RARE, BUSY), "the busiest point comes first");
    assertEquals(RARE, strike(points, "kill", BUSY, BUSY, RARE));
    assertEquals(BUSY, strike(points, "fail", BUSY, RARE), "another answer");
    assertEquals("create new", strike(points, "fail", BUSY, "create new"), "a new point");
  }

  @Test
  void that_cuts_the_power_lets_the_first_call_of_a_busy_server_pass() {
    SeenPoints points = pointsSeenTwice(new ErrorPathCounts(), BUSY);
    CallTrap trap = new CallTrap(open("power loss"), new SyscallStatistics(), points);

    assertFalse(trap.tryHold(1, Optional.of(BUSY), "wal", () -> {}));
    assertTrue(trap.tryHold(1, Optional.of(BUSY), "wal", () -> {}));
  }

  @Test
  void goes_on_where_another_run_has_stopped() {
    ErrorPathCounts shared = new ErrorPathCounts();
    assertEquals(BUSY, strike(pointsSeenTwice(shared, BUSY, RARE), "kill", BUSY, RARE));

    assertEquals(RARE, strike(pointsSeenTwice(shared, BUSY, RARE), "kill", BUSY, RARE));
  }

  @Test
  void takes_any_call_in_the_end_and_counts_the_due_one_as_missed() {
    ErrorPathCounts counts = new ErrorPathCounts();
    SeenPoints points = pointsSeenTwice(counts, BUSY, RARE);
    ErrorPath rare = new ErrorPath(RARE, ErrorPath.Answer.KILL_BEFORE);
    counts.addHits(new ErrorPath(BUSY, rare.answer()), 5);

    for (int misses = 0; misses < 2; misses++) {
      assertEquals(ErrorPathTable.State.UNTRIED, stateOf(rare, points));
      CallTrap trap = new CallTrap(open("kill"), new SyscallStatistics(), points);
      trap.stopChoosing();
      assertTrue(trap.tryHold(1, Optional.of(BUSY), "wal", () -> {}));
      trap.countMisses();
    }

    assertEquals(ErrorPathTable.State.NOT_REACHED, stateOf(rare, points));
  }

  private static ErrorPathTable.State stateOf(ErrorPath path, SeenPoints points) {
    return Objects.requireNonNull(
        ErrorPathTable.of(points.errorPaths().stream(), List.of()).states().get(path));
  }

  private static SeenPoints pointsSeenTwice(ErrorPathCounts counts, String... kinds) {
    SeenPoints points = new SeenPoints(/* canFailSyncs= */ true);
    points.beginLoad(counts);
    for (int round = 0; round < 2; round++) {
      Stream.of(kinds).forEach(points::add);
    }
    return points;
  }

  private static CallPoint open(String action) {
    return CallPoint.parse("before 'any call by 1'; hold 0 ms; " + action).orElseThrow();
  }

  /** Returns the call that the fault has hit. */
  private static String strike(SeenPoints points, String action, String... calls) {
    SyscallStatistics statistics = new SyscallStatistics();
    statistics.recordCall("write", Path.of("wal"), new HashMap<>(Map.of("wal", "fsync")), false);
    CallTrap trap = new CallTrap(open(action), statistics, points);
    return Stream.of(calls)
        .filter(it -> trap.tryHold(1, Optional.of(it), "wal", () -> {}))
        .findFirst()
        .orElseThrow();
  }

  private static CallTrap trap(CallPoint target, SyscallStatistics statistics) {
    return new CallTrap(target, statistics, new SeenPoints(/* canFailSyncs= */ true));
  }

  @Test
  void sees_one_kind_of_call_in_folders_that_are_named_by_random_uuids() {
    Path file = Path.of("snapshot-3f2b8c1e-bf07-4d2a-a9dd-0c5e7a1b9f44/data");

    assertEquals(
        "write snapshot-*/data",
        new SyscallStatistics().recordCall("write", file, new HashMap<>(), false));
  }

  @Test
  void sees_one_kind_of_call_on_temporary_files_but_keeps_chosen_names() {
    SyscallStatistics kinds = new SyscallStatistics();

    assertEquals(
        List.of("write conf.*", "write conf.*", "write conf.BACKUP", "write conf.Backup"),
        Stream.of("conf.7KbCUd", "conf.qCzaTx", "conf.BACKUP", "conf.Backup")
            .map(name -> kinds.recordCall("write", Path.of(name), new HashMap<>(), false))
            .toList());
  }

  @Test
  void matches_a_uuid_as_older_scripts_have_recorded_it() {
    CallPoint recorded =
        CallPoint.parse("before 'write *-bf*-*d*-a*dd-*/data'; hold 0 ms; kill").orElseThrow();

    assertTrue(
        trap(recorded, new SyscallStatistics())
            .tryHold(1, Optional.of("write */data"), "data", () -> {}));
  }

  @Test
  void that_is_an_armed_stall_holds_the_first_call_after_an_idle_second() {
    List<CallTrap> traps = IntStream.range(0, 20).mapToObj(CallTrapTest::armedStall).toList();

    Polling.pause(Duration.ofMillis(1_100));

    for (CallTrap trap : traps) {
      assertTrue(trap.tryHold(1, Optional.of("write vote"), "vote", () -> {}));
    }
  }

  @Test
  void that_names_a_number_holds_that_call_on_a_file_and_counts_as_no_hit() {
    SyscallStatistics statistics = new SyscallStatistics();
    CallTrap trap =
        trap(
            CallPoint.parse("armed; before 'call number 2'; hold 9 ms; go on").orElseThrow(),
            statistics);

    assertFalse(trap.tryHold(1, Optional.of("write wal"), "wal", () -> {}));
    assertFalse(trap.tryHold(1, Optional.empty(), "", () -> {}));
    assertTrue(trap.tryHold(1, Optional.of("fsync wal"), "wal", () -> {}));

    assertEquals("fsync wal", trap.triggered.join().point().kind());
    assertEquals(new SyscallStatistics().summary(), statistics.summary());
  }

  @Test
  void picks_the_next_write_a_repeated_write_or_a_call_by_its_number() {
    assertEquals("write wal after fsync", firstHeld(CallPoint.NEXT_WRITE));
    assertEquals("write wal after write", firstHeld(CallPoint.REPEATED_WRITE));
    assertEquals("write wal after fsync", firstHeld("call number 2"));
  }

  private static String firstHeld(String kind) {
    CallTrap trap =
        trap(
            CallPoint.parse("before '" + kind + "'; hold 0 ms; fail").orElseThrow(),
            new SyscallStatistics());
    return Stream.of("fsync wal after write", "write wal after fsync", "write wal after write")
        .filter(it -> trap.tryHold(1, Optional.of(it), "wal", () -> {}))
        .findFirst()
        .orElseThrow();
  }

  private static CallTrap armedStall(int seed) {
    String label =
        "armed; before '%s%d'; hold 9 ms; go on".formatted(CallPoint.ANY_KIND_PREFIX, seed);
    return trap(CallPoint.parse(label).orElseThrow(), new SyscallStatistics());
  }
}
