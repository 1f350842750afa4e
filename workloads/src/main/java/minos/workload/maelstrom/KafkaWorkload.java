package minos.workload.maelstrom;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Seed;
import minos.workload.NamedWorkload;
import minos.workload.TransactionGenerator;

/** Maelstrom's workload kafka: append-only logs that clients read from an offset. */
public final class KafkaWorkload extends NamedWorkload {
  private static final String APPEND = "append";

  public KafkaWorkload() {
    super("kafka", "append-only logs that clients read from an offset (Maelstrom)");
  }

  @Override
  public Map<String, String> settings() {
    return Map.of(TransactionGenerator.WRITES, TransactionGenerator.WRITES_MEANING);
  }

  @Override
  public Generator generator(Options options) {
    return new LogOperations(
        new Seed(options.seed()), TransactionGenerator.ofSingleSteps(options, APPEND));
  }

  /** Creates reads of all logs from their beginning. */
  @Override
  public Generator finalGenerator(Options options) {
    return FinalOperations.onceByEachClient(
        options, new Generator.Invocation("poll-all", null, null));
  }

  @Override
  public Duration pauseBeforeFinalReads() {
    return FinalOperations.PAUSE;
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("kafka").orElseThrow();
  }

  /**
   * Turns the steps of transactions into operations: appends into sends, and reads into polls. From
   * time to time a client chooses other logs instead.
   *
   * @param steps transactions of one step
   */
  private record LogOperations(Seed seed, TransactionGenerator steps) implements Generator {
    private static final int POLLS_PER_ASSIGN = 8;

    @Override
    public Next next(Context context) {
      if (!(steps.next(context)
              instanceof Next.Invoke(Invocation transaction, TransactionGenerator rest)
          && transaction.value() instanceof List<?> only
          && only.getFirst() instanceof List<?> step)) {
        throw new IllegalStateException(
            "the transaction generator ended, or made a transaction without steps");
      }
      return new Next.Invoke(operation(step), new LogOperations(seed.next(), rest));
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
}
