package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.CertificateCheck;
import minos.history.History;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.model.CasRegister;
import minos.model.Model;
import minos.model.Mutex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/**
 * Histories in which all values that clients find were there at some time. Their anomalies are
 * harder to tell apart than those with invented values. {@code -Dhistories=1000000 -Dseed=7} tries
 * others.
 */
@RandomHistories
@DisplayName("The cause of a history in which only the order is wrong")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OldValuesTest {
  private static final int HISTORIES = RandomHistories.Count.of(20_000);
  private static final int SEED = Integer.getInteger("seed", 0);
  private static final int PROCESSES = 4;
  private static final List<String> FS = List.of("write", "cas", "read", "read");
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @Test
  void is_confirmed_by_the_history_and_by_brute_force() {
    Map<String, Integer> rules = new TreeMap<>();
    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      boolean isLock = seed % 10 == 0;
      refused(isLock ? new Mutex() : new CasRegister(), random(random, isLock), seed)
          .ifPresent(found -> rules.merge(found.certificate().anomalyName(), 1, Integer::sum));
    }
    if (HISTORIES >= 20_000) {
      Set<String> common =
          Set.of(
              "lost update",
              "stale read",
              "reads that exclude each other",
              "a lock held twice",
              "a lock released that was free");
      assertTrue(rules.keySet().containsAll(common), rules::toString);
    }
  }

  private static Optional<Counterexample> refused(Model<?> model, History history, int seed) {
    String shown =
        "seed %d:\n%s"
            .formatted(
                seed, String.join("\n", history.ops().stream().map(JsonLines::line).toList()));
    Verdict verdict = Linearizability.ofRecorded(model).check(history, AMPLE);
    boolean legal = BruteForce.isLinearizable(model, history.operations());
    assertEquals(legal ? Validity.VALID : Validity.INVALID, verdict.validity(), shown);
    if (legal) {
      return Optional.empty();
    }
    Counterexample found = verdict.parts().getFirst().counterexample().orElseThrow();
    assertEquals(
        Optional.empty(),
        new CertificateCheck(model, history.operations()).findError(found.certificate()),
        () -> found + "\n" + shown);
    List<Operation> enough =
        history.operations().stream()
            .filter(operation -> operation.isUnknown() || found.core().contains(operation))
            .toList();
    assertFalse(BruteForce.isLinearizable(model, enough), () -> found + "\n" + shown);
    return Optional.of(found);
  }

  /** Up to 4 concurrent operations; one in ten has an unknown outcome. */
  private static History random(SplittableRandom random, boolean isLock) {
    HistoryBuilder recorder = new HistoryBuilder();
    List<Long> written = new ArrayList<>(List.of(0L));
    if (!isLock) {
      recorder.write(PROCESSES, 0L);
    }
    Map<Integer, String> open = new HashMap<>();
    Set<Integer> gone = new HashSet<>();
    for (int event = 4 + random.nextInt(12); event > 0; event--) {
      int process = random.nextInt(PROCESSES);
      String begun = open.remove(process);
      if (begun == null && !gone.contains(process)) {
        String f = isLock ? lock(random) : FS.get(random.nextInt(FS.size()));
        open.put(process, f);
        recorder.invoke(process, f, argument(f, random, written));
      } else if (begun != null && random.nextInt(10) == 0) {
        recorder.info(process);
        gone.add(process);
      } else if (begun != null && begun.equals("read")) {
        recorder.ok(process, one(random, written));
      } else if (begun != null) {
        recorder.ok(process);
      }
    }
    return recorder.history();
  }

  private static String lock(SplittableRandom random) {
    return random.nextBoolean() ? "acquire" : "release";
  }

  /** Most written values are new; swaps expect a value written before. */
  private static @Nullable Object argument(String f, SplittableRandom random, List<Long> written) {
    if (!f.equals("write") && !f.equals("cas")) {
      return null;
    }
    long old = one(random, written);
    long next = random.nextInt(5) == 0 ? one(random, written) : written.size();
    written.add(next);
    return f.equals("write") ? next : List.of(old, next);
  }

  private static Long one(SplittableRandom random, List<Long> written) {
    return written.get(random.nextInt(written.size()));
  }
}
