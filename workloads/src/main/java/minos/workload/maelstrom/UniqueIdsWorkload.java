package minos.workload.maelstrom;

import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.workload.NamedWorkload;

/** Maelstrom's workload unique-ids: nodes generate ids, which must all be different. */
public final class UniqueIdsWorkload extends NamedWorkload {
  private static final Invocation GENERATE = new Invocation("generate", null, null);

  public UniqueIdsWorkload() {
    super("unique-ids", "ids that nodes generate must be unique (Maelstrom)");
  }

  @Override
  public Generator generator(Options options) {
    return Generators.repeat(Generators.once(GENERATE));
  }

  @Override
  public Generator finalGenerator(Options options) {
    return FinalOperations.onceByEachClient(options, GENERATE);
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("unique-ids").orElseThrow();
  }
}
