package minos.workload;

import java.util.Map;
import minos.check.Checker;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.generate.Generator;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;

/** A workload of transactions, checked for an isolation level. */
abstract class TransactionWorkload extends NamedWorkload {
  private static final String CONSISTENCY = "consistency";

  private final String write;

  /**
   * @param write the name of the steps that write, such as {@code append}
   */
  TransactionWorkload(String name, String summary, String write) {
    super(name, summary);
    this.write = write;
  }

  @Override
  public Map<String, String> settings() {
    return Map.of(
        CONSISTENCY,
        "consistency model of transactions, as in check --consistency (default:"
            + " what the store promises, or strict-serializable)",
        TransactionGenerator.STEPS,
        "greatest number of steps in a transaction (default: 4)",
        TransactionGenerator.WRITES,
        TransactionGenerator.WRITES_MEANING,
        WorkloadSettings.PIPELINE,
        SharedSettings.PIPELINE_MEANING);
  }

  @Override
  public Generator generator(Options options) {
    return TransactionGenerator.of(options, write);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return TransactionGenerator.finalRead(options, write);
  }

  @Override
  public Checker checker(Options options) {
    return new IsolationChecker(
        options
            .settings()
            .text(CONSISTENCY)
            .map(TransactionWorkload::isolation)
            .orElse(options.isolation()));
  }

  private static Isolation isolation(String name) {
    return Isolation.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage(
                    CONSISTENCY, name, Isolation.all().stream().map(Isolation::name).toList())));
  }
}
