package minos.app.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.check.hard.HardTransactionGenerator;
import minos.check.hard.HardTransactionGenerator.Kind;
import minos.history.Columns;

/**
 * A history of transactions to measure.
 *
 * @param readsEarly whether some transactions read old values, so that the history is not valid
 */
record TransactionShape(Kind kind, int transactions, boolean readsEarly) {
  private static final int CLIENTS = 20;

  /** All shapes with at most so many transactions. */
  static List<TransactionShape> upTo(int most) {
    List<TransactionShape> shapes = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      shapes.add(new TransactionShape(kind, Math.min(most, 100_000), false));
      shapes.add(new TransactionShape(kind, Math.min(most, 100_000), true));
      shapes.add(new TransactionShape(kind, Math.min(most, 1_000_000), false));
    }
    return shapes.stream().distinct().toList();
  }

  Columns history() {
    return HardTransactionGenerator.of(kind, transactions, CLIENTS, readsEarly, 1);
  }

  String name() {
    return "transactions on %s, %,d, %d clients%s"
        .formatted(
            kind.name().toLowerCase(Locale.ROOT),
            transactions,
            CLIENTS,
            readsEarly ? ", early reads" : "");
  }
}
