package minos.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;

/**
 * The links of a simulated network, with the active faults on them and the evidence of their
 * effects. A place is the index of a node, or {@link PartitionPacketFilter#CLIENTS}. Not
 * thread-safe.
 */
public final class FaultyLinks implements Network {
  private static final List<Long> UNDISTURBED = List.of(0L);

  private final List<String> nodes;
  private final Supplier<DelayDistribution> resend;
  private final LongSupplier nanos;
  private final String player;
  private PartitionPacketFilter cut;
  private Optional<ActiveDisturbance> disturbance = Optional.empty();

  /**
   * @param nodes in the order of their places
   * @param resend delay of a packet that must be retransmitted
   * @param nanos clock of the network
   * @param player what makes disturbances, for the evidence: {@code the simulated network}
   */
  public FaultyLinks(
      List<String> nodes, Supplier<DelayDistribution> resend, LongSupplier nanos, String player) {
    this.nodes = nodes;
    this.resend = resend;
    this.nanos = nanos;
    this.player = player;
    try {
      this.cut = new PartitionPacketFilter(Grudge.NONE, nodes, nanos.getAsLong());
    } catch (FaultNotInjected e) {
      throw new IllegalStateException(e);
    }
  }

  public boolean passes(int source, int target) {
    return cut.passes(source, target, nanos.getAsLong());
  }

  /** Counts a packet that the active partition has dropped. */
  public void countDropped(int source, int target) {
    cut.countDropped(source, target);
  }

  /** Whether the active partition resets connections instead of dropping packets silently. */
  public boolean rejects() {
    return cut.rejects();
  }

  /**
   * Decides what happens to a packet between two nodes if no partition drops the packet.
   *
   * @return additional delay of each copy in nanoseconds; empty if the packet is lost
   */
  public List<Long> fate(int source, int target, RandomGenerator random) {
    return disturbance.isEmpty()
        ? UNDISTURBED
        : disturbance.get().fate(source, target, nanos.getAsLong(), random);
  }

  @Override
  public Evidence drop(Grudge grudge) throws FaultNotInjected {
    PartitionPacketFilter next = new PartitionPacketFilter(grudge, nodes, nanos.getAsLong());
    List<String> observations = new ArrayList<>(cut.totals(nanos.getAsLong()));
    cut = next;
    observations.addAll(cut.probe(nanos.getAsLong()));
    return new Evidence(observations);
  }

  @Override
  public Evidence heal() throws FaultNotInjected {
    return drop(Grudge.NONE);
  }

  @Override
  public Evidence disturb(Disturbance wanted) throws FaultNotInjected {
    ActiveDisturbance next = new ActiveDisturbance(wanted, nodes, resend.get());
    List<String> observations = new ArrayList<>(List.of(wanted + ", made by " + player));
    observations.addAll(next.probe(nanos.getAsLong()));
    disturbance = Optional.of(next);
    return new Evidence(observations);
  }

  @Override
  public Evidence calm() {
    List<String> observations =
        new ArrayList<>(disturbance.map(ActiveDisturbance::totals).orElse(List.of()));
    disturbance = Optional.empty();
    observations.add("no packet is disturbed any more");
    return new Evidence(observations);
  }
}
