package minos.report.statistics;

import java.util.Locale;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.history.Columns;

/**
 * The number of operations in a history by outcome, and the number of objects.
 *
 * @param info operations with unknown outcome, including those that never completed
 * @param keys the number of objects: keys of operations or, if there are more, keys inside
 *     transactions
 */
public record OperationCounts(long ok, long fail, long info, long keys) {

  public static OperationCounts of(Columns columns) {
    return new OperationCounts(
        columns.count(Columns.OK),
        columns.count(Columns.FAIL),
        columns.count(Columns.INFO) + columns.count(Columns.OPEN),
        Math.max(columns.keys(), new TransactionSteps(columns).countKeys()));
  }

  public long ops() {
    return ok + fail + info;
  }

  @Override
  public String toString() {
    return formatOutcomes(ok, fail, info) + " · " + keys + (keys == 1 ? " key" : " keys");
  }

  public static String formatOutcomes(long ok, long fail, long info) {
    // A null locale formats like Locale.ROOT, but loads no locale data.
    return String.format(
        (Locale) null, "%,d ops (%,d ok, %,d fail, %,d info)", ok + fail + info, ok, fail, info);
  }
}
