package minos.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import minos.text.Labelled;
import minos.time.Durations;

/**
 * The fault-free message latency between nodes, in a network that Minos provides.
 *
 * @param mishaps individual messages that are lost, duplicated or delayed even without a fault
 */
public record Latency(Duration mean, Spread spread, List<Mishap> mishaps) {
  /** The latency of a fast local network: short enough to be negligible. */
  private static final Duration LOCAL_NETWORK_LATENCY = Duration.ofMillis(1);

  public Latency {
    mishaps = List.copyOf(mishaps);
  }

  /**
   * Creates a latency that is constant except for the given messages.
   *
   * @param baseLatency provides the mean latency; empty for a fast local network
   */
  public static Latency quiet(Optional<Latency> baseLatency, List<Mishap> mishaps) {
    return new Latency(
        baseLatency.map(Latency::mean).orElse(LOCAL_NETWORK_LATENCY), Spread.CONSTANT, mishaps);
  }

  /** A copy with another list of lost, duplicated or late messages. */
  public Latency but(List<Mishap> newMishaps) {
    return new Latency(mean, spread, newMishaps);
  }

  /** The distribution of the latency. */
  public enum Spread implements Labelled {
    /** Every message takes the mean latency. */
    CONSTANT,
    /** The latency is uniform between zero and twice the mean. */
    UNIFORM,
    /** The latency is exponential: mostly less than the mean, sometimes many times as long. */
    EXPONENTIAL
  }

  /**
   * Parses the output of {@link #label}: {@code 100ms}, {@code uniform:100ms}, {@code
   * exponential:100ms}.
   *
   * @throws IllegalArgumentException with one clear line if it is not a latency
   */
  public static Latency parse(String text) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? Spread.CONSTANT.label() : text.substring(0, colon);
    Optional<Spread> spread = Labelled.find(Spread.values(), name);
    if (spread.isEmpty()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a latency; use 100ms, uniform:100ms or exponential:100ms");
    }
    return new Latency(
        Durations.parse(text.substring(colon + 1)), spread.get(), /* mishaps= */ List.of());
  }

  /** The latency in the form that users write, without lost or late messages. */
  public String label() {
    String time = Durations.label(mean);
    return spread == Spread.CONSTANT ? time : spread.label() + ":" + time;
  }

  /** Draws a latency in nanoseconds. */
  public long draw(RandomGenerator random) {
    return switch (spread) {
      case CONSTANT -> mean.toNanos();
      case UNIFORM -> (long) (2 * random.nextDouble() * mean.toNanos());
      case EXPONENTIAL -> (long) (random.nextExponential() * mean.toNanos());
    };
  }
}
