package minos.shrink;

/**
 * A smaller schedule to try.
 *
 * @param description a few words on what is kept or removed
 * @param isOriginalTest whether the run draws its operations and faults, as the recorded test did.
 *     The schedule then tells only what that one had
 */
public record Reduction(String description, RunSchedule schedule, boolean isOriginalTest) {
  public Reduction(String description, RunSchedule schedule) {
    this(description, schedule, /* isOriginalTest= */ false);
  }

  static Reduction originalTest(RunSchedule recorded, int seedOffset) {
    return new Reduction(
        "the original test",
        recorded.withSeed(recorded.seed() + seedOffset),
        /* isOriginalTest= */ true);
  }

  /**
   * Repeats a schedule that has failed. A generated load gets another seed, since the one that has
   * failed would overstate how often the schedule does.
   */
  static Reduction again(RunSchedule failed, int seedOffset) {
    return new Reduction(
        "the same again",
        failed.generatedLoadDuration().isEmpty()
            ? failed
            : failed.withSeed(failed.seed() + seedOffset));
  }
}
