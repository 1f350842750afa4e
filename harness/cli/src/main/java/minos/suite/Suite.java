package minos.suite;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.quarantine.Quarantine;

/**
 * A suite as described by its file.
 *
 * @param scenarios individually named cases, which run before the cases of the matrices
 * @param budget the wall time limit in the file, if any
 * @param requiredCases the cases that must run regardless of the budget
 * @param retries how often to retry after an error or unknown verdict; store failures are never
 *     retried
 * @param tolerance the allowed regression from a baseline, an earlier run of the suite
 * @param seedsFromCommit whether to derive the seeds from the commit under test
 * @param randomizesVariables whether cases randomize the store variables marked {@code vary}
 */
public record Suite(
    String name,
    List<SuiteCase> scenarios,
    List<CaseMatrix> matrices,
    Optional<Duration> budget,
    RequiredCases requiredCases,
    int retries,
    Tolerance tolerance,
    List<Quarantine> quarantine,
    boolean seedsFromCommit,
    boolean randomizesVariables) {

  /** A copy with the seeds for this {@code --night} number. Night 0 keeps the seeds in the file. */
  public Suite forNight(long night) {
    return with(matrices.stream().map(matrix -> matrix.forNight(night)).toList(), requiredCases);
  }

  public Suite with(RequiredCases required) {
    return with(matrices, required);
  }

  private Suite with(List<CaseMatrix> newMatrices, RequiredCases required) {
    return new Suite(
        name,
        scenarios,
        newMatrices,
        budget,
        required,
        retries,
        tolerance,
        quarantine,
        seedsFromCommit,
        randomizesVariables);
  }

  /**
   * How much worse than the baseline a median may be: 0.5 allows 50 % more time, or 50 % less
   * availability. The times are the store's recovery, the p99 latency, and the duration of the
   * check.
   */
  public record Tolerance(double availability, double recovery, double p99, double check) {
    /**
     * The default tolerance: larger than the usual differences between machines and times of day.
     */
    public static final Tolerance DEFAULT =
        new Tolerance(
            /* availability= */ 0.05, /* recovery= */ 1.0, /* p99= */ 1.0, /* check= */ 2.0);
  }
}
