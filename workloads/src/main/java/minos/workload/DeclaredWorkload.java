package minos.workload;

import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;

/** A built-in workload that is put together from its generators and its checker. */
public record DeclaredWorkload(
    String name,
    String summary,
    Function<Options, Generator> operations,
    Function<Options, Generator> finalReads,
    Function<Options, Checker> check,
    Map<String, String> settings,
    Duration pauseBeforeFinalReads,
    Predicate<Isolation> applies)
    implements Workload {
  /** Creates a workload that applies to all stores, without settings and without a pause. */
  public DeclaredWorkload(
      String name,
      String summary,
      Function<Options, Generator> operations,
      Function<Options, Generator> finalReads,
      Function<Options, Checker> check) {
    this(name, summary, operations, finalReads, check, Map.of(), Duration.ZERO, promised -> true);
  }

  /** Returns the operations that this function draws, from the seed of the run. */
  public static Function<Options, Generator> randomOperations(Generators.Draw draw) {
    return options -> Generators.draw(new Seed(options.seed()), draw);
  }

  /** Returns the check with this name in {@link AggregateChecks}. */
  public static Function<Options, Checker> aggregate(String check) {
    return options -> AggregateChecks.named(check).orElseThrow();
  }

  public DeclaredWorkload withSettings(Map<String, String> descriptions) {
    return new DeclaredWorkload(
        name, summary, operations, finalReads, check, descriptions, pauseBeforeFinalReads, applies);
  }

  public DeclaredWorkload withPause(Duration pause) {
    return new DeclaredWorkload(
        name, summary, operations, finalReads, check, settings, pause, applies);
  }

  /** A copy that applies only to stores whose promised isolation matches the predicate. */
  public DeclaredWorkload onlyFor(Predicate<Isolation> promise) {
    return new DeclaredWorkload(
        name, summary, operations, finalReads, check, settings, pauseBeforeFinalReads, promise);
  }

  @Override
  public Generator generator(Options options) {
    return operations.apply(options);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return finalReads.apply(options);
  }

  @Override
  public Checker checker(Options options) {
    return check.apply(options);
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return applies.test(promised);
  }
}
