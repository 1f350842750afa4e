package minos.link;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import minos.cluster.Disturbance;
import minos.cluster.FaultNotInjected;
import minos.cluster.Trouble;

/** Applies a packet fault (a disturbance) to packets between nodes, and counts them per link. */
final class ActiveDisturbance {
  private static final double PERMILLE = 1000.0;
  private static final long NANOS_PER_MS = 1_000_000;

  /** Each message counts as one MTU-sized packet. */
  private static final long BITS_PER_PACKET = 8L * 1500;

  /**
   * The maximum queueing delay on a rate-limited link. Beyond it, packets are dropped, as tc does
   * in containers.
   */
  private static final long QUEUE_DELAY_MAX_NANOS = 400 * NANOS_PER_MS;

  private static final int PROBES_PER_LINK = 1000;

  // Results of drawDelays.
  private static final List<Long> LOST = List.of();
  private static final List<Long> UNDISTURBED = List.of(0L);

  private final Disturbance disturbance;
  private final List<String> nodes;

  private final long[][] sentPackets;
  private final long[][] affectedPackets;
  private final boolean[][] isHalfOpen;

  /** When each rate-limited link finishes sending its queued packets. */
  private final long[][] busyUntilNanos;

  /**
   * Activates a disturbance.
   *
   * @param nodes the node names, in index order
   * @throws FaultNotInjected if the disturbance names an unknown node
   */
  ActiveDisturbance(Disturbance disturbance, List<String> nodes) throws FaultNotInjected {
    for (String node : disturbance.amounts().keySet()) {
      if (!nodes.contains(node)) {
        throw new FaultNotInjected("unknown node " + node + " among " + nodes);
      }
    }
    this.disturbance = disturbance;
    this.nodes = nodes;

    this.sentPackets = new long[nodes.size()][nodes.size()];
    this.affectedPackets = new long[nodes.size()][nodes.size()];
    this.isHalfOpen = new boolean[nodes.size()][nodes.size()];
    if (disturbance.trouble() == Trouble.HALF_OPEN) {
      chooseHalfOpenLinks(new SplittableRandom(disturbance.amounts().hashCode()));
    }
    this.busyUntilNanos = new long[nodes.size()][nodes.size()];
  }

  /**
   * Decides what happens to one packet between two nodes.
   *
   * @return the extra delay of each delivered copy (two if duplicated, none if lost)
   */
  List<Long> drawDelays(int source, int target, long nowNanos, RandomGenerator random) {
    // In milliseconds for DELAY, in kbit/s for RATE, and otherwise a probability in permille.
    long strength = disturbance.on(nodes.get(source), nodes.get(target));
    if (strength == 0) {
      return UNDISTURBED;
    }
    sentPackets[source][target]++;
    List<Long> delays =
        switch (disturbance.trouble()) {
          case LOSS, HOLD -> drawWithPermille(strength, random) ? LOST : UNDISTURBED;
          case DELAY -> // By strength milliseconds, give or take 20 %.
              List.of((long) (strength * NANOS_PER_MS * (0.8 + 0.4 * random.nextDouble())));
          case DUPLICATE ->
              drawWithPermille(strength, random)
                  ? List.of(0L, (long) (random.nextDouble() * NANOS_PER_MS))
                  : UNDISTURBED;
          case REORDER -> // A delay of 10 to 50 ms lets later packets overtake this one.
              drawWithPermille(strength, random)
                  ? List.of((long) ((10 + 40 * random.nextDouble()) * NANOS_PER_MS))
                  : UNDISTURBED;
          case CORRUPT -> // The checksum fails, so the sender's TCP retransmits it.
              List.of(
                  drawWithPermille(strength, random)
                      ? DelayDistribution.RETRANSMISSION.draw(random)
                      : 0L);
          case HALF_OPEN -> isHalfOpen[source][target] ? LOST : UNDISTURBED;
          case RATE -> enqueue(source, target, nowNanos, strength);
        };
    if (!delays.equals(UNDISTURBED)) {
      affectedPackets[source][target]++;
    }
    return delays;
  }

  /** Chooses the links that lose every packet: the first disturbed link, and others at random. */
  private void chooseHalfOpenLinks(RandomGenerator random) {
    boolean hasChosen = false;
    for (int source = 0; source < nodes.size(); source++) {
      for (int target = 0; target < nodes.size(); target++) {
        long strength = disturbance.on(nodes.get(source), nodes.get(target));
        boolean isCandidate = source != target && strength > 0;
        if (isCandidate && (!hasChosen || drawWithPermille(strength, random))) {
          isHalfOpen[source][target] = true;
          hasChosen = true;
        }
      }
    }
  }

  private List<Long> enqueue(int source, int target, long nowNanos, long kbitsPerSecond) {
    long transmitNanos = BITS_PER_PACKET * NANOS_PER_MS / kbitsPerSecond; // kbit/s = bit/ms
    long departureNanos = Math.max(nowNanos, busyUntilNanos[source][target]) + transmitNanos;
    if (departureNanos - nowNanos > QUEUE_DELAY_MAX_NANOS) {
      return LOST;
    }
    busyUntilNanos[source][target] = departureNanos;
    return List.of(departureNanos - nowNanos);
  }

  private static boolean drawWithPermille(long permille, RandomGenerator random) {
    return random.nextDouble() * PERMILLE < permille;
  }

  /**
   * Proves the disturbance by sending test packets over every link. Uses a copy of this object, so
   * that the real counters and queues stay unchanged.
   */
  List<String> proveWithTestPackets(long nowNanos) throws FaultNotInjected {
    ActiveDisturbance copy = new ActiveDisturbance(disturbance, nodes);
    RandomGenerator random = new SplittableRandom(nowNanos);
    for (int source = 0; source < nodes.size(); source++) {
      for (int target = 0; target < nodes.size(); target++) {
        if (source == target) {
          continue;
        }
        for (int i = 0; i < PROBES_PER_LINK; i++) {
          copy.drawDelays(source, target, nowNanos, random);
        }
      }
    }
    List<String> evidence = copy.describeCounts("probes");
    if (evidence.isEmpty()) {
      throw new FaultNotInjected(disturbance + ": had no effect on any test packet");
    }
    return evidence;
  }

  /** The number of affected packets so far, by link. */
  List<String> describeCounts() {
    return describeCounts("packets");
  }

  private List<String> describeCounts(String unit) {
    List<String> lines = new ArrayList<>();
    for (int source = 0; source < nodes.size(); source++) {
      for (int target = 0; target < nodes.size(); target++) {
        if (sentPackets[source][target] > 0) {
          lines.add(
              "%s to %s: %s affected %d of %d %s"
                  .formatted(
                      nodes.get(source),
                      nodes.get(target),
                      disturbance.trouble().label(),
                      affectedPackets[source][target],
                      sentPackets[source][target],
                      unit));
        }
      }
    }
    return lines;
  }
}
