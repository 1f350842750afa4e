package minos.check.weaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.history.write.JsonLines;
import minos.model.CasRegister;
import minos.model.Register;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@RandomHistories
@DisplayName("What asks for less than linearizability")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WeakerTest {
  private static final int HISTORIES = RandomHistories.Count.of(5_000);
  private static final long SEED = Long.getLong("seed", 0);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  /** Processes write one after another, one a second; then another one reads after 10 seconds. */
  private static History readAtTen(@Nullable Object value) {
    List<Op> ops = new ArrayList<>();
    for (long second = 1; second <= 4; second++) {
      add(ops, 2 * second, 0, Op.Type.INVOKE, "write", "x", second);
      add(ops, 2 * second + 1, 0, Op.Type.OK, "write", "x", second);
    }
    add(ops, 10, 1, Op.Type.INVOKE, "read", "x", null);
    add(ops, 11, 1, Op.Type.OK, "read", "x", value);
    return new History(ops);
  }

  private static void add(
      List<Op> ops,
      long second,
      int process,
      Op.Type type,
      String f,
      String key,
      @Nullable Object value) {
    ops.add(new Op(ops.size(), second * 1_000_000_000L, process, type, f, key, value, Map.of()));
  }

  @Test
  void a_read_may_be_as_old_as_it_is_told_and_no_older() {
    assertEquals(Validity.VALID, byTime(readAtTen(4L), 1).validity());
    assertEquals(Validity.INVALID, byTime(readAtTen(3L), 0.9).validity());
    assertEquals(Validity.VALID, byTime(readAtTen(3L), 1).validity(), "4 was written at 9 s");
    assertEquals(Validity.INVALID, byTime(readAtTen(2L), 2.9).validity());
    assertEquals(Validity.VALID, byTime(readAtTen(2L), 3).validity());
    assertEquals(Validity.INVALID, byTime(readAtTen(9L), 100).validity(), "nobody wrote that");
  }

  @Test
  void a_read_may_be_as_many_versions_behind_as_it_is_told_and_no_more() {
    for (long value = 1; value <= 4; value++) {
      for (int versions = 0; versions <= 4; versions++) {
        Verdict verdict =
            BoundedStaleness.byVersions(new Register(), versions).check(readAtTen(value), AMPLE);
        assertEquals(4 - value <= versions ? Validity.VALID : Validity.INVALID, verdict.validity());
      }
    }
  }

  @Test
  void what_changes_nothing_is_no_version() {
    List<Op> ops = new ArrayList<>();
    for (long value : new long[] {1, 2, 2}) {
      does(ops, 0, "write", value);
    }
    reads(ops, 1, "x", 1L);

    assertEquals(Validity.VALID, byVersions(new History(ops), 1).validity());
    assertEquals(Validity.INVALID, byVersions(new History(ops), 0).validity());
  }

  @Test
  void only_reads_may_be_old() {
    List<Op> ops = new ArrayList<>();
    does(ops, 0, "write", 1L);
    does(ops, 0, "write", 2L);
    does(ops, 1, "cas", List.of(1L, 3L));

    assertEquals(Validity.INVALID, byVersions(new History(ops), 1).validity());
    assertEquals(
        Validity.INVALID,
        BoundedStaleness.byTime(new CasRegister(), Duration.ofSeconds(100), "100s")
            .check(new History(ops), AMPLE)
            .validity());
  }

  private static void does(List<Op> ops, int process, String f, Object value) {
    add(ops, ops.size(), process, Op.Type.INVOKE, f, "x", value);
    add(ops, ops.size(), process, Op.Type.OK, f, "x", value);
  }

  private static Verdict byVersions(History history, int versions) {
    return BoundedStaleness.byVersions(new CasRegister(), versions).check(history, AMPLE);
  }

  @Test
  void says_how_old_a_read_may_have_been_and_which_operation_was_older() {
    Verdict verdict = byTime(readAtTen(2L), 1);

    assertEquals("bounded-staleness:1.0s", verdict.checker());
    assertTrue(
        verdict
            .reasons()
            .getFirst()
            .startsWith(
                "bounded-staleness:1.0s key x: Even if reads may be 1.0s old: stale read:"
                    + " process 1 read 2 (ops 8-9), although"),
        verdict.reasons()::toString);
  }

  @Test
  void is_unknown_by_time_where_the_history_has_none() {
    List<Op> ops = new ArrayList<>();
    add(ops, 0, 0, Op.Type.INVOKE, "read", "x", null);
    add(ops, 0, 0, Op.Type.OK, "read", "x", null);

    assertEquals(Validity.UNKNOWN, byTime(new History(ops), 1).validity());
  }

  private static Verdict byTime(History history, double seconds) {
    return BoundedStaleness.byTime(
            new Register(), Duration.ofNanos((long) (seconds * 1e9)), seconds + "s")
        .check(history, AMPLE);
  }

  private static void reads(List<Op> ops, int process, String key, @Nullable Object value) {
    add(ops, ops.size(), process, Op.Type.INVOKE, "read", key, null);
    add(ops, ops.size(), process, Op.Type.OK, "read", key, value);
  }

  @Test
  void staleness_of_nothing_is_linearizability() {
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history = RandomPrograms.of(random, 2 + random.nextInt(7), 3, "read", "write", "cas");
      Validity linear =
          Linearizability.ofRecorded(new CasRegister()).check(history, AMPLE).validity();
      Checker strict = BoundedStaleness.byVersions(new CasRegister(), 0);
      assertEquals(linear, strict.check(history, AMPLE).validity(), text(history));
      if (linear == Validity.VALID) {
        assertEquals(
            Validity.VALID,
            new SequentialConsistency(new CasRegister()).check(history, AMPLE).validity());
        assertEquals(
            Validity.VALID,
            BoundedStaleness.byTime(new CasRegister(), Duration.ofNanos(3), "3ns")
                .check(history, AMPLE)
                .validity());
      }
    }
  }

  private static String text(History history) {
    return String.join("\n", history.ops().stream().map(JsonLines::line).toList());
  }
}
