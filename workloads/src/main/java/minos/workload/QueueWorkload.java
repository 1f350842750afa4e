package minos.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import minos.check.linear.Linearizability;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.model.FifoQueue;
import minos.run.RunChecker;
import minos.run.Workload;
import minos.run.Workload.Options;
import minos.run.WorkloadSettings;

/**
 * Clients enqueue to and dequeue from a few FIFO queues; finds lost, duplicate and reordered
 * values.
 *
 * <p>Phases with more enqueues and phases with more dequeues alternate, so that queues are
 * sometimes long and sometimes empty. At the end, all queues are drained.
 */
public final class QueueWorkload {
  private static final Map<String, Object> QUEUE_FIELDS = Map.of("object", "queue");

  /** Number of operations in one phase. */
  private static final int OPERATIONS_PER_PHASE = 100;

  private static final double FILL_ENQUEUE_FRACTION = 0.7;
  private static final double DRAIN_ENQUEUE_FRACTION = 0.25;

  /** The number of final dequeues per queue; more than a queue's likely length. */
  private static final int FINAL_DEQUEUES = 60;

  /**
   * A non-linearizable queue may deliver an element late, so it is drained again after this delay.
   */
  private static final Duration REDELIVERY_DELAY = Duration.ofSeconds(5);

  public static final Workload QUEUES =
      new DeclaredWorkload(
              "queue",
              "enqueues and dequeues of a few FIFO queues",
              options ->
                  new PhasedGenerator(
                      new Seed(options.seed()),
                      options.keys(),
                      /* opIndex= */ 0,
                      /* isSurging= */ false),
              QueueWorkload::finalGenerator,
              options -> new Linearizability(new FifoQueue()))
          .withUniqueValues()
          .withSettings(
              Map.of(
                  WorkloadSettings.PIPELINE,
                  ObjectWorkload.PIPELINE_HELP,
                  WorkloadSettings.SURGE,
                  ObjectWorkload.SURGE_HELP));

  private QueueWorkload() {}

  private static Generator finalGenerator(Options options) {
    List<Invocation> drain =
        LongStream.range(0, options.keys())
            .mapToObj(QueueWorkload::dequeue)
            .flatMap(dequeue -> Collections.nCopies(FINAL_DEQUEUES, dequeue).stream())
            .toList();
    Generator drainOnce = Generators.each(drain);
    // The workload checks linearizability unless the user chose the checks with --checks.
    boolean checksLinearizability = options.settings().text(RunChecker.CHECKS_SETTING).isEmpty();
    return checksLinearizability
        ? drainOnce
        : Generators.sequence(drainOnce, Generators.delay(REDELIVERY_DELAY.toNanos(), drainOnce));
  }

  private static Invocation dequeue(long key) {
    return new Invocation("dequeue", key, /* value= */ null, QUEUE_FIELDS);
  }

  /**
   * Generates enqueues and dequeues in phases.
   *
   * @param opIndex the number of earlier operations
   * @param isSurging whether a surge (a burst of load around a fault) is active; all operations
   *     then use the first queue
   */
  private record PhasedGenerator(Seed seed, int keyCount, long opIndex, boolean isSurging)
      implements Generator {
    @Override
    public Next next(Context context) {
      long key = isSurging ? 0 : seed.child("key").below(keyCount);
      long phase = opIndex / OPERATIONS_PER_PHASE;
      boolean filling = phase % 2 == 0;
      double enqueueFraction = filling ? FILL_ENQUEUE_FRACTION : DRAIN_ENQUEUE_FRACTION;
      boolean enqueues = seed.child("enqueue").uniform() < enqueueFraction;
      return new Next.Invoke(
          enqueues
              ? new Invocation("enqueue", key, /* value= */ opIndex + 1, QUEUE_FIELDS)
              : dequeue(key),
          new PhasedGenerator(seed.next(), keyCount, opIndex + 1, isSurging));
    }

    @Override
    public Generator surge(int factor) {
      return new PhasedGenerator(seed, keyCount, opIndex, /* isSurging= */ factor > 1);
    }
  }
}
