package minos.shrink;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultGroups;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.FaultScript;

/**
 * Replaces faults with weaker ones. The weakest fault that still triggers a bug shows what kind of
 * bug it is: if a plain kill also loses a write, a missing fsync is not the only reason. The {@code
 * _AT_CALL} faults strike at a system call.
 */
public final class WeakerFaults {
  /** For each fault type, its weakest replacement comes first. */
  private static final List<Replacement> REPLACEMENTS =
      List.of(
          new Replacement(BuiltInFaultType.POWER_LOSS, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_TORN, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.CRASH_AT_CALL, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.ERROR_AT_CALL, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.DISK_FLIP_LOG, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.DISK_FLIP_SNAPSHOT, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.DISK_TRUNCATE_SNAPSHOT, BuiltInFaultType.KILL),
          new Replacement(BuiltInFaultType.POWER_LOSS_TORN, BuiltInFaultType.POWER_LOSS),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.POWER_LOSS),
          new Replacement(BuiltInFaultType.POWER_LOSS_AT_CALL, BuiltInFaultType.CRASH_AT_CALL),
          new Replacement(BuiltInFaultType.ERROR_AT_CALL, BuiltInFaultType.CRASH_AT_CALL),
          new Replacement(BuiltInFaultType.KILL, BuiltInFaultType.PAUSE));

  private record Replacement(FaultType strong, FaultType weak) {
    FaultScript.Entry applyTo(FaultScript.Entry entry) {
      if (!entry.fault().type().equals(strong)
          || !(entry.fault() instanceof Fault.Resolved(Fault fault, FaultValue value))
          || value.nodes().isEmpty()) {
        return entry;
      }
      List<String> nodes = value.nodes().stream().sorted().toList();
      Fault weakFault = Fault.onNodes(weak, nodes);
      FaultValue weakValue =
          weak == BuiltInFaultType.CRASH_AT_CALL
              ? asKillsAtSystemCall(value)
              : new FaultValue.Nodes(nodes);
      return entry.withFault(new Fault.Resolved(weakFault, weakValue));
    }
  }

  private WeakerFaults() {}

  private static FaultValue asKillsAtSystemCall(FaultValue atSystemCalls) {
    Map<String, NodeChange> changes = new TreeMap<>(atSystemCalls.changes());
    changes.replaceAll((node, change) ->
        change instanceof NodeChange.AtCall(CallPoint point)
            ? new NodeChange.AtCall(point.withAction(CallPoint.Action.KILL))
            : change);
    return new FaultValue.Changes(changes);
  }

  /** Replaces a fault that damages a file with a plain kill; returns other faults unchanged. */
  public static FaultScript.Entry withoutDamage(FaultScript.Entry entry) {
    FaultType type = entry.fault().type();
    return type.damagesFile() ? new Replacement(type, BuiltInFaultType.KILL).applyTo(entry) : entry;
  }

  /**
   * Replaces each fault that includes a kill, such as a power loss, with a plain kill; empty if
   * that changes no group of faults.
   */
  static List<Reduction> plainKills(RunSchedule schedule) {
    List<FaultScript.Entry> faults = new ArrayList<>(schedule.faults());
    REPLACEMENTS.stream()
        .filter(it -> it.weak() == BuiltInFaultType.KILL)
        .forEach(it -> faults.replaceAll(it::applyTo));
    RunSchedule weaker = schedule.withFaults(faults);
    return weaker.faultGroups().equals(schedule.faultGroups())
        ? List.of()
        : List.of(new Reduction("plain kills", weaker));
  }

  /**
   * Returns variants of the schedule with fewer {@linkplain FaultGroups groups of faults} (types
   * that reveal the same bugs): first each group alone, then all groups but one.
   */
  static List<Reduction> groupReductions(RunSchedule schedule) {
    List<FaultScript.Entry> all = schedule.faults();
    List<String> originalGroups = schedule.faultGroups();
    Map<List<FaultScript.Entry>, String> descriptionByFaults = new LinkedHashMap<>();
    // If either would do, a power loss tests more of a fix than a kill.
    originalGroups.stream()
        .sorted(Comparator.comparing(FaultGroups.KILL::equals))
        .forEach(
            group -> descriptionByFaults.put(faultsInGroups(all, group::equals), "only " + group));
    originalGroups.forEach(group ->
        descriptionByFaults.putIfAbsent(
            faultsInGroups(all, other -> !other.equals(group)), "no " + group));
    descriptionByFaults.remove(all);
    return descriptionByFaults.entrySet().stream()
        .map(it -> new Reduction(it.getValue(), schedule.withFaults(it.getKey())))
        .toList();
  }

  private static List<FaultScript.Entry> faultsInGroups(
      List<FaultScript.Entry> faults, Predicate<String> groupFilter) {
    return faults.stream()
        .filter(it -> groupFilter.test(FaultGroups.of(it.fault().type())))
        .toList();
  }

  /** Returns a variant of the schedule for each replacement that changes it. */
  static List<Reduction> replacements(RunSchedule schedule, boolean mayReplaceKillsWithPauses) {
    List<Reduction> weaker = new ArrayList<>();
    for (Replacement replacement : REPLACEMENTS) {
      List<FaultScript.Entry> faults =
          schedule.faults().stream().map(replacement::applyTo).toList();
      boolean isAllowed = mayReplaceKillsWithPauses || replacement.weak() != BuiltInFaultType.PAUSE;
      if (isAllowed && !faults.equals(schedule.faults())) {
        weaker.add(
            new Reduction(
                replacement.weak().label() + " instead of " + replacement.strong().label(),
                schedule.withFaults(faults)));
      }
    }
    return weaker;
  }
}
