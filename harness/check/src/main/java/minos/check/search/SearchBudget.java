package minos.check.search;

import minos.check.Budget;

/**
 * The limits of one search, and the time and memory that it has used so far. A step tries one
 * configuration (search state); the clock is read only once in many steps.
 */
public final class SearchBudget {
  private static final int STEPS_PER_CLOCK_READ = 1024;

  /** A cache may use the memory limit divided by this. */
  private static final int CACHE_MEMORY_DIVISOR = 8;

  private final long limitNanos;
  private final Budget budget;
  private final long startNanos;
  private final long memoryBytes;

  private long configurationsMax = Long.MAX_VALUE;
  private long configurations;
  private long otherSteps;
  private int stepsSinceClockRead;
  private volatile long lastProgressNanos = -1;
  private boolean timeIsUp;
  private boolean isOutOfMemory;

  /**
   * Starts the clock.
   *
   * @param limitNanos this search's share of the budget's time
   */
  public SearchBudget(long limitNanos, Budget budget, long memoryBytes) {
    this.limitNanos = limitNanos;
    this.budget = budget;
    this.startNanos = budget.nanoClock().getAsLong();
    this.memoryBytes = memoryBytes;
  }

  /** Creates a sub-budget that reports a timeout after the given number of configurations. */
  public SearchBudget limitedTo(long maxConfigurations) {
    long remainingNanos = limitNanos - (budget.nanoClock().getAsLong() - startNanos);
    SearchBudget subBudget = new SearchBudget(remainingNanos, budget, memoryBytes);
    subBudget.configurationsMax = maxConfigurations;
    return subBudget;
  }

  /**
   * Counts one configuration; returns false once the limit on time or configurations is found to be
   * reached.
   */
  boolean trySpendStep() {
    configurations++;
    if (++stepsSinceClockRead >= STEPS_PER_CLOCK_READ) {
      stepsSinceClockRead = 0;
      lastProgressNanos = checkLimits();
    }
    return !timeIsUp;
  }

  /** Counts other work that takes about as long as so many steps. */
  public void spend(long steps) {
    otherSteps += steps;
  }

  /** Whether the time limit, or the limit of {@link #limitedTo}, has been reached. */
  public boolean timeIsUp() {
    checkLimits();
    return timeIsUp;
  }

  /** Whether many steps were still made near the time limit. Any thread may ask. */
  public boolean wasAdvancing() {
    return lastProgressNanos > limitNanos / 2;
  }

  /** Whether the search stopped for lack of memory. */
  public boolean isOutOfMemory() {
    return isOutOfMemory;
  }

  /** Whether a cache of this size leaves too little memory for the search itself. */
  boolean isCacheTooLarge(long bytes) {
    return bytes > memoryBytes / CACHE_MEMORY_DIVISOR;
  }

  /** Whether this much memory is within the limit; if not, remembers that memory ran out. */
  boolean fitsInMemory(long bytes) {
    isOutOfMemory |= bytes > memoryBytes;
    return bytes <= memoryBytes;
  }

  public long configurationsTried() {
    return configurations;
  }

  /** Describes which limit was reached and which option raises it. */
  String stopReason() {
    double seconds = budget.time().toMillis() / 1000.0;
    return timeIsUp
        ? "The check ran out of time (" + seconds + " s); raise --check-budget"
        : "The check ran out of memory (" + (memoryBytes >> 10) + " KiB); raise --check-memory";
  }

  /** Returns the time since the start. */
  private long checkLimits() {
    long elapsedNanos = budget.nanoClock().getAsLong() - startNanos;
    timeIsUp = configurations + otherSteps > configurationsMax || elapsedNanos >= limitNanos;
    return elapsedNanos;
  }
}
