package minos.sim;

import java.util.Map;
import java.util.TreeMap;
import minos.cluster.SystemUnderTest;
import minos.link.DelayDistribution;
import minos.link.Fractions;

/**
 * The latencies and failure rates of the simulated network and disks while no fault is active, and
 * what a kill does to unsynced writes.
 *
 * @param networkDelay delay of a message
 * @param retransmission which messages arrive late because TCP repeats them
 * @param lossRate fraction of the messages between nodes that are lost, 0 to 1
 * @param resetRate fraction of the messages to and from clients that are lost because their
 *     connection breaks; the client is notified
 * @param duplicationRate fraction of the messages between nodes that arrive twice
 * @param fsyncDelay duration of an fsync
 * @param powerLossRate fraction of kills that are power losses, which lose all writes not yet
 *     fsynced; other kills keep them, as kill -9 does
 * @param extraDelay which messages between nodes are delayed further
 */
public record SimSettings(
    DelayDistribution networkDelay,
    Retransmission retransmission,
    double lossRate,
    double resetRate,
    double duplicationRate,
    DelayDistribution fsyncDelay,
    double powerLossRate,
    ExtraDelayRule extraDelay) {

  /**
   * A reliable data center. No message is lost. Messages take 0.2 to 1 ms (2% up to 10 ms). Fsyncs
   * take 1 to 5 ms (2% up to 50 ms), as on a network volume. Half of all kills are power losses.
   */
  public static final SimSettings RELIABLE =
      new SimSettings(
          /* networkDelay= */ new DelayDistribution(200_000, 1_000_000, 0.02, 10_000_000),
          new Retransmission(/* retransmitRate= */ 0, /* partitionRetryRate= */ 0),

          /* lossRate= */ 0,
          /* resetRate= */ 0,
          /* duplicationRate= */ 0,
          /* fsyncDelay= */ new DelayDistribution(1_000_000, 5_000_000, 0.02, 50_000_000),
          /* powerLossRate= */ 0.5,
          ExtraDelayRule.NONE);

  /**
   * Like {@link #RELIABLE}, but 0.1% of messages are retransmitted after 200 to 400 ms. Another
   * 0.2% are lost, so clients must retry.
   */
  public static final SimSettings DEFAULT =
      new SimSettings(
          RELIABLE.networkDelay,
          new Retransmission(/* retransmitRate= */ 0.001, /* partitionRetryRate= */ 0),

          /* lossRate= */ 0.002,
          /* resetRate= */ 0.002,
          RELIABLE.duplicationRate,
          RELIABLE.fsyncDelay,
          RELIABLE.powerLossRate,
          RELIABLE.extraDelay);

  public SimSettings {
    Fractions.requireFraction("loss", lossRate);
    Fractions.requireFraction("resets", resetRate);
    Fractions.requireFraction("duplication", duplicationRate);
    Fractions.requireFraction("powerLoss", powerLossRate);
  }

  /**
   * The settings of a run: drawn from its seed with {@code --swarm}, otherwise {@link #DEFAULT}.
   */
  public static SimSettings of(SystemUnderTest.Setup setup) {
    return setup.deployment().swarm() ? RandomSimSettings.fromSeed(setup.seed()) : DEFAULT;
  }

  /** Describes the settings in words, for the report of a run. */
  Map<String, String> description() {
    Map<String, String> description = new TreeMap<>();
    description.put(
        "simulated-network",
        "messages take %s; %s are lost, %s retransmitted after %s, %s duplicated"
            .formatted(
                networkDelay.describe(),
                Fractions.percent(lossRate),
                Fractions.percent(retransmission.retransmitRate()),
                DelayDistribution.RETRANSMISSION.describe(),
                Fractions.percent(duplicationRate)));
    if (retransmission.partitionRetryRate() > 0) {
      description.put(
          "simulated-partitions",
          "%s of the messages that a partition stops arrive after it"
              .formatted(Fractions.percent(retransmission.partitionRetryRate())));
    }
    description.put(
        "simulated-clients",
        "%s of client messages are lost to connection resets"
            .formatted(Fractions.percent(resetRate)));
    description.put(
        "simulated-disk",
        "an fsync takes %s; %s of the kills lose writes not yet fsynced"
            .formatted(fsyncDelay.describe(), Fractions.percent(powerLossRate)));
    if (extraDelay != ExtraDelayRule.NONE) {
      description.put("simulated-schedule", extraDelay.summary());
    }
    return description;
  }
}
