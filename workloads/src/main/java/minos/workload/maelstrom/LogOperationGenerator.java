package minos.workload.maelstrom;

import java.util.ArrayList;
import java.util.List;
import minos.generate.Generator;
import minos.generate.Seed;
import minos.run.Workload;
import minos.workload.TransactionGenerator;

/**
 * Turns the steps of transactions into operations: appends into sends, and reads into polls. From
 * time to time a client chooses other logs instead.
 *
 * @param steps transactions of one step
 */
record LogOperationGenerator(Seed seed, TransactionGenerator steps) implements Generator {
  private static final String APPEND = "append";
  private static final int POLLS_PER_ASSIGN = 8;

  static Generator of(Workload.Options options) {
    return new LogOperationGenerator(
        new Seed(options.seed()), TransactionGenerator.ofSingleSteps(options, APPEND));
  }

  @Override
  public Next next(Context context) {
    if (!(steps.next(context)
            instanceof Next.Invoke(Invocation transaction, TransactionGenerator rest)
        && transaction.value() instanceof List<?> only
        && only.getFirst() instanceof List<?> step)) {
      throw new IllegalStateException(
          "the transaction generator ended, or made a transaction without steps");
    }
    return new Next.Invoke(operation(step), new LogOperationGenerator(seed.next(), rest));
  }

  private Invocation operation(List<?> step) {
    if (step.getFirst().equals(APPEND)) {
      return new Invocation("send", null, List.of(step.get(1), step.get(2)));
    }
    if (seed.child("assign").below(POLLS_PER_ASSIGN) > 0) {
      return new Invocation("poll", null, null);
    }
    List<Object> logs = new ArrayList<>();
    for (long log : steps.keys()) {
      if (step.get(1).equals(log) || seed.child("log " + log).flip()) {
        logs.add(log);
      }
    }
    return new Invocation("assign", null, logs);
  }
}
