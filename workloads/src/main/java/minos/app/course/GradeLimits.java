package minos.app.course;

/**
 * The exclusive upper limit of a metric for each grade.
 *
 * @param partial the limit for partial credit; values at or above it get no credit
 */
record GradeLimits(double bonus, double full, double partial) {
  Grade grade(double measured) {
    if (measured < bonus) {
      return Grade.BONUS;
    }
    if (measured < full) {
      return Grade.FULL_CREDIT;
    }
    return measured < partial ? Grade.PARTIAL_CREDIT : Grade.NO_CREDIT;
  }
}
