package minos.check.weaker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.model.Models;
import minos.model.Register;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A store that promises stale reads")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StaleReadsPromiseTest {
  private final List<Op> ops = new ArrayList<>();

  private void add(
      int process, Op.Type type, String f, @Nullable Object value, Map<String, Object> extra) {
    ops.add(new Op(ops.size(), ops.size(), process, type, f, 1L, value, extra));
  }

  private void done(int process, String node, String f, @Nullable Object value) {
    add(process, Op.Type.INVOKE, f, f.equals("read") ? null : value, Map.of());
    add(process, Op.Type.OK, f, value, Map.of("node", node));
  }

  private void finalRead(int process, @Nullable Object value) {
    add(process, Op.Type.INVOKE, "read", null, Map.of(StaleReads.FINAL_FIELD, true));
    add(process, Op.Type.OK, "read", value, Map.of());
  }

  private Validity validity(String model, boolean keepsSessions) {
    return verdict(model, keepsSessions).validity();
  }

  private Verdict verdict(String model, boolean keepsSessions) {
    return new StaleReads(new Linearizability(Models.named(model).orElseThrow()), keepsSessions)
        .check(new History(ops), new Budget(Limits.DEFAULT, () -> 0));
  }

  private List<Validity> staleAndSequential() {
    return List.of(validity("cas-register", false), validity("cas-register", true));
  }

  private void twoWrites() {
    done(0, "n1", "write", 1L);
    done(0, "n1", "write", 2L);
  }

  @Test
  void may_return_any_earlier_value_but_only_without_sessions_to_a_client_that_saw_a_later_one() {
    twoWrites();
    done(1, "n2", "read", 2L);
    done(1, "n2", "read", 1L);
    finalRead(9, 2L);

    assertEquals(List.of(Validity.VALID, Validity.INVALID), staleAndSequential());
  }

  @ParameterizedTest
  @CsvSource({"1, stale read", "7, a value out of nowhere"})
  void gets_the_usual_name_for_each_anomaly(long finalValue, String anomaly) {
    twoWrites();
    finalRead(9, finalValue);

    Verdict verdict = verdict("cas-register", /* keepsSessions= */ false);

    assertEquals(
        List.of(anomaly),
        Verdicts.counterexamples(verdict).map(it -> it.certificate().anomalyName()).toList());
  }

  @Test
  void must_show_a_session_its_own_write() {
    twoWrites();
    done(0, "n1", "read", null);
    finalRead(9, 2L);

    assertEquals(List.of(Validity.VALID, Validity.INVALID), staleAndSequential());
  }

  @Test
  void begins_a_new_session_at_another_node() {
    twoWrites();
    done(0, "n2", "read", 1L);
    finalRead(9, 2L);

    assertEquals(List.of(Validity.VALID, Validity.VALID), staleAndSequential());
  }

  @Test
  void does_not_go_back_if_the_old_value_was_written_again() {
    twoWrites();
    done(1, "n2", "read", 2L);
    done(0, "n1", "write", 1L);
    done(1, "n2", "read", 1L);
    finalRead(9, 1L);

    assertEquals(List.of(Validity.VALID, Validity.VALID), staleAndSequential());
  }

  @Test
  void may_return_an_initial_value_that_is_written_again_later() {
    done(1, "n2", "read", 0L);
    done(0, "n1", "write", 1L);
    done(1, "n2", "read", 1L);
    done(0, "n1", "write", 0L);
    finalRead(9, 0L);

    Verdict verdict =
        new StaleReads(new Linearizability(new Register(0L)), true)
            .check(new History(ops), new Budget(Limits.DEFAULT, () -> 0));

    assertEquals(Validity.VALID, verdict.validity(), verdict.reasons()::toString);
  }

  @Test
  void may_replace_one_list_with_another_in_a_register() {
    done(0, "n1", "write", List.of(1L));
    done(1, "n2", "read", List.of(1L));
    done(0, "n1", "write", List.of(2L));
    done(1, "n2", "read", List.of(2L));
    finalRead(9, List.of(2L));

    assertEquals(List.of(Validity.VALID, Validity.VALID), staleAndSequential());
  }

  @Test
  void must_not_return_a_value_before_it_is_written() {
    done(1, "n2", "read", 2L);
    twoWrites();
    finalRead(9, 2L);

    assertEquals(Validity.INVALID, validity("cas-register", false));
  }

  @Test
  void must_order_its_changes() {
    twoWrites();
    done(1, "n2", "cas", List.of(1L, 3L));
    finalRead(9, 3L);

    assertEquals(Validity.INVALID, validity("cas-register", false));
  }

  @Test
  void must_have_the_last_value_at_every_node_in_the_end() {
    twoWrites();
    finalRead(8, 2L);
    finalRead(9, 1L);

    assertEquals(Validity.INVALID, validity("cas-register", false));
  }

  @Test
  void may_still_spread_a_write_of_unknown_outcome_during_the_final_reads() {
    done(0, "n1", "write", 1L);
    add(0, Op.Type.INVOKE, "write", 2L, Map.of());
    add(0, Op.Type.INFO, "write", 2L, Map.of());
    finalRead(8, 2L);
    finalRead(9, 1L);

    assertEquals(Validity.VALID, validity("cas-register", false));
  }

  @Test
  void is_unknown_without_a_final_read() {
    twoWrites();
    done(1, "n2", "read", 1L);

    assertEquals(Validity.UNKNOWN, validity("cas-register", false));
  }

  @Test
  void may_lack_an_element_that_the_session_has_removed() {
    done(0, "n1", "add", 1L);
    done(0, "n1", "remove", 1L);
    done(0, "n1", "read", List.of());
    finalRead(9, List.of());

    assertEquals(Validity.VALID, validity("set", /* keepsSessions= */ true));
  }

  @Test
  void may_show_a_lower_count_after_a_decrement() {
    done(0, "n1", "add", 2L);
    done(0, "n1", "read", 2L);
    done(0, "n1", "decrement", 1L);
    done(0, "n1", "read", 1L);
    finalRead(9, 1L);

    assertEquals(Validity.VALID, validity("counter", /* keepsSessions= */ true));
  }

  @Test
  void must_not_hide_an_increment_that_the_session_has_seen() {
    done(0, "n1", "increment", 1L);
    done(1, "n2", "read", 1L);
    done(1, "n2", "read", 0L);
    finalRead(9, 1L);

    assertEquals(Validity.VALID, validity("counter", /* keepsSessions= */ false));
    assertEquals(Validity.INVALID, validity("counter", /* keepsSessions= */ true));
  }

  @Test
  void must_not_take_an_element_of_a_set_back_within_a_session() {
    done(0, "n1", "add", 1L);
    done(1, "n2", "read", List.of(1L));
    done(1, "n2", "read", List.of());
    finalRead(9, List.of(1L));

    assertEquals(
        List.of(Validity.VALID, Validity.INVALID),
        List.of(validity("grow-only-set", false), validity("grow-only-set", true)));
  }

  /** With one writer, the definition is simple: a read returns one of the values so far. */
  @Test
  void agrees_with_the_definition_on_random_histories() {
    Random random = new Random(1);
    Set<List<Validity>> seen = new HashSet<>();
    for (int history = 0; history < 500; history++) {
      ops.clear();
      long written = 1;
      done(0, "n1", "write", written);
      long[] floors = new long[3];
      boolean isStale = true;
      boolean isSequential = true;
      for (int step = 0; step < 6; step++) {
        int reader = random.nextInt(3);
        if (reader == 0) {
          done(0, "n1", "write", ++written);
        } else {
          long found = 1 + random.nextLong(written + (random.nextInt(10) == 0 ? 1 : 0));
          done(reader, "n2", "read", found);
          isStale &= found <= written;
          isSequential &= found >= floors[reader];
          floors[reader] = found;
        }
      }
      finalRead(9, written);
      List<Validity> expected =
          Stream.of(isStale, isStale && isSequential)
              .map(it -> it ? Validity.VALID : Validity.INVALID)
              .toList();
      assertEquals(expected, staleAndSequential(), ops::toString);
      seen.add(expected);
    }
    assertEquals(3, seen.size());
  }
}
