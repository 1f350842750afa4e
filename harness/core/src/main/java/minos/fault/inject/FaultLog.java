package minos.fault.inject;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Roles;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultFootprint;

/** The faults of a run with their current state. Used on the run's event loop. */
final class FaultLog {
  private final List<Entry> entries = new ArrayList<>();

  /** The index of the latest fault that may kill or pause each node; read by other threads. */
  private final Map<String, Integer> lastFaultByNode = new ConcurrentHashMap<>();

  /** A fault and its state. */
  private static final class Entry {
    private final Fault fault;
    private FaultRecord record;

    /** Client operations completed before the fault took effect. */
    private long opsCompletedBefore;

    /** Client operations that succeeded before the fault took effect. */
    private long opsOkBefore;

    /** Whether healing was requested, even if it then failed. */
    private boolean healRequested;

    /** Whether healing is in progress. */
    private boolean isHealing;

    Entry(Fault fault, FaultRecord record) {
      this.fault = fault;
      this.record = record;
    }
  }

  /**
   * Adds a fault that is about to be injected, and returns its index. From now on the fault may be
   * active.
   */
  int beginInjection(Fault fault, long nanos, Optional<FaultTrigger> trigger) {
    FaultRecord requested =
        new FaultRecord(
            fault,
            /* value= */ null,
            nanos,
            /* injection= */ new FaultRecord.Proof(/* nanos= */ null, List.of(), trigger),
            /* healing= */ FaultRecord.Proof.NONE,
            /* errors= */ List.of(),
            FaultRecord.StoreAvailability.NONE,
            FaultExposure.FULL);
    entries.add(new Entry(fault, requested));
    int index = entries.size() - 1;
    // An armed fault waits in the background for a system call, and may then kill its node.
    if (killsOrPauses(fault) || fault.isArmed()) {
      FaultFootprint.knownTargetNodes(fault).forEach(node -> lastFaultByNode.put(node, index));
    }
    return index;
  }

  void recordInjection(
      int index, FaultOutcome outcome, Nemesis.LoadProgress progress, Roles roles) {
    Entry entry = entries.get(index);
    FaultRecord requested = entry.record;
    entry.opsCompletedBefore = progress.completedOpCount();
    entry.opsOkBefore = progress.okOpCount();
    boolean leavesMajority =
        outcome.isSuccess()
            && entry.opsOkBefore > 0 // the store has served clients
            && outcome.value() != null
            && !outcome.value().equals(FaultValue.Nodes.EMPTY) // the fault hit a node
            && entry.fault.leavesMajority(outcome.value(), roles);
    entry.record =
        new FaultRecord(
            requested.fault(),
            outcome.value(),
            requested.requestedNanos(),
            requested
                .injection()
                .with(outcome.isSuccess() ? progress.nanosSinceStart() : null, outcome.evidence()),
            FaultRecord.Proof.NONE,
            outcome.errors(),
            new FaultRecord.StoreAvailability(/* operations= */ 0, /* ok= */ 0, leavesMajority),
            outcome.exposure());
  }

  /** Faults that are healed together, by their index. */
  record Healing(Set<Integer> indexes) {}

  /**
   * Starts healing one fault or a whole family, and retries earlier failed heals.
   *
   * @param faultNumber the fault's index plus 1, as in {@link
   *     minos.fault.schedule.FaultAction.Heal}; empty for all
   * @throws IllegalArgumentException if there was no such fault
   */
  Healing beginHealing(Fault.Family family, OptionalLong faultNumber) {
    if (faultNumber.isPresent()) {
      entry(family, faultNumber.getAsLong()).healRequested = true;
    } else {
      unhealed(family).forEach(entry -> entry.healRequested = true);
    }
    Set<Integer> indexes = new TreeSet<>();
    for (Entry entry : unhealed(family)) {
      if (entry.healRequested && !entry.isHealing) {
        entry.isHealing = true;
        indexes.add(entries.indexOf(entry));
      }
    }
    return new Healing(indexes);
  }

  /** The faults that {@link #beginHealing} would heal. */
  List<Fault> faultsToHeal(Fault.Family family, OptionalLong faultNumber) {
    return unhealed(family).stream()
        .filter(entry -> !entry.isHealing)
        .filter(entry ->
            entry.healRequested
                || faultNumber.isEmpty()
                || entries.indexOf(entry) == faultNumber.getAsLong() - 1)
        .map(entry -> entry.fault)
        .toList();
  }

  /**
   * Returns a thread-safe predicate that matches nodes hit by faults started after this call.
   * Healing an older fault must skip these nodes.
   */
  Predicate<String> newerFaultFilter() {
    int nextIndex = entries.size();
    return node -> lastFaultByNode.getOrDefault(node, -1) >= nextIndex;
  }

  /**
   * Whether another family's fault affected these nodes during or shortly before the given fault.
   */
  boolean hadOtherFault(int index, Set<String> nodes, long lookbackNanos) {
    Entry entry = entries.get(index);
    long since = entry.record.requestedNanos() - lookbackNanos;
    return entries.stream()
        .filter(other -> other.fault.family() != entry.fault.family())
        .filter(other ->
            Objects.requireNonNullElse(other.record.healedNanos(), Long.MAX_VALUE) >= since)
        // Include planned targets, since a crash at a system call can make another fault's command
        // fail before the crash itself is recorded.
        .flatMap(
            other -> Stream.of(other.record.nodes(), FaultFootprint.knownTargetNodes(other.fault)))
        .anyMatch(faultNodes -> !Collections.disjoint(faultNodes, nodes));
  }

  private static boolean killsOrPauses(Fault fault) {
    return fault.family().has(FamilyTrait.KILLS_OR_PAUSES);
  }

  /** Abandons unfinished healings, so that the next healing retries their faults. */
  void abandonHealings() {
    entries.forEach(entry -> entry.isHealing = false);
  }

  private Entry entry(Fault.Family family, long faultNumber) {
    if (faultNumber < 1
        || faultNumber > entries.size()
        || entries.get((int) faultNumber - 1).fault.family() != family) {
      throw new IllegalArgumentException(
          "no " + family.label() + " fault has the number " + faultNumber);
    }
    return entries.get((int) faultNumber - 1);
  }

  /** The active faults, except the fault that has just begun. */
  ActiveFaults activeExcept(int newFaultIndex) {
    return activeMatching(entry -> !entry.healRequested && entries.indexOf(entry) != newFaultIndex);
  }

  /** The faults that remain active when these faults are healed. */
  ActiveFaults activeExcept(Healing healing) {
    return activeMatching(entry -> {
      boolean awaitsHealingRetry = entry.healRequested && !entry.isHealing;
      return !awaitsHealingRetry && !healing.indexes().contains(entries.indexOf(entry));
    });
  }

  private ActiveFaults activeMatching(Predicate<Entry> filter) {
    return new ActiveFaults(
        entries.stream()
            .filter(entry -> !entry.record.healed() && !entry.record.hitNoNode())
            .filter(filter)
            .flatMap(entry -> resolve(entry).stream())
            .toList());
  }

  /**
   * Resolves a fault to the nodes that it hit. A pending kill or pause uses its planned targets,
   * and so does an armed fault, which waits for a system call.
   */
  private static Optional<Fault.Resolved> resolve(Entry entry) {
    if (entry.fault instanceof Fault.Resolved resolved && resolved.isArmed()) {
      return Optional.of(resolved);
    }
    Fault original = entry.fault.unresolved();
    Set<String> plannedNodes =
        killsOrPauses(original) ? FaultFootprint.knownTargetNodes(entry.fault) : Set.of();
    FaultValue value = entry.record.value();
    if (value != null && !entry.record.nodes().isEmpty()) {
      return Optional.of(new Fault.Resolved(original, value));
    }
    return plannedNodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Fault.Resolved(original, new FaultValue.Nodes(List.copyOf(plannedNodes))));
  }

  /** Records whether faults were healed. */
  void recordHealing(Healing healing, FaultOutcome outcome, Nemesis.LoadProgress progress) {
    for (int index : healing.indexes()) {
      Entry entry = entries.get(index);
      if (!entry.record.healed()) {
        entry.isHealing = false;
        entry.record = recordAfterHealing(entry, outcome, progress);
      }
    }
  }

  private static FaultRecord recordAfterHealing(
      Entry entry, FaultOutcome outcome, Nemesis.LoadProgress progress) {
    FaultRecord previous = entry.record;
    boolean wasInjected = previous.injectedNanos() != null;
    long overlappingOps = wasInjected ? progress.startedOpCount() - entry.opsCompletedBefore : 0;
    long okOps = wasInjected ? progress.okOpCount() - entry.opsOkBefore : 0;
    return new FaultRecord(
        previous.fault(),
        previous.value(),
        previous.requestedNanos(),
        outcome.disprovesFault() ? previous.injection().asUnproven() : previous.injection(),
        new FaultRecord.Proof(
            outcome.isSuccess() ? progress.nanosSinceStart() : null, outcome.evidence()),
        Stream.concat(previous.errors().stream(), outcome.errors().stream()).distinct().toList(),
        new FaultRecord.StoreAvailability(
            overlappingOps, okOps, previous.availability().leavesMajority()),
        previous.exposure());
  }

  List<FaultRecord> records() {
    return entries.stream().map(entry -> entry.record).toList();
  }

  /** The labels of the faults that are not yet proven to be healed. */
  List<String> unhealed() {
    return entries.stream()
        .filter(entry -> !entry.record.healed())
        .map(entry -> entry.fault.label())
        .toList();
  }

  private List<Entry> unhealed(Fault.Family family) {
    return entries.stream()
        .filter(entry -> entry.fault.family() == family && !entry.record.healed())
        .toList();
  }

  boolean hasUnhealed(Fault.Family family) {
    return !unhealed(family).isEmpty();
  }
}
