package minos.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.cluster.Grudge;
import minos.cluster.Trouble;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.target.ExplicitTargetNodes;
import minos.report.picture.ChartFrame;

/**
 * The period of a run during which a fault was active. Times are nanoseconds since the run began.
 *
 * @param kind the concrete kind of fault: {@code partition-halves}
 * @param label kind and target: {@code partition-halves n1 | n2 n3}
 * @param requestedNanos when injection began
 * @param from when the fault was confirmed; if never, {@code requestedNanos}
 * @param to when it was healed; if never, the end of the run
 * @param exposure any reasons why the fault was ineffective or unobserved
 */
public record FaultPeriod(
    String kind,
    String label,
    long requestedNanos,
    long from,
    long to,
    Proof proof,
    FaultExposure exposure)
    implements ChartFrame.Band {

  /**
   * The evidence that a fault happened.
   *
   * @param applicable false if the fault had no target, and so needs no proof
   * @param proven whether there is evidence that it took effect
   * @param healed whether there is evidence that it was undone
   * @param lines the evidence, as text
   */
  public record Proof(boolean applicable, boolean proven, boolean healed, List<String> lines) {}

  private static final String POWER_LOSS = "power-loss";

  /**
   * Creates the period of a recorded fault.
   *
   * @param end the end of the run, used if the fault was never healed
   */
  public static FaultPeriod of(FaultRecord fault, long end) {
    List<String> evidence = new ArrayList<>(fault.injection().evidence());
    fault.healing().evidence().forEach(line -> evidence.add("healed: " + line));
    fault.errors().forEach(line -> evidence.add("error: " + line));
    fault
        .exposure()
        .ineffectiveReason()
        .ifPresent(why -> evidence.addFirst("not effective: " + why));
    fault.exposure().unobservedReason().ifPresent(why -> evidence.addFirst("not observed: " + why));
    return new FaultPeriod(
        fault.label(),
        (fault.label() + " " + formatTarget(fault)).strip(),
        fault.requestedNanos(),
        Objects.requireNonNullElse(fault.injectedNanos(), fault.requestedNanos()),
        Objects.requireNonNullElse(fault.healedNanos(), Math.max(end, fault.requestedNanos())),
        new Proof(/* applicable= */ !fault.hitNoNode(), fault.proven(), fault.healed(), evidence),
        fault.exposure());
  }

  /**
   * Merges overlapping periods, so that no time counts twice. A merged period is named after its
   * first fault.
   */
  public static List<FaultPeriod> mergeOverlapping(List<FaultPeriod> faults) {
    List<FaultPeriod> merged = new ArrayList<>();
    for (FaultPeriod next :
        faults.stream().sorted(Comparator.comparingLong(FaultPeriod::from)).toList()) {
      if (merged.isEmpty() || merged.getLast().to <= next.from) {
        merged.add(next);
      } else {
        FaultPeriod previous = merged.removeLast();
        merged.add(previous.extendedTo(next.to));
      }
    }
    return merged;
  }

  private FaultPeriod extendedTo(long end) {
    return new FaultPeriod(kind, label, requestedNanos, from, Math.max(to, end), proof, exposure);
  }

  @Override
  public boolean proven() {
    return proof.proven();
  }

  /** Whether the fault hit its intended target. */
  public boolean effective() {
    return proof.proven() && exposure.ineffectiveReason().isEmpty();
  }

  /** Whether clients could have seen any damage from the fault. */
  public boolean observed() {
    return proof.proven() && exposure.unobservedReason().isEmpty();
  }

  /**
   * The family of the fault: the first word of its type, such as {@code partition}, or the whole
   * name of a custom fault.
   */
  public String family() {
    if (kind.startsWith(POWER_LOSS)) {
      return POWER_LOSS; // counts as one word, despite its hyphen
    }
    return Fault.fromRecordedLabel(kind)
        .filter(fault -> fault.family() == Family.CUSTOM)
        .map(fault -> fault.type().label())
        .orElseGet(() -> kind.split("[- ]", 2)[0]);
  }

  /**
   * Describes the fault's target, such as {@code n5 73 ms}, unless the fault's name already
   * includes it.
   */
  private static String formatTarget(FaultRecord fault) {
    String unit = fault.fault().type().packetFault().map(Trouble::unit).orElse("");
    return switch (fault.value()) {
      case null -> "";
      case FaultValue.Nodes(List<String> names) -> {
        boolean labelNamesNodes =
            fault.fault().target() instanceof ExplicitTargetNodes(List<String> named)
                && Set.copyOf(names).equals(Set.copyOf(named));
        yield labelNamesNodes ? "" : String.join(" ", names);
      }
      case FaultValue.PacketFaultAmounts(Map<String, Long> amounts) ->
          formatPerNode(amounts, amount -> amount + " " + unit);
      case FaultValue.Changes(Map<String, NodeChange> changes) ->
          formatPerNode(new TreeMap<>(changes), NodeChange::label);
      case FaultValue.CutLinks(Grudge grudge) ->
          formatPartition(grudge.drops())
              .orElseGet(
                  () -> formatPerNode(grudge.drops(), nodes -> "drops " + String.join(" ", nodes)));
    };
  }

  private static <T> String formatPerNode(Map<String, T> byNode, Function<T, String> formatter) {
    return byNode.entrySet().stream()
        .map(node -> node.getKey() + " " + formatter.apply(node.getValue()))
        .collect(Collectors.joining(", "));
  }

  /** {@code n1 | n2 n3} if the nodes are split into groups that do not reach each other. */
  private static Optional<String> formatPartition(Map<String, Set<String>> drops) {
    // Nodes that drop the same peers form a group. Each group must drop exactly the other nodes.
    Map<Set<String>, List<String>> groupsByDroppedPeers = new LinkedHashMap<>();
    drops.forEach((node, dropped) ->
        groupsByDroppedPeers.computeIfAbsent(dropped, any -> new ArrayList<>()).add(node));
    StringJoiner groups = new StringJoiner(" | ");
    boolean isCompletePartition = groupsByDroppedPeers.size() > 1;
    for (Map.Entry<Set<String>, List<String>> group : groupsByDroppedPeers.entrySet()) {
      Set<String> others = new HashSet<>(drops.keySet());
      group.getValue().forEach(others::remove);
      isCompletePartition &= group.getKey().equals(others);
      groups.add(String.join(" ", group.getValue()));
    }
    return isCompletePartition ? Optional.of(groups.toString()) : Optional.empty();
  }

  /**
   * Whether the fault overlaps a period. The fault counts from {@code requestedNanos}, since a
   * fault takes effect before it is confirmed.
   */
  public boolean overlaps(long start, long end) {
    return requestedNanos <= end && to >= start;
  }
}
