package minos.app.course;

import java.util.Locale;

/** A value that the course CS3700 measures in each test; lower is better. */
enum CourseMetric {
  /** The number of messages between replicas; a broadcast counts once for each receiver. */
  TOTAL_MSGS("messages"),
  /** The number of requests that were answered with {@code fail}, or not at all. */
  FAILURES("failures"),
  /** The number of repeated answers to the same request. */
  DUPLICATES("duplicates"),
  /** The median time from a request to its first answer, in seconds. */
  MEDIAN_LATENCY("median");

  private final String title;

  CourseMetric(String title) {
    this.title = title;
  }

  /** The heading in the table. */
  String title() {
    return title;
  }

  /** The name in configuration files. */
  String jsonKey() {
    return name().toLowerCase(Locale.ROOT);
  }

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

  /** The grade that the course gives for one measured value. */
  enum Grade {
    BONUS,
    FULL_CREDIT,
    PARTIAL_CREDIT,
    NO_CREDIT;

    /** The number that the course prints for the grade. */
    @SuppressWarnings("EnumOrdinal") // the course numbers them in this order
    int number() {
      return ordinal();
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
