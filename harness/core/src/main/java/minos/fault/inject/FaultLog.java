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

  /**
   * For each node, the index of the last fault that should end or pause its process; read by other
   * threads.
   */
  private final Map<String, Integer> lastHits = new ConcurrentHashMap<>();

  /** A fault and its state. */
  private static final class Entry {
    private final Fault fault;
    private FaultRecord record;

    /** Client operations that completed before it took effect. */
    private long endedBefore;

    /** Client operations that succeeded before the fault took effect. */
    private long okBefore;

    /** Whether the fault should have ended, even if its healing failed. */
    private boolean over;

    /** Whether it is being healed. */
    private boolean ending;

    Entry(Fault fault, FaultRecord record) {
      this.fault = fault;
      this.record = record;
    }
  }

  /** Adds a fault that is about to be injected: from now on it may be active. */
  int begin(Fault fault, long nanos, Optional<FaultTrigger> trigger) {
    FaultRecord asked =
        new FaultRecord(
            fault,
            null,
            nanos,
            new FaultRecord.Proof(null, List.of(), trigger),
            FaultRecord.Proof.NONE,
            List.of(),
            FaultRecord.Service.NONE,
            FaultExposure.FULL);
    entries.add(new Entry(fault, asked));
    int place = entries.size() - 1;
    if (isOfProcesses(fault)) {
      FaultFootprint.nodes(fault).forEach(node -> lastHits.put(node, place));
    }
    return place;
  }

  void applied(int number, FaultOutcome outcome, Nemesis.Witness witness, Roles roles) {
    Entry entry = entries.get(number);
    FaultRecord asked = entry.record;
    entry.endedBefore = witness.ended();
    entry.okBefore = witness.ok();
    boolean leavesMajority =
        outcome.isWhole()
            && entry.okBefore > 0 // else the store has not served anything yet
            && outcome.value() != null
            && !outcome.value().equals(FaultValue.Nodes.NOBODY) // hit no node
            && entry.fault.leavesMajority(outcome.value(), roles);
    entry.record =
        new FaultRecord(
            asked.fault(),
            outcome.value(),
            asked.askedNanos(),
            asked.injection().with(outcome.isWhole() ? witness.nanos() : null, outcome.evidence()),
            FaultRecord.Proof.NONE,
            outcome.errors(),
            new FaultRecord.Service(0, 0, leavesMajority),
            outcome.exposure());
  }

  /** Faults that are healed together, by their index. */
  record Healing(Set<Integer> places) {}

  /**
   * Begins to heal a fault, or all of a family, and with them those whose healing has failed
   * before.
   *
   * @param number as in {@link minos.fault.schedule.FaultAction.Heal}; empty for all
   * @throws IllegalArgumentException if there was no such fault
   */
  Healing beginHealing(Fault.Family family, OptionalLong number) {
    if (number.isPresent()) {
      entry(family, number.getAsLong()).over = true;
    } else {
      inForce(family).forEach(entry -> entry.over = true);
    }
    Set<Integer> places = new TreeSet<>();
    for (Entry entry : inForce(family)) {
      if (entry.over && !entry.ending) {
        entry.ending = true;
        places.add(entries.indexOf(entry));
      }
    }
    return new Healing(places);
  }

  /** The faults that {@link #beginHealing} would heal. */
  List<Fault> toHeal(Fault.Family family, OptionalLong number) {
    return inForce(family).stream()
        .filter(entry -> !entry.ending)
        .filter(entry ->
            entry.over || number.isEmpty() || entries.indexOf(entry) == number.getAsLong() - 1)
        .map(entry -> entry.fault)
        .toList();
  }

  /**
   * Returns a test for nodes that are hit by faults which begin after this call; healing older
   * faults must leave those nodes alone. May be used by any thread.
   */
  Predicate<String> hitLater() {
    int next = entries.size();
    return node -> lastHits.getOrDefault(node, -1) >= next;
  }

  /**
   * Whether another kind of fault has hit one of these nodes since shortly before a fault began.
   */
  boolean wasDisturbed(int number, Set<String> nodes, long beforeNanos) {
    Entry own = entries.get(number);
    long since = own.record.askedNanos() - beforeNanos;
    return entries.stream()
        .filter(other -> other.fault.family() != own.fault.family())
        .filter(other ->
            Objects.requireNonNullElse(other.record.healedNanos(), Long.MAX_VALUE) >= since)
        // A crash at a call has no record yet when the command that it interrupts fails.
        .flatMap(other -> Stream.of(other.record.nodes(), FaultFootprint.nodes(other.fault)))
        .anyMatch(hit -> !Collections.disjoint(hit, nodes));
  }

  private static boolean isOfProcesses(Fault fault) {
    return fault.family().has(FamilyTrait.OF_PROCESSES);
  }

  /** Forgets healings that never completed, so that the next one heals these faults again. */
  void forgetHealings() {
    entries.forEach(entry -> entry.ending = false);
  }

  private Entry entry(Fault.Family family, long number) {
    if (number < 1
        || number > entries.size()
        || entries.get((int) number - 1).fault.family() != family) {
      throw new IllegalArgumentException(
          "no " + family.label() + " fault has the number " + number);
    }
    return entries.get((int) number - 1);
  }

  /** The active faults, without the one that has just begun. */
  ActiveFaults activeExcept(int begun) {
    return open(entry -> !entry.over && entries.indexOf(entry) != begun);
  }

  /** The faults that remain active when these faults are healed. */
  ActiveFaults activeExcept(Healing ended) {
    return open(
        entry -> (!entry.over || entry.ending) && !ended.places().contains(entries.indexOf(entry)));
  }

  private ActiveFaults open(Predicate<Entry> which) {
    return new ActiveFaults(
        entries.stream()
            .filter(entry -> !entry.record.healed() && !entry.record.hitNobody())
            .filter(which)
            .flatMap(entry -> chosen(entry).stream())
            .toList());
  }

  /**
   * The fault with the nodes that it hit; if it has only just begun, with the nodes whose processes
   * it will end or pause.
   */
  private static Optional<Fault.Resolved> chosen(Entry entry) {
    if (entry.fault instanceof Fault.Resolved resolved && resolved.isArmed()) {
      return Optional.of(resolved);
    }
    Fault as = entry.fault.unresolved();
    Set<String> nodes = isOfProcesses(as) ? FaultFootprint.nodes(entry.fault) : Set.of();
    FaultValue value = entry.record.value();
    return value != null && !entry.record.nodes().isEmpty()
        ? Optional.of(new Fault.Resolved(as, value))
        : nodes.isEmpty()
            ? Optional.empty()
            : Optional.of(new Fault.Resolved(as, new FaultValue.Nodes(List.copyOf(nodes))));
  }

  /** Records whether faults were healed. */
  void healed(Healing ended, FaultOutcome outcome, Nemesis.Witness witness) {
    for (int place : ended.places()) {
      Entry entry = entries.get(place);
      if (!entry.record.healed()) {
        entry.ending = false;
        entry.record = healed(entry, outcome, witness);
      }
    }
  }

  private static FaultRecord healed(Entry entry, FaultOutcome outcome, Nemesis.Witness witness) {
    FaultRecord was = entry.record;
    return new FaultRecord(
        was.fault(),
        was.value(),
        was.askedNanos(),
        outcome.disproves() ? was.injection().withdrawn() : was.injection(),
        new FaultRecord.Proof(outcome.isWhole() ? witness.nanos() : null, outcome.evidence()),
        Stream.concat(was.errors().stream(), outcome.errors().stream()).distinct().toList(),
        new FaultRecord.Service(
            was.appliedNanos() == null ? 0 : witness.begun() - entry.endedBefore,
            was.appliedNanos() == null ? 0 : witness.ok() - entry.okBefore,
            was.service().leavesMajority()),
        was.exposure());
  }

  List<FaultRecord> records() {
    return entries.stream().map(entry -> entry.record).toList();
  }

  /** The labels of the faults that are not yet proven to be healed. */
  List<String> inForce() {
    return entries.stream()
        .filter(entry -> !entry.record.healed())
        .map(entry -> entry.fault.label())
        .toList();
  }

  private List<Entry> inForce(Fault.Family family) {
    return entries.stream()
        .filter(entry -> entry.fault.family() == family && !entry.record.healed())
        .toList();
  }

  boolean isInForce(Fault.Family family) {
    return !inForce(family).isEmpty();
  }
}
