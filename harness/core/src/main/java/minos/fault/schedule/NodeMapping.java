package minos.fault.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.fault.FaultRecord;

/**
 * Says which node plays the part of each node of a script. A script that was recorded while n1 led,
 * and that kills n2 and n3, kills n1 and n2 of a cluster that n3 leads.
 *
 * @param actual by the name in the script; a node that is missing plays itself
 */
record NodeMapping(Map<String, String> actual) {
  static final NodeMapping SAME = new NodeMapping(Map.of());

  String of(String scripted) {
    return actual.getOrDefault(scripted, scripted);
  }

  /**
   * A copy in which the leader plays the script's leader. Two nodes change parts only if all active
   * faults treat them alike: a leader that is cut off must stay "the one that is cut off", even if
   * nobody has succeeded it yet.
   */
  NodeMapping following(String scriptedLeader, String leader, List<FaultRecord> active) {
    String former = of(scriptedLeader);
    List<String> both = List.of(former, leader);
    if (former.equals(leader) || active.stream().anyMatch(fault -> fault.sides(both).size() > 1)) {
      return this;
    }
    String other =
        actual.keySet().stream().filter(name -> of(name).equals(leader)).findFirst().orElse(leader);
    Map<String, String> changed = new HashMap<>(actual);
    changed.put(scriptedLeader, leader);
    changed.put(other, former);
    return new NodeMapping(changed);
  }
}
