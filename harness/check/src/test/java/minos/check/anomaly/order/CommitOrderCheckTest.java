package minos.check.anomaly.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.TransactionScript;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Columns;
import minos.model.NilReads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("An order of commits")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CommitOrderCheckTest {
  private static final int APPENDS = 8;

  @Test
  void passes_only_if_each_element_of_a_read_was_appended_in_its_place() {
    TransactionScript play = new TransactionScript();
    Object[] list = new Object[APPENDS];
    for (int element = 0; element < APPENDS; element++) {
      play.ok(2 * element, 100, TransactionScript.append("x", (long) element));
      list[element] = (long) element;
    }
    play.ok(102, 103, TransactionScript.reads("x", list));
    Columns columns = Columns.of(play.history());
    Transactions transactions =
        TransactionParser.parse(
            columns,
            IntStream.range(0, columns.size()),
            new InitialValues(null, NilReads.ABSENT),
            "txn");

    for (int at = 0; at < APPENDS; at++) {
      int[] order = IntStream.rangeClosed(0, APPENDS).toArray();
      order[at] = APPENDS - 1;
      order[APPENDS - 1] = at;
      CommitOrderCheck check =
          new CommitOrderCheck(transactions, Isolation.STRICT_SERIALIZABLE, number -> false);

      assertEquals(at == APPENDS - 1, check.accepts(order), "last and " + at + " exchanged");
    }
  }
}
