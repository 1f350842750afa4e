package minos.fault.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.fault.FaultRecord;

/**
 * Maps a script's node names to actual nodes. Example: a script kills followers n2 and n3 under
 * leader n1. If n3 leads in the replay, the replay kills n1 and n2 instead.
 *
 * @param actualNames the actual node by scripted name; a missing name maps to itself
 */
record NodeMapping(Map<String, String> actualNames) {
  static final NodeMapping IDENTITY = new NodeMapping(Map.of());

  String resolve(String scripted) {
    return actualNames.getOrDefault(scripted, scripted);
  }

  /**
   * A copy that swaps two nodes, so that the scripted leader maps to the actual leader. Skips the
   * swap if an active fault puts them on different sides. Example: a leader that a partition has
   * just cut off keeps its scripted name, even if the majority elects another.
   */
  NodeMapping withLeader(String scriptedLeader, String actualLeader, List<FaultRecord> active) {
    String mappedLeader = resolve(scriptedLeader);
    if (mappedLeader.equals(actualLeader)
        || areSeparated(List.of(mappedLeader, actualLeader), active)) {
      return this;
    }
    String scriptedNameOfActualLeader =
        actualNames.keySet().stream()
            .filter(name -> resolve(name).equals(actualLeader))
            .findFirst()
            .orElse(actualLeader);
    Map<String, String> changed = new HashMap<>(actualNames);
    changed.put(scriptedLeader, actualLeader);
    changed.put(scriptedNameOfActualLeader, mappedLeader);
    return new NodeMapping(changed);
  }

  private static boolean areSeparated(List<String> nodes, List<FaultRecord> activeFaults) {
    return activeFaults.stream().anyMatch(fault -> fault.sides(nodes).size() > 1);
  }
}
