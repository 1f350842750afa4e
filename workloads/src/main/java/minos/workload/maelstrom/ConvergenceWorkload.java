package minos.workload.maelstrom;

import java.time.Duration;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** A workload that changes data at single nodes; after a pause, all nodes must have all changes. */
abstract class ConvergenceWorkload extends NamedWorkload {
  /**
   * Up to this number of operations, half of them are reads. Later fewer are, since each returns
   * all values.
   */
  private static final double FREQUENT_READS = 5000;

  private static final Invocation READ = new Invocation("read", null, null);

  private final String check;
  private final Generators.Draw operations;

  /**
   * @param check name of one of the {@link AggregateChecks}
   */
  ConvergenceWorkload(String name, String summary, String check, Generators.Draw operations) {
    super(name, summary);
    this.check = check;
    this.operations = operations;
  }

  /** Reads, and operations with this name that each send a new value. */
  static Generators.Draw gossip(String f) {
    return (number, seed) ->
        seed.uniform() < 0.5 / Math.max(1, number / FREQUENT_READS)
            ? READ
            : new Invocation(f, null, number);
  }

  /** Reads of a counter, and additions of a number from {@code least} up to {@code below}. */
  static Generators.Draw additions(int least, int below) {
    return (number, seed) ->
        seed.child("read").flip()
            ? READ
            : new Invocation("add", null, (long) least + seed.child("change").below(below - least));
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(new Seed(options.seed()), operations);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(new Invocation("read-all", null, null));
  }

  @Override
  public Duration pauseBeforeFinalReads() {
    return FinalOperations.PAUSE;
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named(check).orElseThrow();
  }
}
