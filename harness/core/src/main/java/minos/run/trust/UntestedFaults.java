package minos.run.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.fault.BugClass;
import minos.fault.CustomFaultType;
import minos.fault.ExcludedFaults;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.FaultTopic;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.run.DescribedStore;
import minos.run.FaultPlan;
import minos.untested.NotTested;

/**
 * Finds the topics of faults that a run has not tested, and why.
 *
 * @param described empty unless the user has described the store
 */
record UntestedFaults(
    FaultSupport support,
    FaultPlan asked,
    ExcludedFaults excluded,
    Optional<DescribedStore> described) {
  /** Those that the run cannot have, which is known before it begins. */
  Stream<NotTested> impossible() {
    List<Fault> planned = asked.kinds().stream().flatMap(kind -> kind.faults().stream()).toList();
    return topics()
        .filter(topic -> !isSelected(topic))
        .map(topic -> rated(topic, whyNotSelected(topic), planned));
  }

  /** All that these faults have not tested. */
  Stream<NotTested> after(List<FaultRecord> faults) {
    List<Fault> counted = counted(faults);
    return topics()
        .filter(topic -> counted.stream().noneMatch(topic::has))
        .map(topic ->
            rated(
                topic,
                isSelected(topic) ? whyNoEffect(topic, faults) : whyNotSelected(topic),
                counted));
  }

  static List<Fault> counted(List<FaultRecord> faults) {
    return faults.stream()
        .filter(fault -> fault.effective() && fault.observed())
        .map(FaultRecord::fault)
        .toList();
  }

  /** Leaves out those that mean nothing for so few nodes, such as partitions of one. */
  private Stream<FaultTopic> topics() {
    return Stream.concat(
            CustomFaultType.named(support.custom()).stream().map(FaultTopic::custom),
            Stream.of(BugClass.values()).map(BugClass::topic))
        .filter(topic -> support.nodes() > 1 || !topic.family().has(FamilyTrait.NEEDS_PEERS));
  }

  private boolean isSelected(FaultTopic topic) {
    return has(asked.kinds(), topic);
  }

  private boolean isExcluded(FaultTopic topic) {
    return excluded.contains(topic.types().getFirst());
  }

  private static boolean has(List<NamedFaults> kinds, FaultTopic topic) {
    return kinds.stream().flatMap(kind -> kind.faults().stream()).anyMatch(topic::has);
  }

  /**
   * If Minos chose the faults, the user may expect partitions, and each family that the description
   * provides for. Damaged snapshots are excused by damaged logs, since a short run may take no
   * snapshot.
   */
  private NotTested rated(FaultTopic topic, NotTested entry, List<Fault> counted) {
    Fault.Family family = topic.family();
    if (asked.needsEachKind()
        || isExcluded(topic)
        || described.isEmpty()
        || support.unpromised().contains(family)) {
      return entry;
    }
    boolean isDescribed =
        described.get().describes(family)
            && topic.types().getFirst().isSurvived()
            && support.canHit(topic.types().getFirst())
            && (family == Fault.Family.CUSTOM
                || counted.stream().noneMatch(fault -> fault.family() == family));
    boolean isExpected = isDescribed || topic.equals(BugClass.PARTITIONS.topic());
    return isExpected && !isTestedByOthers(topic) ? entry.required() : entry;
  }

  /** The runs of a suite share the duty to test each family, and each fault of the description. */
  private boolean isTestedByOthers(FaultTopic topic) {
    return asked.kinds().stream().anyMatch(kind -> kind.family() == topic.family())
        && asked.testedByOthers().stream()
            .anyMatch(type ->
                topic.family() == Fault.Family.CUSTOM
                    ? topic.types().contains(type)
                    : type.family() == topic.family());
  }

  private NotTested whyNotSelected(FaultTopic topic) {
    if (isExcluded(topic)) {
      return entry(topic, "left out by --faults or by a quarantine", "use --faults available");
    }
    if (has(asked.unscheduled(), topic)) {
      return entry(topic, "the schedule has no place for it", "use another --fault-schedule");
    }
    if (support.unpromised().contains(topic.family())) {
      return entry(
          topic,
          "'promises' leaves it out",
          "add it to 'faults' there if the store should survive it");
    }
    if (topic.types().stream().noneMatch(support::canHit)) {
      return entry(topic, "Minos does that only to a minority of the nodes", "use --nodes 3");
    }
    Optional<FaultType> usable =
        topic.types().stream().filter(type -> support.lacking(type).isEmpty()).findFirst();
    if (usable.isEmpty()) {
      return entry(
          topic,
          support.lacking(topic.types().getFirst()).orElseThrow(),
          described.isPresent() ? topic.toEnable() : "see: minos list faults");
    }

    return entry(
        topic,
        "not selected",
        usable.get().isSurvived()
            ? "use --faults available"
            : "use --faults " + usable.get().label());
  }

  private static NotTested whyNoEffect(FaultTopic topic, List<FaultRecord> faults) {
    String reason =
        faults.reversed().stream()
            .filter(fault -> topic.has(fault.fault()))
            .findFirst()
            .map(UntestedFaults::flaw)
            .orElse("not scheduled in this run");
    return entry(
        topic,
        reason,
        topic.equals(BugClass.DAMAGED_SNAPSHOTS.topic())
            ? "raise --time, or let the store take snapshots sooner"
            : "raise --time");
  }

  static String flaw(FaultRecord fault) {
    return fault.proven()
        ? fault.exposure().missed().or(fault.exposure()::unobserved).orElseThrow()
        : String.join("; ", fault.hitNobody() ? fault.injection().evidence() : fault.errors());
  }

  private static NotTested entry(FaultTopic topic, String reason, String remedy) {
    return new NotTested(NotTested.Kind.FAULTS, topic.importance(), topic.name(), reason, remedy);
  }
}
