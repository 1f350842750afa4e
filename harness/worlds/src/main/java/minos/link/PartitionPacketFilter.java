package minos.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;

/**
 * Drops the packets that an active partition blocks, and counts them. A source or target is the
 * index of a node, or {@link #CLIENTS}.
 */
public final class PartitionPacketFilter {
  /** The index that represents all clients. */
  public static final int CLIENTS = -1;

  private final Grudge grudge;
  private final List<String> nodes;
  private final long startNanos;

  /** Whether packets are dropped, by source and then by target; clients come last. */
  private final boolean[][] isCut;

  private final long[][] droppedPackets;

  /**
   * Creates the filter for a grudge (the links to cut).
   *
   * @param nodes the node names, in index order
   * @param startNanos the start time of the partition, in nanoseconds
   * @throws FaultNotInjected if the grudge names a link that does not exist
   */
  PartitionPacketFilter(Grudge grudge, List<String> nodes, long startNanos)
      throws FaultNotInjected {
    this.grudge = grudge;
    this.nodes = nodes;
    this.startNanos = startNanos;
    int size = nodes.size() + 1;
    this.isCut = new boolean[size][size];
    this.droppedPackets = new long[size][size];
    for (Map.Entry<String, Set<String>> drops : grudge.drops().entrySet()) {
      String target = drops.getKey();
      for (String source : drops.getValue()) {
        boolean isLink = isKnown(source) && isKnown(target) && !source.equals(target);
        if (!isLink) {
          throw new FaultNotInjected(
              "unknown link from " + source + " to " + target + " among " + nodes);
        }
        isCut[matrixIndex(source)][matrixIndex(target)] = true;
      }
    }
  }

  private boolean isKnown(String name) {
    return nodes.contains(name) || name.equals(Grudge.CLIENTS);
  }

  private int matrixIndex(String name) {
    return name.equals(Grudge.CLIENTS) ? nodes.size() : nodes.indexOf(name);
  }

  private int matrixIndex(int index) {
    return index == CLIENTS ? nodes.size() : index;
  }

  /** Whether a packet gets through; also used for test packets. */
  boolean isOpen(int source, int target, long nowNanos) {
    return !isCut[matrixIndex(source)][matrixIndex(target)] || isInHealedPhase(nowNanos);
  }

  private boolean isInHealedPhase(long nowNanos) {
    return grudge.manner() == Grudge.Manner.FLAP && flapPhase(nowNanos) % 2 == 1;
  }

  /** A flapping partition is in place in phase 0, healed in phase 1, and so on. */
  private long flapPhase(long nowNanos) {
    return (nowNanos - startNanos) / Grudge.FLAP_NANOS;
  }

  /** Counts a packet that did not get through. */
  void countDropped(int source, int target) {
    droppedPackets[matrixIndex(source)][matrixIndex(target)]++;
  }

  /** Whether the partition resets connections instead of dropping packets silently. */
  boolean sendsResets() {
    return grudge.manner() == Grudge.Manner.REJECT;
  }

  /** Dropped packets by link, and how often a flapping partition was healed. */
  List<String> describeCounts(long nowNanos) {
    List<String> lines = new ArrayList<>();
    for (int source = 0; source < isCut.length; source++) {
      for (int target = 0; target < isCut.length; target++) {
        if (isCut[source][target]) {
          String verb = sendsResets() ? "rejected" : "dropped";
          lines.add(
              "%s: %s packets: %d"
                  .formatted(linkName(source, target), verb, droppedPackets[source][target]));
        }
      }
    }
    if (grudge.manner() == Grudge.Manner.FLAP) {
      lines.add("healed and restored %d times".formatted(flapPhase(nowNanos) / 2));
    }
    return lines;
  }

  /**
   * Checks each link against the grudge with a probe (test packet), and returns lines of evidence.
   */
  List<String> probe(long nowNanos) throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    int clientsIndex = nodes.size();
    int openLinks = 0;
    for (int source = 0; source < isCut.length; source++) {
      for (int target = 0; target < isCut.length; target++) {
        boolean passes = isOpen(source, target, nowNanos);
        boolean shouldPass = !grudge.cuts(name(source), name(target));
        boolean isBetweenNodes =
            source != target && source != clientsIndex && target != clientsIndex;
        if (passes != shouldPass) {
          throw new FaultNotInjected(
              linkName(source, target) + ": a probe " + (passes ? "passed" : "was dropped"));
        } else if (!passes) {
          lines.add(
              linkName(source, target) + ": probe " + (sendsResets() ? "rejected" : "dropped"));
        } else if (isBetweenNodes) {
          openLinks++;
        }
      }
    }
    lines.add("all " + openLinks + " other links: probes passed");
    return lines;
  }

  private String linkName(int source, int target) {
    return name(source) + " to " + name(target);
  }

  private String name(int matrixIndex) {
    return matrixIndex == nodes.size() ? Grudge.CLIENTS : nodes.get(matrixIndex);
  }
}
