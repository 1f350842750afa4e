package minos.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Counterexample;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdicts;
import minos.model.Call;
import minos.model.Model;
import minos.model.Next;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("With a random automaton as the model")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
@RandomHistories
class OwnModelAgainstBruteForceTest {
  private static final int SEEDS = RandomHistories.Count.of(4_000);

  /** So little memory that many searches must forget states. */
  private static final Limits TIGHT = new Limits(Duration.ofMinutes(1), 24 << 10);

  private enum Input {
    A,
    B,
    C
  }

  private record Output(int number) {}

  private record Edge(int from, Input input, Output output, int to) {}

  /** Some edges are loops, so that a call reads in one state and changes another. */
  private static List<Edge> automaton(SplittableRandom random, int choices, boolean hasManyLoops) {
    int states = random.nextInt(2, 6);

    List<Edge> edges = new ArrayList<>();
    for (int from = 0; from < states; from++) {
      for (Input input : Input.values()) {
        for (int left = random.nextInt(choices); left >= 0; left--) {
          edges.add(
              new Edge(
                  from,
                  input,
                  new Output(random.nextInt(3)),
                  hasManyLoops
                      ? (random.nextBoolean() ? from : random.nextInt(states))
                      : rarelyTheSame(from, states, random)));
        }
      }
    }
    return edges;
  }

  /** With few loops, the search stops expecting reads. */
  private static int rarelyTheSame(int from, int states, SplittableRandom random) {
    return random.nextInt(20) == 0 ? from : (from + random.nextInt(1, states)) % states;
  }

  private static List<Edge> possible(List<Edge> edges, int state, Call call) {
    return edges.stream()
        .filter(it ->
            it.from() == state
                && it.input().equals(call.argument())
                && (!call.known() || it.output().equals(call.result())))
        .toList();
  }

  /** Those of the automaton, but for about one result. No two times are equal. */
  private static List<TimedCall> calls(List<Edge> edges, SplittableRandom random) {
    int count = random.nextInt(2, 45);
    int reach = random.nextInt(1, 5);
    List<TimedCall> calls = new ArrayList<>();
    int state = 0;
    for (int at = 0; at < count; at++) {
      long start = 100L * (at + 9 - random.nextInt(reach)) + at;
      long end = 100L * (at + 9 + random.nextInt(reach)) + at + 50;
      Input input = Input.values()[random.nextInt(3)];
      TimedCall unknown = TimedCall.unknown(at, "do", input, start);
      List<Edge> choices = possible(edges, state, unknown.call());
      Edge edge = choices.get(random.nextInt(choices.size()));
      boolean timesOut = at > 0 && random.nextInt(count) == 0;
      Output output = random.nextInt(count) < 2 ? new Output(random.nextInt(3)) : edge.output();
      calls.add(timesOut ? unknown : TimedCall.ok(at, "do", input, output, start, end));
      state = timesOut && random.nextBoolean() ? state : edge.to();
    }
    return calls;
  }

  /** The definition: any call that no other precedes may be next, along any edge. */
  private static boolean hasOrder(
      List<Edge> edges, int state, List<TimedCall> left, Set<List<?>> tried) {
    OptionalLong deadline =
        left.stream().filter(it -> it.call().known()).mapToLong(TimedCall::end).min();
    if (deadline.isEmpty() || !tried.add(List.of(state, left))) {
      return deadline.isEmpty();
    }
    return left.stream()
        .filter(it -> it.start() < deadline.getAsLong())
        .anyMatch(next ->
            possible(edges, state, next.call()).stream()
                .anyMatch(edge ->
                    hasOrder(
                        edges,
                        edge.to(),
                        left.stream().filter(it -> it.client() != next.client()).toList(),
                        tried)));
  }

  @ParameterizedTest(name = "with up to {0} next states, many loops: {1}")
  @CsvSource({"1, true", "3, true", "1, false", "3, false"})
  void the_verdict_is_that_of_the_definition_and_comes_with_its_proof(
      int choices, boolean hasManyLoops) {
    int violations = 0;

    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Edge> edges = automaton(random, choices, hasManyLoops);
      List<TimedCall> calls = calls(edges, random);
      Model<?> model =
          choices == 1
              ? Model.of(
                  "own",
                  () -> 0,
                  (state, call) -> possible(edges, state, call).stream().map(Edge::to).findFirst())
              : Model.ofNext(
                  "own",
                  () -> 0,
                  (state, call) ->
                      Next.anyOf(possible(edges, state, call).stream().map(Edge::to).toList()));

      LinearizabilityCheck check =
          LinearizabilityCheck.of(
              model, Histories.of(calls), seed % 2 == 0 || !hasManyLoops ? Limits.DEFAULT : TIGHT);

      boolean isValid = hasOrder(edges, 0, calls, new HashSet<>());
      String message = "seed " + seed + ": " + check;
      assertEquals(
          isValid ? Validity.VALID : Validity.INVALID, check.verdict().validity(), message);
      assertEquals(isValid, check.order().isPresent(), message);
      if (!isValid) {
        violations++;
        Counterexample found = Verdicts.counterexamples(check.verdict()).findFirst().orElseThrow();
        assertTrue(found.core().size() <= 20, message);
        assertTrue(found.possible().stream().allMatch(state -> state.matches("\\d")), message);
        assertTrue(found.explanation().get().getLast().endsWith("confirms this."), message);
      }
    }

    assertTrue(violations > SEEDS / 10 && violations < SEEDS * 9 / 10, violations + " violations");
  }
}
