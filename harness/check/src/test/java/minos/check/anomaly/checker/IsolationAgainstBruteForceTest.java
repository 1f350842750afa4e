package minos.check.anomaly.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.history.History;
import minos.history.write.JsonLines;
import minos.model.NilReads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lists and registers with failed transactions, unknown outcomes, keys used several times in one
 * transaction, repeated values, initial values, and reads of nil that match any value.
 */
@RandomHistories
@DisplayName("Of random transactions, brute force over all executions")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class IsolationAgainstBruteForceTest {
  /** For all levels together. */
  private static final int HISTORIES = RandomHistories.Count.of(100_000);

  private static final long SEED = Long.getLong("seed", 0);
  private static final int TRANSACTIONS_MAX = Integer.getInteger("transactions", 5);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  /** A history, how it was generated, and how to check it. */
  private record Sample(
      long seed,
      TransactionScript play,
      History history,
      RandomTransactions.Traits traits,
      boolean nilSaysNothing) {

    static Sample of(long seed) {
      SplittableRandom random = new SplittableRandom(seed);
      boolean lists = random.nextBoolean();
      Long initial = !lists && random.nextInt(3) == 0 ? 0L : null;
      RandomTransactions.Traits traits =
          new RandomTransactions.Traits(lists, random.nextInt(5) == 0, initial);
      TransactionScript play = RandomTransactions.of(random, TRANSACTIONS_MAX, traits);
      return new Sample(seed, play, play.history(random), traits, random.nextInt(8) == 0);
    }

    Validity expected(Isolation isolation) {
      boolean isAllowed =
          new BruteForceIsolation(play, isolation, traits.initial(), nilSaysNothing).exist();
      return isAllowed ? Validity.VALID : Validity.INVALID;
    }

    Verdict verdict(Isolation isolation) {
      NilReads nilReads = nilSaysNothing ? NilReads.ANY : NilReads.ABSENT;
      return new IsolationChecker(isolation, traits.initial(), nilReads).check(history, AMPLE);
    }

    String text(Verdict verdict) {
      return "seed %d %s, nil says nothing: %s; %s%n%s"
          .formatted(
              seed,
              traits,
              nilSaysNothing,
              verdict.reasons(),
              String.join("\n", history.ops().stream().map(JsonLines::line).toList()));
    }
  }

  static List<Isolation> levels() {
    return Isolation.all();
  }

  @ParameterizedTest(name = "agrees about {0}")
  @MethodSource("levels")
  void agrees(Isolation isolation, TestReporter reporter) {
    Map<Validity, Integer> counts = new EnumMap<>(Validity.class);
    int samples = 0;
    int undecided = 0;
    int first = Isolation.all().indexOf(isolation);
    for (long at = first; at < HISTORIES; at += Isolation.all().size()) {
      Sample sample = Sample.of(SEED + at);
      Verdict verdict = sample.verdict(isolation);
      if (verdict.reasons().toString().contains("no committed transaction reads")) {
        continue;
      }
      samples++;
      counts.merge(verdict.validity(), 1, Integer::sum);
      if (verdict.validity() == Validity.UNKNOWN && sample.traits().repeats()) {
        undecided++;
      } else {
        assertEquals(sample.expected(isolation), verdict.validity(), () -> sample.text(verdict));
      }
    }
    reporter.publishEntry(isolation.name(), counts.toString());

    assertTrue(undecided * 500 < samples + 500, "too many are unknown: " + undecided);
    assertTrue(counts.getOrDefault(Validity.INVALID, 0) * 20 > samples, "too few are invalid");
    assertTrue(counts.getOrDefault(Validity.VALID, 0) * 2 > samples, "too few are valid");
  }
}
