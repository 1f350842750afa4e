package minos.check.anomaly.serial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.RandomHistories;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.BruteForceIsolation;
import minos.check.anomaly.checker.RandomTransactions;
import minos.check.anomaly.checker.TransactionScript;
import minos.check.anomaly.order.CommitOrderCheck;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.anomaly.transaction.Transactions;
import minos.check.hard.HardTransactionGenerator;
import minos.check.hard.HardTransactionGenerator.Kind;
import minos.history.Columns;
import minos.model.NilReads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@RandomHistories
@DisplayName("The search for a serial order")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SerialOrderSearchTest {
  private static final int HISTORIES = RandomHistories.Count.of(20_000);

  @ParameterizedTest
  @EnumSource(Kind.class)
  void finds_one_whenever_a_store_has_run_one_transaction_after_another(Kind kind) {
    for (int clients : new int[] {2, 10, 50, 200}) {
      for (int seed = 0; seed < 5; seed++) {
        Columns columns = HardTransactionGenerator.of(kind, 1_000, clients, false, seed);
        Transactions transactions = transactions(columns);

        Optional<int[]> order = SerialOrderSearch.search(transactions);

        assertTrue(order.isPresent(), clients + " clients, seed " + seed);
        assertTrue(passes(transactions, order.get()), clients + " clients, seed " + seed);
      }
    }
  }

  /** The order of writes to registers is unknown, so that a few searches may give up. */
  @ParameterizedTest(name = "lists: {0}")
  @ValueSource(booleans = {true, false})
  void finds_one_for_few_transactions_if_brute_force_does(boolean lists) {
    int possible = 0;
    int missed = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      TransactionScript play =
          RandomTransactions.of(random, 5, new RandomTransactions.Traits(lists, false, null));
      Transactions transactions = transactions(Columns.of(play.history(random)));
      boolean isFound =
          SerialOrderSearch.search(transactions)
              .filter(order -> passes(transactions, order))
              .isPresent();
      boolean isPossible =
          new BruteForceIsolation(play, Isolation.STRICT_SERIALIZABLE, null, false).exist();
      assertTrue(isPossible || !isFound, "seed " + seed);
      possible += isPossible ? 1 : 0;
      missed += isPossible && !isFound ? 1 : 0;
    }

    assertTrue(possible * 4 > HISTORIES, "too few are possible");
    assertEquals(0, missed);
  }

  @Test
  void gives_up_soon_if_there_is_none() {
    Columns columns = HardTransactionGenerator.of(Kind.REGISTERS, 20_000, 10, true, 1);

    assertTrue(SerialOrderSearch.search(transactions(columns)).isEmpty());
  }

  private static Transactions transactions(Columns columns) {
    return TransactionParser.parse(
        columns,
        IntStream.range(0, columns.size()),
        new InitialValues(null, NilReads.ABSENT),
        "txn");
  }

  private static boolean passes(Transactions transactions, int[] order) {
    BitSet placed = new BitSet();
    Arrays.stream(order).forEach(placed::set);
    return new CommitOrderCheck(transactions, Isolation.STRICT_SERIALIZABLE, placed::get)
        .accepts(order);
  }
}
