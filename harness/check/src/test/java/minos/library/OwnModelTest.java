package minos.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import minos.check.Limits;
import minos.check.Validity;
import minos.history.History;
import minos.history.Operation;
import minos.model.Model;
import minos.model.Next;
import minos.model.Register;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A model of the user")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OwnModelTest {
  private enum Color {
    RED
  }

  private enum Wine {
    RED
  }

  private record Entry(String name, Color color) {}

  private static final Model<?> POOL =
      Model.ofNext(
          "pool",
          () -> 0L,
          (taken, call) -> {
            long next =
                taken
                    + (call.f().equals("acquire") ? 1 : -1)
                        * (Long) Objects.requireNonNull(call.argument());
            return next < 0 ? Next.impossible("only " + taken + " are taken") : Next.state(next);
          });

  @Test
  void is_quoted_in_neutral_words_with_the_last_operations_and_the_state_before_them() {
    List<TimedCall> calls = new ArrayList<>();
    for (int at = 0; at < 500; at++) {
      calls.add(TimedCall.ok(0, "acquire", 1, true, 2L * at, 2L * at + 1));
    }
    calls.add(TimedCall.ok(0, "release", 501, true, 2000, 2001));

    LinearizabilityCheck check = LinearizabilityCheck.of(POOL, Histories.of(calls));

    assertEquals(
        "INVALID\n"
            + "no order: process 0 called release(501) and got true (ops 1000-1001), which fits no"
            + " order. When it returned, the state was 500. The model says: \"only 500 are taken\"."
            + " Earlier operations (485) are not listed; they leave the state 485.",
        check.toString());
    assertEquals(16, check.contradiction().size());
  }

  @Test
  void gets_one_order_for_all_objects() {
    History history =
        Histories.of(
            List.of(
                TimedCall.ok(0, "release", 1, true, 0, 9).onKey("a"),
                TimedCall.ok(1, "acquire", 1, true, 1, 2).onKey("b"),
                TimedCall.unknown(2, "acquire", 1, 3).onKey("a"),
                TimedCall.ok(3, "release", 1, true, 10, 11).onKey("b")));

    List<Operation> order = LinearizabilityCheck.of(POOL, history).order().orElseThrow();

    assertEquals(List.of(1, 2, 0, 3), order.stream().map(Operation::process).toList());
  }

  @Test
  void gets_values_of_Java_as_they_were_given_while_a_built_in_one_compares_their_contents() {
    Function<Integer, Object> value =
        last -> List.of(new Entry("a", Color.RED), Set.of(1), new byte[] {last.byteValue()});
    Function<Integer, History> reading =
        last ->
            Histories.of(
                List.of(
                    TimedCall.ok(0, "write", value.apply(7), null, 0, 1),
                    TimedCall.ok(0, "read", null, value.apply(last), 2, 3)));
    Object[] expected = {new Entry("a", Color.RED), Set.of(1L), new byte[] {7}};
    Model<?> own =
        Model.of(
            "own",
            () -> 0,
            (state, call) ->
                Optional.of(state)
                    .filter(any ->
                        call.f().equals("write")
                            || (call.result() instanceof List<?> read
                                && Arrays.deepEquals(expected, read.toArray()))));

    for (Model<?> model : List.of(own, new Register())) {
      assertEquals(
          Validity.VALID, LinearizabilityCheck.of(model, reading.apply(7)).verdict().validity());
      assertEquals(
          Validity.INVALID, LinearizabilityCheck.of(model, reading.apply(8)).verdict().validity());
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void cannot_hold_up_the_check_with_a_step_that_never_ends() {
    CompletableFuture<Optional<Integer>> never = new CompletableFuture<>();
    Model<?> stuck = Model.of("stuck", () -> 0, (state, call) -> never.join());
    History history = Histories.of(List.of(TimedCall.ok(0, "tick", null, null, 0, 1)));

    String said =
        LinearizabilityCheck.of(stuck, history, new Limits(Duration.ofMillis(50), 1 << 20))
            .toString();

    never.complete(Optional.empty());
    assertTrue(said.startsWith("UNKNOWN") && said.contains("in a step of the model"), said);
  }

  @Test
  void passes_no_history_in_which_hardly_anything_succeeded() {
    List<TimedCall> calls = new ArrayList<>(List.of(TimedCall.ok(0, "acquire", 1, true, 0, 1)));
    IntStream.range(2, 200).forEach(at -> calls.add(TimedCall.unknown(at, "acquire", 1, at)));

    String said = LinearizabilityCheck.of(POOL, Histories.of(calls)).toString();

    assertTrue(said.startsWith("UNKNOWN\nOnly 1 of 199"), said);
  }

  @Test
  void keeps_keys_of_different_types_apart() {
    History history =
        Histories.of(
            List.of(
                TimedCall.ok(0, "acquire", 1, true, 0, 1).onKey(Color.RED),
                TimedCall.ok(0, "release", 1, true, 2, 3).onKey(Wine.RED)));

    assertEquals(Validity.INVALID, LinearizabilityCheck.of(POOL, history).verdict().validity());
  }

  @Test
  void has_an_early_timeout_in_its_contradiction_if_that_needs_it() {
    Register builtIn = new Register();
    Model<?> register = Model.of("own", builtIn::initial, builtIn::step);
    List<TimedCall> calls = new ArrayList<>(List.of(TimedCall.unknown(1, "write", -1, 0)));
    IntStream.range(1, 50)
        .forEach(at -> calls.add(TimedCall.ok(0, "write", at, null, 2L * at, 2L * at + 1)));
    calls.add(TimedCall.ok(0, "read", null, -1, 200, 201));
    calls.add(TimedCall.ok(0, "read", null, 49, 202, 203));

    assertTrue(
        LinearizabilityCheck.of(register, Histories.of(calls))
            .contradiction()
            .getFirst()
            .isUnknown());
  }
}
