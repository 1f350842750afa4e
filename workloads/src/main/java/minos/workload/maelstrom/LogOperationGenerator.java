package minos.workload.maelstrom;

import java.util.List;
import minos.generate.Generator;
import minos.generate.Seed;
import minos.run.Workload;
import minos.workload.TransactionGenerator;

/**
 * Derives Kafka-style operations from list-append transactions: appends become sends, and reads
 * become polls. Some reads become an {@code assign} instead, which selects the logs that the client
 * polls. A step of a transaction is {@code [f, key, value]}; each key is a log.
 *
 * @param transactions the source; each transaction's first step selects send or poll
 * @param isTransactional whether to send all of a transaction's appends together, and then commit
 *     or abort
 */
record LogOperationGenerator(Seed seed, TransactionGenerator transactions, boolean isTransactional)
    implements Generator {
  private static final String APPEND = "append";
  private static final int ASSIGNS_ONE_IN = 8;
  private static final int ABORTS_ONE_IN = 5;
  private static final int STEPS_MAX = 6;

  static Generator of(Workload.Options options, boolean isTransactional) {
    return new LogOperationGenerator(
        new Seed(options.seed()),
        TransactionGenerator.of(options, APPEND, isTransactional ? STEPS_MAX : 1),
        isTransactional);
  }

  @Override
  public Next next(Context context) {
    if (!(transactions.next(context)
            instanceof Next.Invoke(Invocation transaction, TransactionGenerator rest)
        && transaction.value() instanceof List<?> allSteps
        && allSteps.getFirst() instanceof List<?> firstStep)) {
      throw new IllegalStateException(
          "the transaction generator ended, or made a transaction without steps");
    }
    boolean sendsTransaction = isTransactional && firstStep.getFirst().equals(APPEND);
    return new Next.Invoke(
        sendsTransaction ? transactionalSend(allSteps) : singleOperation(firstStep),
        new LogOperationGenerator(seed.next(), rest, isTransactional));
  }

  private Invocation transactionalSend(List<?> allSteps) {
    List<?> sends =
        allSteps.stream()
            .map(step -> (List<?>) step)
            .filter(step -> step.getFirst().equals(APPEND))
            .map(LogOperationGenerator::keyAndValue)
            .toList();
    boolean aborts = seed.child("abort").below(ABORTS_ONE_IN) == 0;
    return new Invocation(aborts ? "send-abort" : "send-commit", /* key= */ null, sends);
  }

  private static List<?> keyAndValue(List<?> step) {
    return List.of(step.get(1), step.get(2));
  }

  private Invocation singleOperation(List<?> step) {
    if (step.getFirst().equals(APPEND)) {
      return new Invocation("send", /* key= */ null, keyAndValue(step));
    }
    boolean assigns = seed.child("assign").below(ASSIGNS_ONE_IN) == 0;
    if (!assigns) {
      return new Invocation("poll", /* key= */ null, /* value= */ null);
    }
    // Assigns the step's log, and a random half of the others.
    List<Long> logs =
        transactions.keys().stream()
            .filter(log -> step.get(1).equals(log) || seed.child("log " + log).flip())
            .toList();
    return new Invocation("assign", /* key= */ null, logs);
  }
}
