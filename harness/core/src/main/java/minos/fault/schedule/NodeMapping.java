package minos.fault.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.fault.FaultRecord;

/**
 * Maps a script's node names to actual nodes. Example: a script kills followers n2 and n3 under
 * leader n1. If n3 leads in the replay, it kills n1 and n2.
 *
 * @param actual the actual node by scripted name; a missing name maps to itself
 */
record NodeMapping(Map<String, String> actual) {
  static final NodeMapping IDENTITY = new NodeMapping(Map.of());

  String resolve(String scripted) {
    return actual.getOrDefault(scripted, scripted);
  }

  /**
   * A copy that maps the scripted leader to the actual leader, by swapping two nodes. Skips the
   * swap if an active fault treats them differently: a partitioned leader must keep its scripted
   * name, even before it is replaced.
   */
  NodeMapping withLeader(String scriptedLeader, String leader, List<FaultRecord> active) {
    String former = resolve(scriptedLeader);
    List<String> both = List.of(former, leader);
    if (former.equals(leader) || active.stream().anyMatch(fault -> fault.sides(both).size() > 1)) {
      return this;
    }
    String other =
        actual.keySet().stream()
            .filter(name -> resolve(name).equals(leader))
            .findFirst()
            .orElse(leader);
    Map<String, String> changed = new HashMap<>(actual);
    changed.put(scriptedLeader, leader);
    changed.put(other, former);
    return new NodeMapping(changed);
  }
}
