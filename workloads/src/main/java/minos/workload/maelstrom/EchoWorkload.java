package minos.workload.maelstrom;

import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** Maelstrom's workload echo: a node must return each payload unchanged. */
public final class EchoWorkload extends NamedWorkload {
  private static final int PAYLOADS = 128;

  public EchoWorkload() {
    super("echo", "payloads that a node must return unchanged (Maelstrom)");
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()), (number, seed) -> echo("Please echo " + seed.below(PAYLOADS)));
  }

  @Override
  public Generator finalGenerator(Options options) {
    return FinalOperations.onceByEachClient(options, echo("Please echo the end"));
  }

  private static Invocation echo(String payload) {
    return new Invocation("echo", null, payload);
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("echo").orElseThrow();
  }
}
