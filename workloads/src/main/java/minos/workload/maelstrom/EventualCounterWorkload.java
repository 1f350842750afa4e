package minos.workload.maelstrom;

import java.time.Duration;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;

/** A workload on an eventually consistent counter. */
interface EventualCounterWorkload extends Workload {
  /** Draws the next number to add. */
  long change(Seed seed);

  @Override
  default Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.child("read").flip()
                ? new Invocation("read", null, null)
                : new Invocation("add", null, change(seed)));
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
    return AggregateChecks.named("eventual-counter").orElseThrow();
  }
}
