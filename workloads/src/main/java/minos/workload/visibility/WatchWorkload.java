package minos.workload.visibility;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** Writes of values that never repeat, and clients that watch all keys. */
public final class WatchWorkload extends NamedWorkload {
  private static final Map<String, Object> WATCHED = Map.of("object", "watched");

  /** Several clients ask for all changes in the end, since the server of one may lag behind. */
  private static final int FINAL_WATCHES = 3;

  public WatchWorkload() {
    super(
        "watch", "every change arrives at each watch, once and in order, also after reconnecting");
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.child("watch").flip()
                ? new Invocation("watch", null, null, WATCHED)
                : new Invocation(
                    "write", (long) seed.child("key").below(options.keys()), number + 1, WATCHED));
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.each(
        Collections.nCopies(FINAL_WATCHES, new Invocation("watch-all", null, null, WATCHED)));
  }

  @Override
  public Duration pauseBeforeFinalReads() {
    return Duration.ofSeconds(3);
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("watch").orElseThrow();
  }
}
