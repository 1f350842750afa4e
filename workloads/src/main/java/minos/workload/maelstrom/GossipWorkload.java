package minos.workload.maelstrom;

import java.time.Duration;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;

/** A workload that sends values to single nodes; the nodes must forward them to all others. */
interface GossipWorkload extends Workload {
  /**
   * Up to this number of operations, half of them are reads. Later fewer are, since each returns
   * all values.
   */
  double FREQUENT_READS = 5000;

  /** The name of the operation that sends a value, such as {@code broadcast}. */
  String f();

  @Override
  default Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.uniform() < 0.5 / Math.max(1, number / FREQUENT_READS)
                ? new Invocation("read", null, null)
                : new Invocation(f(), null, number));
  }

  @Override
  default Generator finalGenerator(Options options) {
    return FinalOperations.readAll();
  }

  @Override
  default Duration pauseBeforeFinalReads() {
    return FinalOperations.PAUSE;
  }

  @Override
  default Checker checker(Options options) {
    return AggregateChecks.named("broadcast").orElseThrow();
  }
}
