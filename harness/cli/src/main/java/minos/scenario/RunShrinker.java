package minos.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.Workload;
import minos.run.series.TestRunner;
import minos.shrink.FailedRun;
import minos.shrink.FailureReproducer;
import minos.shrink.RealTrials;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.WantedBug;
import minos.suite.finding.Symptom;

/** Shrinks a failed run to a scenario, for {@code minos shrink} and for suites. Prints nothing. */
public record RunShrinker(
    RecordedRun recorded,
    Workload workload,
    SystemUnderTest system,
    TestRunner runner,
    Listener listener) {

  /** Receives the progress. */
  public interface Listener extends RealTrials.Listener, Shrinker.Listener {
    Listener NONE = new Listener() {};

    default void onExactStart(FailureReproducer.Reproduction reproduction) {}

    default void onTimedStart(FailedRun<?> original, Finding finding) {}

    @Override
    default void onReduction(
        String description, RunSchedule before, RunSchedule after, long trials) {}
  }

  /**
   * The result of shrinking. Its runs are in the results folder.
   *
   * @param scenario the whole recorded run if no smaller run has failed
   * @param run the smallest run that has failed, if any
   * @param otherRuns a run for each other finding that appeared, by its title
   * @param causes the identities under which the bug has shown
   * @param isComplete whether all smaller candidates were tried
   * @param hasMinimalFaultGroups see {@link Shrinker#hasMinimalFaultGroups}
   */
  public record Result(
      Scenario scenario,
      RunSchedule schedule,
      Optional<FinishedRun> run,
      Map<String, FinishedRun> otherRuns,
      List<Signature> causes,
      long runCount,
      boolean isComplete,
      boolean hasMinimalFaultGroups) {}

  /**
   * Shrinks the first finding of the run that is not accepted; the first of all if there is none.
   *
   * @param results receives the shrunk run
   * @return empty if the run has no finding, or if a simulated run does not fail again
   */
  public Optional<Result> shrink(Path results) throws FileAccessException, ClusterFailed {
    try (TemporaryResultsFolder folder = TemporaryResultsFolder.create()) {
      Optional<ShrinkSearch> search =
          recorded.info().test().isSimulated()
              ? ExactSearch.of(this, folder)
              : searchBesideAccepted(folder);
      return search.isEmpty()
          ? Optional.empty()
          : Optional.of(shrink(search.get(), folder, results));
    }
  }

  /**
   * Shrinks one finding of a suite. Its scenario generates new operations, also in the simulation,
   * since fixed ones would miss the bug once the store's timing changes.
   *
   * @param isAccepted whether the suite accepts a finding
   * @param isKnown whether the suite tracks a finding by itself
   */
  public Result shrink(
      Symptom symptom, Predicate<Finding> isAccepted, Predicate<Finding> isKnown, Path results)
      throws FileAccessException, ClusterFailed {
    Predicate<Finding> isOwn = it -> it.identity(workload.name()).equals(symptom.signature());
    // A stored outcome has only the first wrong read of ballast.
    Optional<Finding> wanted =
        recorded.outcome().distinctFindings().stream()
            .filter(isOwn.or(it -> it.isSeenByClients() && it.kind() == symptom.kind()))
            .min(Comparator.comparing(isOwn.negate()::test));
    try (TemporaryResultsFolder folder = TemporaryResultsFolder.create()) {
      if (wanted.isPresent() && !runner.isOver()) {
        WantedBug bug =
            new WantedBug(rechecked(wanted.get()), isOwn.negate().and(isAccepted.or(isKnown)));
        return shrink(
            new TimedSearch(
                this, bug, isOwn.negate().and(isAccepted), /* isForSuite= */ true, folder),
            folder,
            results);
      }
      return new Result(
          wholeRun(symptom.kind() == Finding.Kind.CRASH, /* passedRuns= */ 0),
          TimedSearch.schedule(recorded, system),
          /* run= */ Optional.empty(),
          /* otherRuns= */ Map.of(),
          /* causes= */ List.of(),
          /* runCount= */ 0,
          /* isComplete= */ false,
          /* hasMinimalFaultGroups= */ false);
    }
  }

  /** A stored finding with its operations, which only a new check of the history gives. */
  private Finding rechecked(Finding stored) {
    Duration limit = Duration.ofNanos(runner.budgetNanos() / 2);
    return TimedSearch.recheckFindings(recorded, workload, limit).stream()
        .min(
            Comparator.comparing((Finding it) -> !it.isSameBugAs(stored))
                .thenComparing(it -> !it.symptomClass().equals(stored.symptomClass())))
        .orElse(stored);
  }

  private Optional<ShrinkSearch> searchBesideAccepted(TemporaryResultsFolder folder)
      throws FileAccessException {
    AcceptedFindings accepted = AcceptedFindings.of(system);
    Optional<Finding> wanted =
        recorded.outcome().distinctFindings().stream()
            .min(Comparator.comparing(it -> accepted.entryFor(it, workload.name()).isPresent()))
            // A run that was killed has no stored findings.
            .or(() ->
                TimedSearch.recheckFindings(
                        recorded, workload, Duration.ofNanos(runner.budgetNanos() / 2))
                    .stream()
                    .findFirst());
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    AcceptedFindings others = accepted.without(List.of(wanted.get()), workload.name());
    Predicate<Finding> isAccepted = it -> others.entryFor(it, workload.name()).isPresent();
    WantedBug bug = new WantedBug(rechecked(wanted.get()), isAccepted);
    return Optional.of(new TimedSearch(this, bug, isAccepted, /* isForSuite= */ false, folder));
  }

  private Result shrink(ShrinkSearch search, TemporaryResultsFolder folder, Path results)
      throws FileAccessException, ClusterFailed {
    Shrinker shrinker = search.begin();
    RunSchedule reduced = shrinker.run();
    boolean isComplete = !search.isTimeUp();
    ShrinkSearch.Smallest smallest = search.finish(reduced, shrinker.beforeWeakening());

    // The other runs are saved first, so that "latest" is the smallest run.
    Path original = recorded.folder().path();
    Map<String, FinishedRun> otherRuns = new LinkedHashMap<>();
    for (Map.Entry<String, FinishedRun> other : smallest.otherRuns().entrySet()) {
      otherRuns.put(
          other.getKey(),
          folder.moveToResults(
              other.getValue(), "Found while shrinking " + original + ".", results));
    }
    Optional<FinishedRun> run = Optional.empty();
    Scenario scenario;
    if (smallest.run().isPresent()) {
      run =
          Optional.of(
              folder.moveToResults(smallest.run().get(), shrinkNote(search, smallest), results));
      scenario =
          Scenario.of(
                  smallest.repeated().orElseThrow(),
                  smallest.failedRepeats(),
                  smallest.repeats(),
                  search
                      .bug()
                      .map(WantedBug::finding)
                      .filter(Finding::hasSpecificSignature)
                      .map(it -> it.symptomClass().fingerprint()))
              .with(
                  new Scenario.Measured(
                      smallest.rounds(),
                      smallest.roundsPerRun(),
                      fingerprints(smallest.causes()),
                      fingerprints(smallest.beside())));
    } else {
      boolean isCrash =
          search.bug().filter(it -> it.finding().kind() == Finding.Kind.CRASH).isPresent();
      scenario = wholeRun(isCrash, (int) shrinker.trialCount());
    }
    return new Result(
        scenario,
        smallest.schedule(),
        run,
        otherRuns,
        smallest.causes(),
        shrinker.trialCount(),
        isComplete,
        // If the scenario does not fail again, the runs with fewer faults may have passed by luck.
        shrinker.hasMinimalFaultGroups() && scenario.failedRuns() > 0);
  }

  private static List<String> fingerprints(List<Signature> identities) {
    return identities.stream().map(Signature::fingerprint).sorted().toList();
  }

  /** Names the original run, and gives the failure rate, since the shrunk run may be flaky. */
  private String shrinkNote(ShrinkSearch search, ShrinkSearch.Smallest smallest) {
    String origin =
        "Shrunk from %s (%s)."
            .formatted(recorded.folder().path(), ScheduleSizeText.of(search.original()));
    return smallest.repeats() == 0 || recorded.info().test().isSimulated()
        ? origin
        : "%s Repeated, it failed in %d of %d runs."
            .formatted(origin, smallest.failedRepeats(), smallest.repeats());
  }

  /**
   * The recorded run as a scenario.
   *
   * @param passedRuns the number of smaller runs that were tried and did not fail
   */
  private Scenario wholeRun(boolean isCrash, int passedRuns) {
    Test test = recorded.testWithoutUnusedBallast();
    Optional<FaultScript> faults =
        TimedSearch.schedule(recorded, system)
            .script(/* repeats= */ false)
            .map(FaultScript::withoutConflicts)
            .map(FaultScript::withDamageAnywhere);
    Test scripted =
        test.with(test.faults().withScript(faults))
            // A dense run may have gone on beyond its time.
            .withTime(faults.map(it -> it.runTime(test.time())).orElse(test.time()))
            .withNodeChecks(isCrash)
            .with(RunOptions.FAIL_FAST, true);
    return Scenario.of(
        scripted, /* failedRuns= */ 0, /* runs= */ passedRuns, /* finding= */ Optional.empty());
  }
}
