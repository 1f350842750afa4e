package minos.check.anomaly.checker;

import static minos.check.anomaly.checker.TransactionScript.read;
import static minos.check.anomaly.checker.TransactionScript.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.anomaly.Isolation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/** The histories are too long for brute force, and their times mislead the first order. */
@RandomHistories
@DisplayName("The check of causal consistency")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CausalAgainstDefinitionTest {
  private static final int TRANSACTIONS = 24;
  private static final int PROCESSES = 14;
  private static final int KEYS = 3;
  private static final int NONE = -1;

  /** Reads one key from the transaction {@code source}, and then writes its own number to one. */
  private record Txn(int process, int readKey, int source, int writtenKey, BitSet past) {}

  @Test
  void agrees_with_all_constraints_between_all_transactions() {
    IsolationChecker checker = new IsolationChecker(Isolation.named("causal").orElseThrow());
    Budget ample = new Budget(Duration.ofHours(1), () -> 0L);
    int histories = RandomHistories.Count.of(30_000);
    int valid = 0;
    for (int seed = 0; seed < histories; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Txn> txns = draw(random);
      boolean isValid = isCausal(txns);

      assertEquals(
          isValid ? Validity.VALID : Validity.INVALID,
          checker.check(script(txns, random).history(), ample).validity(),
          "seed " + seed);
      valid += isValid ? 1 : 0;
    }
    assertTrue(valid > histories / 20 && valid < histories * 19 / 20, valid + " are valid");
  }

  /** No read misses a write that its source precedes, so only cycles make a history invalid. */
  private static List<Txn> draw(SplittableRandom random) {
    List<Txn> txns = new ArrayList<>();
    while (txns.size() < TRANSACTIONS) {
      int process = random.nextInt(PROCESSES);
      int key = random.nextInt(KEYS);
      BitSet past = new BitSet();
      IntStream.range(0, txns.size())
          .filter(it -> txns.get(it).process() == process)
          .forEach(it -> see(past, it, txns));
      int[] sources =
          writers(txns, key)
              .filter(it ->
                  writers(txns, key).noneMatch(by -> past.get(by) && txns.get(by).past().get(it)))
              .toArray();
      boolean reads = sources.length > 0 && random.nextInt(4) > 0;
      int source = reads ? sources[random.nextInt(sources.length)] : NONE;
      if (reads) {
        see(past, source, txns);
      }
      int writtenKey = reads && random.nextBoolean() ? NONE : random.nextInt(KEYS);
      txns.add(new Txn(process, key, source, writtenKey, past));
    }
    return txns;
  }

  private static void see(BitSet past, int txn, List<Txn> txns) {
    past.set(txn);
    past.or(txns.get(txn).past());
  }

  private static IntStream writers(List<Txn> txns, int key) {
    return IntStream.range(0, txns.size()).filter(it -> txns.get(it).writtenKey() == key);
  }

  private static boolean isCausal(List<Txn> txns) {
    List<BitSet> before = txns.stream().map(it -> (BitSet) it.past().clone()).toList();
    for (Txn reader : txns) {
      writers(txns, reader.readKey())
          .filter(it -> reader.source() != NONE && it != reader.source() && reader.past().get(it))
          .forEach(it -> before.get(reader.source()).set(it));
    }
    for (int via = 0; via < TRANSACTIONS; via++) {
      for (BitSet earlier : before) {
        if (earlier.get(via)) {
          earlier.or(before.get(via));
        }
      }
    }
    return IntStream.range(0, TRANSACTIONS).noneMatch(it -> before.get(it).get(it));
  }

  private static TransactionScript script(List<Txn> txns, SplittableRandom random) {
    TransactionScript script = new TransactionScript();
    int[] clocks = new int[PROCESSES];
    for (int number = 0; number < TRANSACTIONS; number++) {
      Txn txn = txns.get(number);
      List<List<?>> steps = new ArrayList<>();
      if (txn.source() != NONE) {
        steps.add(read("k" + txn.readKey(), (long) txn.source()));
      }
      if (txn.writtenKey() != NONE) {
        steps.add(write("k" + txn.writtenKey(), (long) number));
      }
      int begin = clocks[txn.process()] + 1;
      clocks[txn.process()] = begin + random.nextInt(1, 100);
      script.by(txn.process(), begin, clocks[txn.process()], steps.toArray(List<?>[]::new));
    }
    return script;
  }
}
