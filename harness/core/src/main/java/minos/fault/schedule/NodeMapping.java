package minos.fault.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.fault.FaultRecord;

/**
 * Maps a script's node names to actual nodes. A script recorded with leader n1 that kills n2 and n3
 * kills n1 and n2 when n3 is leader.
 *
 * @param actual the actual node by scripted name; a missing name maps to itself
 */
record NodeMapping(Map<String, String> actual) {
  static final NodeMapping IDENTITY = new NodeMapping(Map.of());

  String resolve(String scripted) {
    return actual.getOrDefault(scripted, scripted);
  }

  /**
   * A copy that maps the scripted leader to the actual leader. Two nodes swap only if all active
   * faults treat them alike: a partitioned leader must stay "the partitioned node", even if it has
   * no successor yet.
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
