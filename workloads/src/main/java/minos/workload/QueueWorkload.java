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
  private static final Map<String, Object> QUEUE = Map.of("object", "queue");

  /** Number of operations in one phase. */
  private static final int OPERATIONS_PER_PHASE = 100;

  private static final double ENQUEUES_WHILE_FILLING = 0.7;
  private static final double ENQUEUES_WHILE_DRAINING = 0.25;

  /**
   * The number of dequeues from each queue at the end, which is more than the elements that it is
   * likely to have.
   */
  private static final int FINAL_DEQUEUES = 60;

  /**
   * A queue that promises less than linearizability may show an element late, so it is drained
   * again after this time.
   */
  private static final Duration REDELIVERY_DELAY = Duration.ofSeconds(5);

  public static final Workload QUEUES =
      new DeclaredWorkload(
              "queue",
              "enqueues and dequeues of a few FIFO queues",
              options -> new Operations(new Seed(options.seed()), options.keys(), 0, false),
              QueueWorkload::finalGenerator,
              options -> new Linearizability(new FifoQueue()))
          .withSettings(
              Map.of(
                  WorkloadSettings.PIPELINE,
                  SharedSettings.PIPELINE_HELP,
                  WorkloadSettings.SURGE,
                  SharedSettings.SURGE_HELP));

  private QueueWorkload() {}

  private static Generator finalGenerator(Options options) {
    List<Invocation> drain =
        LongStream.range(0, options.keys())
            .mapToObj(QueueWorkload::dequeue)
            .flatMap(dequeue -> Collections.nCopies(FINAL_DEQUEUES, dequeue).stream())
            .toList();
    Generator once = Generators.each(drain);
    return options.settings().text(RunChecker.SETTING).isEmpty()
        ? once
        : Generators.sequence(once, Generators.delay(REDELIVERY_DELAY.toNanos(), once));
  }

  private static Invocation dequeue(long key) {
    return new Invocation("dequeue", key, null, QUEUE);
  }

  /**
   * Generates enqueues and dequeues in phases.
   *
   * @param number the number of earlier operations
   * @param isSurging whether all operations use the first queue
   */
  private record Operations(Seed seed, int keys, long number, boolean isSurging)
      implements Generator {
    @Override
    public Next next(Context context) {
      long key = isSurging ? 0 : seed.child("key").below(keys);
      boolean filling = number / OPERATIONS_PER_PHASE % 2 == 0;
      double share = filling ? ENQUEUES_WHILE_FILLING : ENQUEUES_WHILE_DRAINING;
      return new Next.Invoke(
          seed.child("enqueue").uniform() < share
              ? new Invocation("enqueue", key, number + 1, QUEUE)
              : dequeue(key),
          new Operations(seed.next(), keys, number + 1, isSurging));
    }

    @Override
    public Generator surge(int factor) {
      return new Operations(seed, keys, number, factor > 1);
    }
  }
}
