package minos.recorded;

import java.util.List;
import java.util.Set;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.aggregate.AggregateChecks;
import minos.history.Columns;
import minos.history.ColumnsBuilder;

/**
 * Checks a report of etcd's robustness tests: its watches, and the other operations with a model.
 */
record EtcdReportChecker(Checker operations) implements Checker {
  private static final String WATCH = "watch";

  static boolean fits(Columns history) {
    List<String> names = history.operationNames();
    return names.contains(WATCH)
        && names.size() > 1
        && Set.of(WATCH, "txn", "range", "grant", "revoke").containsAll(names);
  }

  @Override
  public String name() {
    return operations.name();
  }

  @Override
  public Verdict check(Columns history, Budget budget) {
    ColumnsBuilder others = new ColumnsBuilder();
    history.forEachOp(op -> {
      if (!op.f().equals(WATCH)) {
        others.addOrThrow(op);
      }
    });
    return Verdict.of(
        name(),
        List.of(
            operations.check(others.columns(), budget),
            AggregateChecks.watchesOnly().check(history, budget)));
  }
}
