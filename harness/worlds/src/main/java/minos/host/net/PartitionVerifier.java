package minos.host.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.cluster.Grudge;
import minos.host.net.PartitionScripts.Counter;

/**
 * Compares packet counters with the intended partition, for each direction of each link. Performs
 * no I/O.
 */
record PartitionVerifier(List<Direction> directions) {

  /**
   * One direction of a link.
   *
   * @param counter what the target's rule has counted since the rules were set
   */
  record Direction(String source, String target, Counter counter) {
    String label() {
      return source + " to " + target;
    }
  }

  /**
   * Builds the directions from the packet counters.
   *
   * @param addresses addresses of the nodes, and of clients if the grudge names them
   * @param counters the counts since the rules were set, by the target's name and then by the
   *     source's address
   */
  static PartitionVerifier of(
      List<String> nodes,
      Map<String, String> addresses,
      Map<String, Map<String, Counter>> counters) {
    List<Direction> directions = new ArrayList<>();
    for (String target : nodes) {
      for (String source : sources(nodes, addresses)) {
        if (!source.equals(target)) {
          String address = addresses.getOrDefault(source, "");
          Map<String, Counter> countersAtTarget = counters.getOrDefault(target, Map.of());
          Counter counter =
              countersAtTarget.getOrDefault(
                  address, new Counter(/* packets= */ 0, /* isDropping= */ false));
          directions.add(new Direction(source, target, counter));
        }
      }
    }
    Map<String, Counter> dropsToClients = counters.getOrDefault(Grudge.CLIENTS, Map.of());
    for (String source : nodes) {
      Counter counter = dropsToClients.get(addresses.getOrDefault(source, ""));
      if (counter != null) {
        directions.add(new Direction(source, Grudge.CLIENTS, counter));
      }
    }
    return new PartitionVerifier(List.copyOf(directions));
  }

  private static List<String> sources(List<String> nodes, Map<String, String> addresses) {
    List<String> sources = new ArrayList<>(nodes);
    if (addresses.containsKey(Grudge.CLIENTS)) {
      sources.add(Grudge.CLIENTS);
    }
    return sources;
  }

  /** One line for each link direction that contradicts the grudge or is not verified yet. */
  List<String> unprovenLinks(Grudge grudge) {
    return proofGaps(grudge).stream().map(ProofGap::text).toList();
  }

  /**
   * Why a link direction is unverified, and whether lost probes (test packets) could be the cause.
   */
  private record ProofGap(String text, boolean lacksProbes) {}

  private List<ProofGap> proofGaps(Grudge grudge) {
    List<ProofGap> gaps = new ArrayList<>();
    for (Direction direction : directions) {
      boolean shouldBeCut = grudge.cuts(direction.source(), direction.target());
      if (direction.counter.isDropping() != shouldBeCut) {
        String mismatch = shouldBeCut ? " should be cut but is open" : " is cut but should be open";
        gaps.add(new ProofGap(direction.label() + mismatch, /* lacksProbes= */ false));
      } else if (direction.counter.packets() <= 0) {
        gaps.add(new ProofGap(direction.label() + ": no packet arrived", /* lacksProbes= */ true));
      } else if (shouldBeCut
          && expectsResets(grudge, direction)
          && direction.counter.rejected() <= 0) {
        gaps.add(
            new ProofGap(direction.label() + ": no connection was reset", /* lacksProbes= */ true));
      }
    }
    return gaps;
  }

  /** The lines of {@link #unprovenLinks} as one message, with the remedy if probes were lost. */
  String failureMessage(Grudge grudge) {
    boolean lacksProbes = proofGaps(grudge).stream().anyMatch(ProofGap::lacksProbes);
    return String.join("; ", unprovenLinks(grudge))
        + (lacksProbes ? PartitionScripts.PROBE_HINT : "");
  }

  private static boolean expectsResets(Grudge grudge, Direction direction) {
    return grudge.manner() == Grudge.Manner.REJECT && !direction.source().equals(Grudge.CLIENTS);
  }

  /** One line per cut direction, then a single line listing the open directions. */
  List<String> observations(Grudge grudge) {
    List<String> lines = new ArrayList<>();
    List<String> open = new ArrayList<>();
    for (Direction direction : directions) {
      if (grudge.cuts(direction.source(), direction.target())) {
        String resets =
            expectsResets(grudge, direction)
                ? ", %d reset".formatted(direction.counter.rejected())
                : "";
        lines.add(
            "%s: %d packets dropped%s"
                .formatted(direction.label(), direction.counter.packets(), resets));
      } else {
        open.add(direction.label());
      }
    }
    if (!open.isEmpty()) {
      lines.add("packets passed: " + String.join(", ", open));
    }
    return lines;
  }

  /** The number of packets that each node dropped, one line each. */
  static List<String> describeDrops(
      List<String> nodes, Map<String, Map<String, Counter>> counters) {
    List<String> lines = new ArrayList<>();
    nodes.forEach(
        node -> lines.add(node + " dropped " + droppedCount(counters, node) + " packets"));
    counters
        .getOrDefault(Grudge.CLIENTS, Map.of())
        .forEach((source, counter) ->
            lines.add(
                "%d packets from %s to clients dropped".formatted(counter.packets(), source)));
    return lines;
  }

  private static long droppedCount(Map<String, Map<String, Counter>> counters, String node) {
    return counters.getOrDefault(node, Map.of()).values().stream()
        .filter(Counter::isDropping)
        .mapToLong(counter -> counter.packets() + counter.rejected())
        .sum();
  }
}
