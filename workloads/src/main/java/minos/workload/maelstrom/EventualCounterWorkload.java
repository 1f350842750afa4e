package minos.workload.maelstrom;

import java.time.Duration;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** A workload on an eventually consistent counter. */
abstract class EventualCounterWorkload extends NamedWorkload {
  EventualCounterWorkload(String name, String summary) {
    super(name, summary);
  }

  /** Draws the next number to add. */
  abstract long change(Seed seed);

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.child("read").flip()
                ? new Invocation("read", null, null)
                : new Invocation("add", null, change(seed)));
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
    return AggregateChecks.named("eventual-counter").orElseThrow();
  }
}
