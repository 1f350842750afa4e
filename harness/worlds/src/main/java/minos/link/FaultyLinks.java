package minos.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;

/**
 * The links of a simulated network. Applies the active faults and collects evidence of their
 * effects. A source or target is a node index or {@link PartitionPacketFilter#CLIENTS}. Not
 * thread-safe.
 */
public final class FaultyLinks implements Network {
  private static final List<Long> UNDISTURBED = List.of(0L); // one copy, without extra delay

  private final List<String> nodes;

  private final LongSupplier nanoClock;
  private final String mechanism;
  private PartitionPacketFilter partition;
  private Optional<ActiveDisturbance> disturbance = Optional.empty();

  /**
   * Creates links without faults.
   *
   * @param nodes the node names, in index order
   * @param nanoClock clock of the network
   * @param mechanism the name of the fault mechanism in the evidence, such as {@code the simulated
   *     network}
   */
  public FaultyLinks(List<String> nodes, LongSupplier nanoClock, String mechanism) {

    this.nodes = nodes;

    this.nanoClock = nanoClock;
    this.mechanism = mechanism;
    try {
      this.partition = new PartitionPacketFilter(Grudge.NONE, nodes, nanoClock.getAsLong());
    } catch (FaultNotInjected e) {
      throw new IllegalStateException(e);
    }
  }

  public boolean isOpen(int source, int target) {
    return partition.isOpen(source, target, nanoClock.getAsLong());
  }

  /** Counts a packet that the active partition has dropped. */
  public void countDropped(int source, int target) {
    partition.countDropped(source, target);
  }

  /** Whether the active partition resets connections instead of dropping packets silently. */
  public boolean sendsResets() {
    return partition.sendsResets();
  }

  /**
   * Decides what happens to a packet that no partition blocks.
   *
   * @return the extra delay, in nanoseconds, of each delivered copy (two if duplicated, none if
   *     lost)
   */
  public List<Long> drawDelays(int source, int target, RandomGenerator random) {
    return disturbance.isEmpty()
        ? UNDISTURBED
        : disturbance.get().drawDelays(source, target, nanoClock.getAsLong(), random);
  }

  @Override
  public Evidence drop(Grudge grudge) throws FaultNotInjected {
    PartitionPacketFilter next = new PartitionPacketFilter(grudge, nodes, nanoClock.getAsLong());
    // The evidence is what the old partition has dropped, and a test of the new one.
    List<String> observations = new ArrayList<>(partition.describeCounts(nanoClock.getAsLong()));
    partition = next;
    observations.addAll(partition.probe(nanoClock.getAsLong()));
    return new Evidence(observations);
  }

  @Override
  public Evidence heal() throws FaultNotInjected {
    return drop(Grudge.NONE);
  }

  /** Starts a packet fault, such as loss or delay, which lasts until {@link #calm}. */
  @Override
  public Evidence disturb(Disturbance fault) throws FaultNotInjected {
    ActiveDisturbance next = new ActiveDisturbance(fault, nodes);
    List<String> observations = new ArrayList<>(List.of(fault + ", made by " + mechanism));
    observations.addAll(next.proveWithTestPackets(nanoClock.getAsLong()));
    disturbance = Optional.of(next);
    return new Evidence(observations);
  }

  @Override
  public Evidence calm() {
    List<String> observations =
        new ArrayList<>(disturbance.map(ActiveDisturbance::describeCounts).orElse(List.of()));
    disturbance = Optional.empty();
    observations.add("no packet is disturbed any more");
    return new Evidence(observations);
  }
}
