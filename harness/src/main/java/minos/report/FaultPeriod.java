package minos.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Trouble;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.target.ExplicitTargetNodes;
import minos.report.picture.ChartFrame;
import org.jspecify.annotations.Nullable;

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
   * @param proven whether there is evidence that it took effect
   * @param healed whether there is evidence that it was undone
   * @param lines what was observed
   */
  public record Proof(boolean proven, boolean healed, List<String> lines) {}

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
        new Proof(fault.proven(), fault.healed(), evidence),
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
      merged.add(
          new FaultPeriod(
              first.kind,
              first.label,
              first.requested,
              first.from,
              Math.max(first.to, next.to),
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
    if (fault.fault().scope() instanceof ExplicitTargetNodes(List<String> named)
        && fault.value() instanceof FaultValue.Nodes
        && fault.nodes().equals(Set.copyOf(named))) {
      return "";
    }
    Optional<Trouble> trouble = fault.fault().type().trouble();
    return trouble.isPresent()
            && fault.value() instanceof FaultValue.Amounts(Map<String, Long> amounts)
        ? amounts.entrySet().stream()
            .map(each -> each.getKey() + " " + each.getValue() + " " + trouble.get().unit())
            .collect(Collectors.joining(", "))
        : description(fault.storedValue());
  }

  private static String description(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case List<?> nodes -> nodes.stream().map(String::valueOf).collect(Collectors.joining(" "));
      case Map<?, ?> grudge -> groups(grudge).orElseGet(() -> drops(grudge));
      default -> value.toString();
    };
  }

  /** {@code n1 | n2 n3} if the nodes are split into groups that do not reach each other. */
  private static Optional<String> groups(Map<?, ?> grudge) {
    Map<Set<Object>, List<Object>> byBlockedNodes = new LinkedHashMap<>();
    for (Map.Entry<?, ?> drops : grudge.entrySet()) {
      if (drops.getValue() instanceof Collection<?> sources) {
        byBlockedNodes
            .computeIfAbsent(new HashSet<>(sources), foes -> new ArrayList<>())
            .add(drops.getKey());
      }
    }
    boolean apart =
        byBlockedNodes.entrySet().stream()
            .allMatch(island -> island.getKey().equals(others(grudge, island.getValue())));
    return byBlockedNodes.size() > 1 && apart
        ? Optional.of(
            byBlockedNodes.values().stream()
                .map(FaultPeriod::description)
                .collect(Collectors.joining(" | ")))
        : Optional.empty();
  }

  private static Set<Object> others(Map<?, ?> grudge, List<Object> island) {
    Set<Object> others = new HashSet<>(grudge.keySet());
    others.removeAll(new HashSet<>(island));
    return others;
  }

  private static String drops(Map<?, ?> grudge) {
    return grudge.entrySet().stream()
        .map(each -> each.getKey() + verb(each.getValue()) + description(each.getValue()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the word before a fault's value: "drops" if the value lists the nodes whose packets are
   * dropped, otherwise none.
   */
  private static String verb(@Nullable Object value) {
    return value instanceof Collection<?> ? " drops " : " ";
  }

  /** Counts from the request on: a killed process is gone before its end is proven. */
  public boolean overlaps(long begin, long end) {
    return requested <= end && to >= begin;
  }
}
