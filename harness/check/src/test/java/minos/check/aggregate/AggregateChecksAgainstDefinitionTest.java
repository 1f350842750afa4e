package minos.check.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.aggregate.RandomAnswers.Does;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.write.JsonLines;
import minos.model.Counter;
import minos.model.GrowOnlySet;
import minos.model.Model;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RandomHistories
@DisplayName("The checks that count, on random histories")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class AggregateChecksAgainstDefinitionTest {
  private static final int HISTORIES = RandomHistories.Count.of(5_000);
  private static final long SEED = Long.getLong("seed", 0);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @Test
  void give_a_set_the_verdict_of_Jepsens_rule() {
    Function<SplittableRandom, History> sets =
        random -> RandomObjectHistory.of(random, false, "add", "add", "read");

    agree("set", sets, JepsenRules::set);
    agree("set-full", sets, history -> JepsenRules.setFull(history, false));
    agree("set-full:linearizable", sets, history -> JepsenRules.setFull(history, true));
  }

  @Test
  void give_a_queue_the_verdict_of_Jepsens_rule() {
    Function<SplittableRandom, History> queues =
        random -> RandomObjectHistory.of(random, false, "enqueue", "dequeue", "dequeue", "drain");

    agree("queue", queues, JepsenRules::queue);
    agree("total-queue", queues, JepsenRules::totalQueue);
  }

  @Test
  void give_a_counter_the_verdict_of_Jepsens_rule() {
    agree(
        "counter",
        random -> RandomObjectHistory.of(random, true, "add", "add", "read"),
        JepsenRules::counter);
  }

  @Test
  void give_ids_the_verdict_of_Jepsens_rule() {
    agree(
        "unique-ids",
        random ->
            RandomAnswers.of(
                random, () -> new Does("generate", null), generate -> random.nextLong(40)),
        JepsenRules::uniqueIds);
  }

  @Test
  void give_a_bank_the_verdict_of_Jepsens_rule() {
    Map<String, Long> transfer = Map.of("from", 1L, "to", 2L, "amount", 3L);

    agree(
        "bank:10",
        random ->
            RandomAnswers.of(
                random,
                () ->
                    random.nextBoolean() ? new Does("read", null) : new Does("transfer", transfer),
                does -> does.f().equals("read") ? balances(random) : does.value()),
        history -> JepsenRules.bank(history, 10));
  }

  /** Balances that usually sum up to 10; accounts without money may be missing. */
  private static Map<String, @Nullable Long> balances(SplittableRandom random) {
    long one = random.nextLong(-1, 12);
    Map<String, @Nullable Long> balances = new HashMap<>();
    balances.put("a", one);
    balances.put("b", random.nextInt(15) == 0 ? random.nextLong(10) : 10 - one);
    balances.values().removeIf(balance -> balance == 0 && random.nextBoolean());
    if (random.nextInt(30) == 0) {
      balances.put("c", null);
    }
    return balances;
  }

  @Test
  void give_a_long_fork_the_verdict_of_Jepsens_rule() {
    List<Object> read = List.of(step("r", 1, null), step("r", 2, null));

    agree(
        "long-fork",
        random ->
            RandomAnswers.of(
                random,
                () ->
                    random.nextInt(4) == 0
                        ? new Does("write", List.of(step("w", random.nextInt(20), 1L)))
                        : new Does("read", read),
                does -> does.f().equals("read") ? seen(random) : does.value()),
        JepsenRules::longFork);
  }

  private static List<Object> seen(SplittableRandom random) {
    boolean first = random.nextBoolean();
    boolean second = random.nextInt(8) == 0 || (first && random.nextBoolean());
    List<Object> steps =
        Arrays.asList(step("r", 1, first ? 1L : null), step("r", 2, second ? 1L : null));
    if (random.nextBoolean()) {
      Collections.reverse(steps);
    }
    return steps;
  }

  private static List<@Nullable Object> step(String f, long key, @Nullable Object value) {
    return Arrays.asList(f, key, value);
  }

  @Test
  void give_outcomes_the_verdict_of_Jepsens_rule() {
    agree(
        "stats",
        random ->
            RandomAnswers.of(
                random, () -> new Does(random.nextBoolean() ? "read" : "write", null), Does::value),
        JepsenRules::stats);
  }

  private static void agree(
      String check,
      Function<SplittableRandom, History> histories,
      Function<History, Validity> rule) {
    Map<Validity, Integer> counts = new EnumMap<>(Validity.class);
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      History history = histories.apply(new SplittableRandom(seed));
      Validity expected = rule.apply(history);
      Verdict verdict = AggregateChecks.named(check).orElseThrow().check(history, AMPLE);
      long which = seed;
      assertEquals(
          expected,
          verdict.validity(),
          () -> "%s, seed %d: %s\n%s".formatted(check, which, verdict.reasons(), text(history)));
      counts.merge(expected, 1, Integer::sum);
    }
    for (Validity validity : Validity.values()) {
      assertTrue(
          counts.getOrDefault(validity, 0) >= HISTORIES / 200,
          () -> "%s: too few are %s: %s".formatted(check, validity, counts));
    }
  }

  /** A history that such a check refuses is not linearizable either. */
  @Test
  void refuse_nothing_that_is_linearizable() {
    soundness(new GrowOnlySet(), "set-full:strict", "add", "add", "read");
    soundness(new GrowOnlySet(), "set-full:linearizable:strict", "add", "add", "read");
    soundness(new Counter(), "counter", "add", "read");
    soundness(new BagModel(), "queue:strict", "enqueue", "dequeue", "drain");
  }

  private static void soundness(Model<?> model, String check, String... fs) {
    int refused = 0;
    int passed = 0;
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      History history =
          RandomObjectHistory.of(new SplittableRandom(seed), model instanceof Counter, fs);
      Verdict verdict = AggregateChecks.named(check).orElseThrow().check(history, AMPLE);
      Validity whole = Linearizability.ofRecorded(model).check(history, AMPLE).validity();
      refused += verdict.validity() == Validity.INVALID ? 1 : 0;
      passed += verdict.validity() == Validity.VALID ? 1 : 0;
      long which = seed;
      assertTrue(
          verdict.validity() != Validity.INVALID || whole == Validity.INVALID,
          () -> "%s, seed %d: %s\n%s".formatted(check, which, verdict.reasons(), text(history)));
    }
    assertTrue(refused > HISTORIES / 50, check + " refused too few: " + refused);
    assertTrue(passed > HISTORIES / 50, check + " passed too few: " + passed);
  }

  private static String text(History history) {
    return String.join("\n", history.ops().stream().map(JsonLines::line).toList());
  }
}
