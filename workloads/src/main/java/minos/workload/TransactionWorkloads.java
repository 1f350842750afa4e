package minos.workload;

import java.util.Map;
import java.util.Optional;
import minos.check.Checker;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;

/**
 * Maelstrom's workloads of transactions, checked for the isolation level that the store promises.
 */
public final class TransactionWorkloads {
  private static final String CONSISTENCY = "consistency";

  public static final Workload LIST_APPEND =
      of(
          "txn-list-append",
          "transactions that append to lists and read them (Maelstrom)",
          TransactionGenerator.APPEND);

  public static final Workload RW_REGISTER =
      of(
          "txn-rw-register",
          "transactions that read and write registers (Maelstrom)",
          /* writeFunction= */ "w");

  private TransactionWorkloads() {}

  /**
   * Creates a transaction workload.
   *
   * @param writeFunction the name of the steps that write, such as {@code append}
   */
  private static Workload of(String name, String summary, String writeFunction) {
    return new DeclaredWorkload(
            name,
            summary,
            options -> TransactionGenerator.of(options, writeFunction),
            options -> TransactionGenerator.finalRead(options, writeFunction),
            TransactionWorkloads::checker)
        .withSettings(
            Map.of(
                CONSISTENCY,
                "consistency model of transactions, as in check --consistency (default:"
                    + " what the store promises, or strict-serializable)",
                TransactionGenerator.STEPS_SETTING,
                "greatest number of steps in a transaction (default: 4)",
                TransactionGenerator.WRITES_SETTING,
                TransactionGenerator.WRITES_HELP,
                WorkloadSettings.PIPELINE,
                ObjectWorkload.PIPELINE_HELP));
  }

  private static Checker checker(Workload.Options options) {
    Optional<String> requestedLevel = options.settings().text(CONSISTENCY);
    return new IsolationChecker(
        requestedLevel.map(TransactionWorkloads::isolation).orElse(options.isolation()));
  }

  private static Isolation isolation(String name) {
    return Isolation.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage(
                    CONSISTENCY, name, Isolation.all().stream().map(Isolation::name).toList())));
  }
}
