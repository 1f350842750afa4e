package minos.results;

/**
 * The runs of a scenario that count for a fix.
 *
 * @param rounds their whole rounds of faults that reached the situation of the failure
 */
public record PassedReplays(int runs, int rounds) {
  public static final PassedReplays NONE = new PassedReplays(0, 0);

  private static final int SPARE_RUNS = 3;

  /** One run; none if it has no such round. */
  public static PassedReplays ofRun(int rounds) {
    return new PassedReplays(Math.min(1, rounds), rounds);
  }

  public PassedReplays plus(PassedReplays more) {
    return new PassedReplays(runs + more.runs, rounds + more.rounds);
  }

  /**
   * How many runs may be made in all. Spare ones make up for those that prove nothing, or git
   * bisect would skip the commit.
   */
  public int runsMax() {
    return 3 * (runs + SPARE_RUNS);
  }
}
