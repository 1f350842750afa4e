package minos.workload.visibility;

import java.util.Map;
import java.util.stream.LongStream;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** Increments of single counters, and reads of all of them. */
public final class MonotonicWorkload extends NamedWorkload {
  private static final Map<String, Object> MONOTONIC = Map.of("object", "monotonic");

  public MonotonicWorkload() {
    super("monotonic", "counters that only rise are never seen to fall");
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return promised.order() == Isolation.Order.REALTIME
        && promised.level().compareTo(Isolation.Level.SNAPSHOT_ISOLATION) >= 0;
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) ->
            seed.child("read").flip()
                ? read(options)
                : new Invocation(
                    "inc", null, (long) seed.child("counter").below(options.keys()), MONOTONIC));
  }

  private static Invocation read(Options options) {
    return new Invocation(
        "read", null, LongStream.range(0, options.keys()).boxed().toList(), MONOTONIC);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(read(options));
  }

  @Override
  public Checker checker(Options options) {
    return AggregateChecks.named("monotonic").orElseThrow();
  }
}
