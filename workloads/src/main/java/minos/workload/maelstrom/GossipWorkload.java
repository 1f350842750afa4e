package minos.workload.maelstrom;

import java.time.Duration;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** A workload that sends values to single nodes; the nodes must forward them to all others. */
abstract class GossipWorkload extends NamedWorkload {
  /**
   * Up to this number of operations, half of them are reads. Later fewer are, since each returns
   * all values.
   */
  private static final double FREQUENT_READS = 5000;

  private final String f;

  /**
   * @param f the name of the operation that sends a value, such as {@code broadcast}
   */
  GossipWorkload(String name, String summary, String f) {
    super(name, summary);
    this.f = f;
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.uniform() < 0.5 / Math.max(1, number / FREQUENT_READS)
                ? new Invocation("read", null, null)
                : new Invocation(f, null, number));
  }

  @Override
  public Generator finalGenerator(Options options) {
    return FinalOperations.readAll();
  }

  @Override
  public Duration pauseBeforeFinalReads() {
    return FinalOperations.PAUSE;
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("broadcast").orElseThrow();
  }
}
