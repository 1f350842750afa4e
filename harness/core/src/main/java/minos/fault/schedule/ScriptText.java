package minos.fault.schedule;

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
import minos.time.Durations;

/** Tells a fault script in words, with the nodes by their roles. */
public final class ScriptText {
  private ScriptText() {}

  /**
   * One line for each fault: {@code 0.3 s later, after a write: kill n2 and n3 (followers), for 0.1
   * s}.
   */
  public static List<String> of(FaultScript script) {
    List<String> lines = new ArrayList<>();
    long before = 0;
    for (FaultScript.Entry entry : script.inOrder()) {
      lines.add(
          "%s%s: %s%s"
              .formatted(
                  lines.isEmpty() ? "first" : Durations.readable(entry.begin() - before) + " later",
                  entry.trigger().map(trigger -> ", " + after(trigger.event())).orElse(""),
                  action(entry),
                  entry.end().stream()
                      .mapToObj(end -> ", for " + Durations.readable(end - entry.begin()))
                      .findFirst()
                      .orElse(", until the end")));
      before = entry.begin();
    }
    if (script.repeats()) {
      lines.add("when the store serves again, the same again");
    }
    return lines;
  }

  private static String after(StoreEvent.Kind event) {
    return "right after "
        + switch (event) {
          case LEADER -> "an election";
          case HEAL -> "a healing";
          case BALLAST -> "ballast has begun";
          case VOTE, WRITE, RESTART, LOG_LINE, SNAPSHOT, SNAPSHOT_INSTALL, LOG_ROLL, COMPACTION ->
              "a " + event.label().replace('-', ' ');
        };
  }

  private static String action(FaultScript.Entry entry) {
    if (!(entry.fault() instanceof Fault.Resolved chosen)) {
      return entry.fault().label();
    }
    String type = chosen.type().label();
    FaultValue value = chosen.value();
    return switch (value) {
      case FaultValue.CutLinks(Grudge grudge) -> type + " " + links(grudge, entry.leader());
      case FaultValue.Changes(Map<String, NodeChange> changes) ->
          "%s at %s (%s)"
              .formatted(
                  type,
                  nodes(value.nodes(), entry.leader()),
                  changes.values().stream()
                      .map(NodeChange::label)
                      .distinct()
                      .collect(Collectors.joining("; ")));
      case FaultValue.Amounts amounts -> type + " at " + nodes(value.nodes(), entry.leader());
      case FaultValue.Nodes names -> type + " " + nodes(value.nodes(), entry.leader());
    };
  }

  /** Begins with the node that has lost most links, which is the one that people call cut off. */
  private static String links(Grudge grudge, Optional<String> leader) {
    Map<Set<String>, Set<String>> byDropped = new LinkedHashMap<>();
    new TreeMap<>(grudge.drops())
        .entrySet().stream()
            .filter(drops -> !drops.getValue().isEmpty())
            .sorted(Comparator.comparingInt(drops -> -drops.getValue().size()))
            .forEach(drops ->
                byDropped
                    .computeIfAbsent(drops.getValue(), any -> new TreeSet<>())
                    .add(drops.getKey()));
    List<String> parts = new ArrayList<>();
    Set<Set<String>> told = new HashSet<>();
    byDropped.forEach((dropped, deaf) -> {
      boolean isMutual = dropped.equals(byDropped.get(deaf));
      if (!isMutual || !told.contains(dropped)) {
        parts.add(
            (isMutual ? "%s from %s" : "so that %s cannot hear %s")
                .formatted(nodes(deaf, leader), nodes(dropped, leader)));
      }
      told.add(deaf);
    });
    return String.join("; ", parts);
  }

  private static String nodes(Set<String> names, Optional<String> leader) {
    return names.stream()
        .sorted()
        .map(name ->
            leader
                .map(it -> (it.equals(name) ? "the leader " : "the follower ") + name)
                .orElse(name))
        .collect(Collectors.joining(" and "));
  }
}
