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

/**
 * A built-in workload composed of generators and a checker.
 *
 * @param settings the help text of each setting that only this workload has
 * @param isolationFilter whether the workload applies to a store that promises this isolation
 */
public record DeclaredWorkload(
    String name,
    String summary,
    Function<Options, Generator> operations,
    Function<Options, Generator> finalReads,
    Function<Options, Checker> checkerFactory,
    Map<String, String> settings,
    Duration pauseBeforeFinalReads,
    Predicate<Isolation> isolationFilter,
    boolean writesUniqueValues)
    implements Workload {
  /** Creates a workload that applies to all stores, without settings and without a pause. */
  public DeclaredWorkload(
      String name,
      String summary,
      Function<Options, Generator> operations,
      Function<Options, Generator> finalReads,
      Function<Options, Checker> checkerFactory) {
    this(
        name,
        summary,
        operations,
        finalReads,
        checkerFactory,
        /* settings= */ Map.of(),
        /* pauseBeforeFinalReads= */ Duration.ZERO,
        /* isolationFilter= */ promised -> true,
        /* writesUniqueValues= */ false);
  }

  /** Returns a generator factory that draws operations from the run's seed. */
  public static Function<Options, Generator> randomOperations(Generators.Draw draw) {
    return options -> Generators.draw(new Seed(options.seed()), draw);
  }

  /** Returns the check with this name in {@link AggregateChecks}. */
  public static Function<Options, Checker> aggregateCheck(String check) {
    return options -> AggregateChecks.named(check).orElseThrow();
  }

  public DeclaredWorkload withSettings(Map<String, String> helpBySetting) {
    return with(helpBySetting, pauseBeforeFinalReads, isolationFilter, writesUniqueValues);
  }

  public DeclaredWorkload withPauseBeforeFinalReads(Duration pause) {
    return with(settings, pause, isolationFilter, writesUniqueValues);
  }

  /** A copy that applies only to stores whose promised isolation matches the predicate. */
  public DeclaredWorkload onlyFor(Predicate<Isolation> filter) {
    return with(settings, pauseBeforeFinalReads, filter, writesUniqueValues);
  }

  public DeclaredWorkload withUniqueValues() {
    return with(settings, pauseBeforeFinalReads, isolationFilter, /* isUnique= */ true);
  }

  private DeclaredWorkload with(
      Map<String, String> help, Duration pause, Predicate<Isolation> filter, boolean isUnique) {
    return new DeclaredWorkload(
        name, summary, operations, finalReads, checkerFactory, help, pause, filter, isUnique);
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
    return checkerFactory.apply(options);
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return isolationFilter.test(promised);
  }
}
