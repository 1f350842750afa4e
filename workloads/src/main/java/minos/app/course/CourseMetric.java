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
}
