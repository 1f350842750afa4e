package minos.results;

import java.time.Duration;
import java.util.Optional;
import minos.run.FaultSelection;
import minos.run.Test;

/**
 * The runs with which a replay tries to confirm a fix. A scenario lasts long enough for a single
 * run to fail, but a fix needs several clusters anyway, and these share the rounds.
 *
 * @param time the load of each run but the first
 * @param expected what a run that passes should bring; none if that is not known
 */
public record ConfirmingRuns(Duration time, ConfirmationRule rule, PassedReplays expected) {
  /** Less would save little beside the start of a cluster. */
  private static final Duration TIME_MIN = Duration.ofSeconds(6);

  /** As long as a default run, which finds most failures. */
  private static final Duration FIRST_TIME_MIN = Duration.ofSeconds(30);

  /** Runs of the scenario as it was measured. */
  public static ConfirmingRuns whole(Scenario scenario) {
    return new ConfirmingRuns(scenario.test().time(), scenario.rule(), PassedReplays.NONE);
  }

  /** Runs for a share of the scenario's time, so that a user who raises that gets longer ones. */
  public static ConfirmingRuns shortest(Scenario scenario) {
    ConfirmationRule rule = scenario.rule();
    int roundsPerRun = scenario.measured().roundsPerRun();
    if (roundsPerRun <= 0 || !rule.countsRounds()) {
      return whole(scenario);
    }
    Duration wholeTime = scenario.test().time();
    int rounds = rule.roundsPerCluster();
    // The last round is cut short, and does not count.
    long seconds = Math.ceilDiv(wholeTime.toSeconds() * (rounds + 1), roundsPerRun);
    Duration time = Duration.ofSeconds(Math.max(seconds, TIME_MIN.toSeconds()));
    return time.compareTo(wholeTime) < 0
        ? new ConfirmingRuns(time, rule.forShortRuns(), PassedReplays.ofRun(rounds))
        : whole(scenario);
  }

  /**
   * The load of a run, by its number from 0. One is long, since half a fix may leave a bug that
   * needs more data, such as a log that takes too long to load.
   */
  public static Duration timeOfRun(int number, Duration time) {
    return number == 0 && time.compareTo(FIRST_TIME_MIN) < 0 ? FIRST_TIME_MIN : time;
  }

  /**
   * The scenario's kinds of faults, at other times and with other lengths; empty if it has no
   * script. Half a fix may close only the window that the script happens to hit.
   */
  public static Optional<Test> withDrawnFaults(Test scenario) {
    FaultSelection faults = scenario.faults();
    // The dense schedule has chosen the nodes itself. Otherwise the user may have limited them.
    return faults
        .script()
        .map(script -> faults.timing().isDense() ? script.typeLabels() : script.labels())
        .map(names ->
            scenario
                .with(faults.withScript(Optional.empty()).withNames(names))
                .with(scenario.clients().with(scenario.clients().settings().withoutMinimums()))
                .withTime(FIRST_TIME_MIN));
  }

  /** How many runs must pass in all. */
  public long passesNeeded(PassedReplays soFar) {
    return rule.passesNeeded(soFar.runs() == 0 ? expected : soFar);
  }
}
