package minos.app.course;

/**
 * The limits of a measured value for each grade: smaller values reach the grade.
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
