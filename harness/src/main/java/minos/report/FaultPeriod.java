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
 * The period of a run during which a fault was active.
 *
 * @param kind what it really was: {@code partition-halves}
 * @param label kind and target in a few words: {@code partition-halves n1 | n2 n3}
 * @param requested when Minos began to inject it
 * @param from when it was proven or else requested, in nanoseconds since the run began
 * @param to when it was healed; the end of the run if it never was
 * @param exposure what kept it from testing the store
 */
public record FaultPeriod(
    String kind,
    String label,
    long requested,
    long from,
    long to,
    Proof proof,
    FaultExposure exposure)
    implements ChartFrame.Band {

  /**
   * What shows that a fault happened.
   *
   * @param applicable whether it found something to hit; otherwise it needs no proof
   * @param proven whether there is evidence that it took effect
   * @param healed whether there is evidence that it was undone
   * @param lines what was observed
   */
  public record Proof(boolean applicable, boolean proven, boolean healed, List<String> lines) {}

  private static final String POWER_LOSS = "power-loss";

  /**
   * @param end of the run, for a fault that was never healed
   */
  public static FaultPeriod of(FaultRecord fault, long end) {
    List<String> evidence = new ArrayList<>(fault.injection().evidence());
    fault.healing().evidence().forEach(line -> evidence.add("healed: " + line));
    fault.errors().forEach(line -> evidence.add("error: " + line));
    fault.exposure().missed().ifPresent(why -> evidence.addFirst("not effective: " + why));
    fault.exposure().unobserved().ifPresent(why -> evidence.addFirst("not observed: " + why));
    return new FaultPeriod(
        fault.label(),
        (fault.label() + " " + target(fault)).strip(),
        fault.askedNanos(),
        Objects.requireNonNullElse(fault.appliedNanos(), fault.askedNanos()),
        Objects.requireNonNullElse(fault.healedNanos(), Math.max(end, fault.askedNanos())),
        new Proof(!fault.hitNobody(), fault.proven(), fault.healed(), evidence),
        fault.exposure());
  }

  /**
   * Joins periods that overlap, so that no time counts twice; each has the name of its first fault.
   */
  public static List<FaultPeriod> merged(List<FaultPeriod> faults) {
    List<FaultPeriod> merged = new ArrayList<>();
    for (FaultPeriod next :
        faults.stream().sorted(Comparator.comparingLong(FaultPeriod::from)).toList()) {
      FaultPeriod first =
          !merged.isEmpty() && merged.getLast().to > next.from ? merged.removeLast() : next;
      long to = Math.max(first.to, next.to);
      merged.add(
          new FaultPeriod(
              first.kind,
              first.label,
              first.requested,
              first.from,
              to,
              first.proof,
              first.exposure));
    }
    return merged;
  }

  @Override
  public boolean proven() {
    return proof.proven();
  }

  /** Whether it hit what it was aimed at. */
  public boolean effective() {
    return proof.proven() && exposure.missed().isEmpty();
  }

  /** Whether clients could have seen its harm. */
  public boolean observed() {
    return proof.proven() && exposure.unobserved().isEmpty();
  }

  /**
   * The family of the fault: the first word of its type, such as {@code partition}, or the whole
   * name of a custom fault.
   */
  public String family() {
    if (kind.startsWith(POWER_LOSS)) {
      return POWER_LOSS;
    }
    return Fault.recorded(kind)
        .filter(fault -> fault.family() == Family.CUSTOM)
        .map(fault -> fault.type().label())
        .orElseGet(() -> kind.split("[- ]", 2)[0]);
  }

  /** What the fault hit, unless its name says so: {@code n5 73 ms}. */
  private static String target(FaultRecord fault) {
    String unit = fault.fault().type().trouble().map(Trouble::unit).orElse("");
    return switch (fault.value()) {
      case null -> "";
      case FaultValue.Nodes(List<String> names) ->
          fault.fault().scope() instanceof ExplicitTargetNodes(List<String> named)
                  && Set.copyOf(names).equals(Set.copyOf(named))
              ? ""
              : String.join(" ", names);
      case FaultValue.Amounts(Map<String, Long> amounts) ->
          each(amounts, amount -> amount + " " + unit);
      case FaultValue.Changes(Map<String, NodeChange> changes) ->
          each(new TreeMap<>(changes), NodeChange::label);
      case FaultValue.CutLinks(Grudge grudge) ->
          groups(grudge.drops())
              .orElseGet(() -> each(grudge.drops(), nodes -> "drops " + String.join(" ", nodes)));
    };
  }

  private static <T> String each(Map<String, T> byNode, Function<T, String> words) {
    return byNode.entrySet().stream()
        .map(node -> node.getKey() + " " + words.apply(node.getValue()))
        .collect(Collectors.joining(", "));
  }

  /** {@code n1 | n2 n3} if the nodes are split into groups that do not reach each other. */
  private static Optional<String> groups(Map<String, Set<String>> drops) {
    Map<Set<String>, List<String>> byDropped = new LinkedHashMap<>();
    drops.forEach(
        (node, dropped) -> byDropped.computeIfAbsent(dropped, any -> new ArrayList<>()).add(node));
    StringJoiner groups = new StringJoiner(" | ");
    boolean areApart = byDropped.size() > 1;
    for (Map.Entry<Set<String>, List<String>> group : byDropped.entrySet()) {
      Set<String> others = new HashSet<>(drops.keySet());
      group.getValue().forEach(others::remove);
      areApart &= group.getKey().equals(others);
      groups.add(String.join(" ", group.getValue()));
    }
    return areApart ? Optional.of(groups.toString()) : Optional.empty();
  }

  /** Counts from the request on: a killed process is gone before its end is proven. */
  public boolean overlaps(long begin, long end) {
    return requested <= end && to >= begin;
  }
}
