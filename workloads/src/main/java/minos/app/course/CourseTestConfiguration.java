package minos.app.course;

import java.util.List;
import java.util.Map;

/**
 * A test of the course, as its configuration file defines it.
 *
 * @param lifetime seconds in which clients send requests; the test also takes {@code startWait}
 *     before and {@code endWait} after that
 * @param requests number of requests of all clients, sent evenly during the lifetime
 * @param mix fraction of requests that are reads
 * @param drops fraction of messages between replicas that are lost
 * @param maxGetFail fraction of gets that may have no answer
 * @param maxPutFail fraction of puts that may have no answer
 * @param maxGenerationFail fraction of requests that clients may never send
 * @param benchmarks limits for scores
 */
record CourseTestConfiguration(
    String name,
    double lifetime,
    int replicas,
    int requests,
    long seed,
    double mix,
    double startWait,
    double endWait,
    double drops,
    List<Event> events,
    double maxGetFail,
    double maxPutFail,
    double maxGenerationFail,
    Map<CourseMetric, GradeLimits> benchmarks) {
  CourseTestConfiguration {
    events = List.copyOf(events);
  }

  /** A fault or its end, in seconds after the start of the requests. */
  record Event(Kind kind, double time) {}

  /** The kinds of events; configuration files have their names in lower case. */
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
