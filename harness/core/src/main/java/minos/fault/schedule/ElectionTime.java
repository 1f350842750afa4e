package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * How long a store takes to replace its leader: the time unit of {@code --fault-schedule dense}.
 *
 * @param fixedNanos the user's value in nanoseconds; empty to measure it
 * @param samples the latest measurements, in nanoseconds
 */
record ElectionTime(OptionalLong fixedNanos, List<Long> samples) {
  /** The lower bound; also sets the pace for stores without elections. */
  private static final long ELECTION_NANOS_MIN = 100_000_000;

  private static final int SAMPLES_MAX = 7;

  static ElectionTime of(Optional<Duration> fixed) {
    return new ElectionTime(fixed.stream().mapToLong(Duration::toNanos).findFirst(), List.of());
  }

  /**
   * Estimates the election time as the 33rd percentile of the samples, since other faults inflate
   * many of them. Without samples, the estimate is a third of {@code failoverNanos}, the longest
   * time that the store may need.
   */
  long estimateNanos(long failoverNanos) {
    long estimate =
        samples.isEmpty()
            ? failoverNanos / 3
            : samples.stream().sorted().toList().get((samples.size() - 1) / 3);
    return fixedNanos.orElse(Math.max(ELECTION_NANOS_MIN, Math.min(estimate, failoverNanos)));
  }

  ElectionTime withSample(long sample) {
    return new ElectionTime(
        fixedNanos, Stream.concat(Stream.of(sample), samples.stream()).limit(SAMPLES_MAX).toList());
  }
}
