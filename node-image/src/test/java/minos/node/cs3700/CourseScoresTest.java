package minos.node.cs3700;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the course's tests in simulated time, in which only the network takes time. */
@DisplayName("The reference has full credit in the course's tests")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CourseScoresTest {
  private static final int LIFETIME = 30;
  private static final int START = 5;
  private static final int END = 2;
  private static final int SEEDS = 2;

  /**
   * With three of ten messages lost, the latency alone is beyond its limit.
   *
   * @param events a letter each, with its second since the first request: L the leader is killed, F
   *     a follower, E a partition in which it keeps its majority, H one in which it loses it, and a
   *     dot for the end
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "simple-1, 500, 0.8, 0, '', 3000, 1, 2, 2",
    "simple-2, 500, 0.2, 0, '', 4000, 1, 2, 5",
    "unreliable-1, 500, 0.2, 0.05, '', 4500, 1, 2, 5",
    "unreliable-2, 500, 0.2, 0.10, '', 4500, 1, 3, 5",
    "unreliable-3, 500, 0.2, 0.15, '', 4500, 1, 3, 5",
    "crash-1, 500, 0.2, 0, F15, 4000, 1, 2, 5",
    "crash-2, 500, 0.2, 0, F10 F20, 4000, 1, 2, 5",
    "crash-3, 400, 0.2, 0, L10, 4000, 2, 2, 5",
    "crash-4, 300, 0.2, 0, L8 L16, 4000, 4, 2, 5",
    "partition-1, 400, 0.2, 0, E5 .10, 4000, 1, 2, 5",
    "partition-2, 300, 0.2, 0, E5 .10 E18 .23, 4000, 1, 2, 5",
    "partition-3, 400, 0.2, 0, H5 .10, 4000, 10, 2, 5",
    "partition-4, 300, 0.2, 0, H5 .10 H18 .23, 4000, 20, 2, 5",
    "advanced-1, 250, 0.2, 0.10, H5 .8 H12 .15 L20, 3000, 10, 3, 5",
    "advanced-2, 300, 0.2, 0.15, L8 L16, 3000, 10, 5, 5",
    "advanced-3, 200, 0.2, 0.30, L5, 3000, 10, 6, 200",
    "advanced-4, 300, 0.2, 0.10, H5 .8 H12 .15 H19 .21 L25, 4000, 10, 6, 5",
  })
  @Tag("computing")
  @Tag("nightly")
  void for_messages_failures_duplicates_and_latency(
      String name,
      int requests,
      double mix,
      double drops,
      String events,
      long messages,
      long failures,
      long duplicates,
      long millis) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      CourseCluster cluster = new CourseCluster(seed, drops);
      SplittableRandom random = new SplittableRandom(seed);
      String[] next = events.isEmpty() ? new String[0] : events.split(" ");
      int happened = 0;
      for (int request = 0; request < requests; request++) {
        double second = START + request * (double) LIFETIME / requests;
        while (happened < next.length
            && START + Double.parseDouble(next[happened].substring(1)) <= second) {
          cluster.runUntil(START + Double.parseDouble(next[happened].substring(1)));
          happen(cluster, next[happened++].charAt(0));
        }
        cluster.runUntil(second);
        cluster.ask(request, random.nextDouble() < mix);
      }
      cluster.runUntil(START + LIFETIME + END);

      String scores =
          "%s, seed %d: %d messages, %d failures, %d duplicates, median %s"
              .formatted(
                  name,
                  seed,
                  cluster.messages(),
                  cluster.unanswered(),
                  cluster.duplicates(),
                  cluster.median());
      assertTrue(cluster.messages() < messages, scores);
      assertTrue(cluster.unanswered() < failures, scores);
      assertTrue(cluster.duplicates() < duplicates, scores);
      assertTrue(cluster.median().compareTo(Duration.ofMillis(millis)) < 0, scores);
    }
  }

  private static void happen(CourseCluster cluster, char event) {
    switch (event) {
      case 'L' -> cluster.killLeader();
      case 'F' -> cluster.killFollower();
      case 'E' -> cluster.part(false);
      case 'H' -> cluster.part(true);
      default -> cluster.join();
    }
  }
}
