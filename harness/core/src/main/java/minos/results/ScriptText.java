package minos.results;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import minos.cluster.Grudge;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.FaultScript;
import minos.time.Durations;

/** Describes a fault script in words, and says which nodes were leader or follower. */
public final class ScriptText {
  private ScriptText() {}

  /**
   * One line for each fault: {@code first, right after a write: pause the leader n2, for 320 ms}.
   */
  public static List<String> describe(FaultScript script) {
    List<String> lines = new ArrayList<>();
    long previousStart = 0;
    for (FaultScript.Entry entry : script.entriesByStartTime()) {
      long gapNanos = entry.startNanos() - previousStart;
      String start = lines.isEmpty() ? "first" : Durations.readable(gapNanos) + " later";
      String trigger = entry.trigger().map(it -> ", " + describeTrigger(it.event())).orElse("");
      lines.add("%s%s: %s, %s".formatted(start, trigger, describeFault(entry), describeEnd(entry)));
      previousStart = entry.startNanos();
    }
    if (script.repeats()) {
      lines.add("repeat once the store is available again");
    }
    return lines;
  }

  private static String describeEnd(FaultScript.Entry entry) {
    if (entry.endNanos().isEmpty()) {
      return "until the end";
    }
    long nanos = entry.endNanos().getAsLong() - entry.startNanos();
    if (nanos == 0) {
      return entry.until().isEmpty() ? "healed at once" : describeUntil(entry);
    }
    String duration = "for " + Durations.readable(nanos);
    return entry.until().isEmpty() ? duration : duration + " and " + describeUntil(entry);
  }

  private static String describeUntil(FaultScript.Entry entry) {
    if (!entry.until().contains(StoreEvent.Kind.LEADER)) {
      return "until a write succeeds";
    }
    return "until another node leads"
        + (entry.until().contains(StoreEvent.Kind.WRITE) ? " and has taken a write" : "");
  }

  private static String describeTrigger(StoreEvent.Kind event) {
    return "right after "
        + switch (event) {
          case LEADER -> "an election";
          case HEAL -> "a healing";
          case ARMED_CALL -> "the system call that another fault waits for";
          case FAILED_WRITE -> "a failed write";
          case UNSYNCED_WRITE -> "a write that no majority had synced";
          case LOCAL_READ -> "a read that no peer confirmed";
          case BALLAST -> "ballast has begun";
          case VOTE, WRITE, RESTART, LOG_LINE, SNAPSHOT, SNAPSHOT_INSTALL, LOG_ROLL, COMPACTION ->
              "a " + event.label().replace('-', ' ');
        };
  }

  private static String describeFault(FaultScript.Entry entry) {
    if (!(entry.fault() instanceof Fault.Resolved resolved)) {
      Set<String> nodes = entry.fault().namedNodes();
      return nodes.isEmpty() || entry.leader().isEmpty()
          ? entry.fault().label()
          : entry.fault().type().label() + " at " + describeNodes(nodes, entry.leader());
    }
    String type = resolved.type().label();
    FaultValue value = resolved.value();
    return switch (value) {
      case FaultValue.CutLinks(Grudge grudge) -> type + " " + describeLinks(grudge, entry.leader());
      case FaultValue.Changes(Map<String, NodeChange> changes) ->
          "%s at %s (%s)"
              .formatted(
                  type,
                  describeNodes(value.nodes(), entry.leader()),
                  changes.values().stream()
                      .map(NodeChange::label)
                      .distinct()
                      .collect(Collectors.joining("; ")));
      case FaultValue.PacketFaultAmounts amounts ->
          type + " at " + describeNodes(value.nodes(), entry.leader());
      case FaultValue.Nodes names -> type + " " + describeNodes(value.nodes(), entry.leader());
    };
  }

  /** Describes the cut links, the most isolated node first. A two-way cut appears only once. */
  private static String describeLinks(Grudge grudge, Optional<String> leader) {
    Map<Set<String>, Set<String>> receiversByDroppedSenders = new LinkedHashMap<>();
    new TreeMap<>(grudge.drops())
        .entrySet().stream()
            .filter(drops -> !drops.getValue().isEmpty())
            .sorted(Comparator.comparingInt(drops -> -drops.getValue().size()))
            .forEach(drops ->
                receiversByDroppedSenders
                    .computeIfAbsent(drops.getValue(), any -> new TreeSet<>())
                    .add(drops.getKey()));
    List<String> parts = new ArrayList<>();
    Set<Set<String>> describedReceivers = new HashSet<>();
    receiversByDroppedSenders.forEach((senders, receivers) -> {
      boolean isMutual = senders.equals(receiversByDroppedSenders.get(receivers));
      boolean isReverseDescribed = isMutual && describedReceivers.contains(senders);
      if (!isReverseDescribed) {
        parts.add(
            (isMutual ? "%s from %s" : "so that %s cannot hear %s")
                .formatted(describeNodes(receivers, leader), describeNodes(senders, leader)));
      }
      describedReceivers.add(receivers);
    });
    return String.join("; ", parts);
  }

  private static String describeNodes(Set<String> names, Optional<String> leader) {
    return names.stream()
        .sorted()
        .map(name ->
            leader
                .map(it -> (it.equals(name) ? "the leader " : "the follower ") + name)
                .orElse(name))
        .collect(Collectors.joining(" and "));
  }
}
