package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * How long a store takes to replace its leader: the unit of time of dense faults.
 *
 * @param fixed by the user, in nanoseconds; empty to measure it
 * @param samples the latest measurements, in nanoseconds
 */
record ElectionTime(OptionalLong fixed, List<Long> samples) {
  /** Also the pace for stores without elections, whose clients hardly notice the loss of a node. */
  private static final long NANOS_MIN = 100_000_000;

  private static final int SAMPLES_MAX = 7;

  static ElectionTime of(Optional<Duration> fixed) {
    return new ElectionTime(fixed.stream().mapToLong(Duration::toNanos).findFirst(), List.of());
  }

  /**
   * One of the shorter times, since other faults get in the way of many elections. Before the first
   * election, a third of the longest time that one may take.
   */
  long nanos(long takeoverNanos) {
    long usual =
        samples.isEmpty()
            ? takeoverNanos / 3
            : samples.stream().sorted().toList().get((samples.size() - 1) / 3);
    return fixed.orElse(Math.max(NANOS_MIN, Math.min(usual, takeoverNanos)));
  }

  ElectionTime with(long sample) {
    return new ElectionTime(
        fixed, Stream.concat(Stream.of(sample), samples.stream()).limit(SAMPLES_MAX).toList());
  }
}
