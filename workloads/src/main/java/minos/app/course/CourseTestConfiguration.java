package minos.app.course;

import java.util.List;
import java.util.Map;
import minos.app.course.CourseMetric.GradeLimits;

/**
 * A test of the course CS3700, as its configuration file defines it.
 *
 * @param gradeLimits the thresholds by which each metric is graded
 */
record CourseTestConfiguration(
    String name,
    int replicas,
    long seed,
    Load load,
    Faults faults,
    Tolerance tolerance,
    Map<CourseMetric, GradeLimits> gradeLimits) {
  /**
   * The client load.
   *
   * @param requests the total number of requests, spread evenly over {@code lifetime}
   * @param readFraction fraction of requests that are reads
   * @param startWait the idle seconds before the load
   * @param lifetime the seconds of load
   * @param endWait the idle seconds after the load
   */
  record Load(
      int requests, double readFraction, double startWait, double lifetime, double endWait) {}

  /**
   * What goes wrong during the test.
   *
   * @param dropRate fraction of messages between replicas that are lost
   */
  record Faults(double dropRate, List<Event> events) {}

  /**
   * How many requests may fail in a test that passes.
   *
   * @param maxGetFail fraction of gets that may have no answer
   * @param maxPutFail fraction of puts that may have no answer
   * @param maxUnsent fraction of requests that clients may never send
   */
  record Tolerance(double maxGetFail, double maxPutFail, double maxUnsent) {}

  /**
   * The start or end of a fault.
   *
   * @param time seconds since the load started
   */
  record Event(Kind kind, double time) {}

  /** The event kinds; lowercase in configuration files. */
  enum Kind {
    KILL_LEADER,
    KILL_NON_LEADER,
    /** Begins a partition in which the leader keeps a majority. */
    PART_EASY,
    /** Begins a partition in which the leader loses its majority. */
    PART_HARD,
    PART_END;

    boolean isKill() {
      return this == KILL_LEADER || this == KILL_NON_LEADER;
    }
  }
}
