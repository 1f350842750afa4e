package minos.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.run.Test;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.WantedBug;

/** How {@link RunShrinker} tries smaller runs: exactly by their seed, or by repeating them. */
interface ShrinkSearch {
  /**
   * The end of a search. Its runs are in a temporary folder.
   *
   * @param run the run of the smallest schedule; empty if no smaller run has failed
   * @param repeated the test for the scenario, which was repeated to measure how often it fails
   * @param rounds the rounds of faults in those repeats; 0 if they were not counted
   * @param roundsPerRun those of a run that passes; 0 if not known
   * @param causes the identities under which the bug has shown; none if runs found no causes
   * @param beside those of the accepted findings that runs had together with the bug
   * @param otherRuns a run for each other finding that appeared, by its title
   */
  record Smallest(
      RunSchedule schedule,
      Optional<FinishedRun> run,
      Optional<Test> repeated,
      int failedRepeats,
      int repeats,
      int rounds,
      int roundsPerRun,
      List<Signature> causes,
      List<Signature> beside,
      Map<String, FinishedRun> otherRuns) {}

  RunSchedule original();

  /** Empty if the nodes failed without a finding that could be told from others. */
  Optional<WantedBug> bug();

  /** Tells the listener what is searched for, and returns the shrinker of the original. */
  Shrinker begin();

  /**
   * Makes the scenario, and measures how often it fails.
   *
   * @param beforeWeakening see {@link Shrinker#beforeWeakening}
   */
  Smallest finish(RunSchedule smallest, Optional<RunSchedule> beforeWeakening)
      throws FileAccessException, ClusterFailed;

  boolean isTimeUp();
}
