package minos.cli.options;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.run.FaultSelection;

/** Decides whether the nodes of a run are numbered from 0 or from 1. */
public final class FirstNodeNumber {
  private FirstNodeNumber() {}

  /**
   * Returns the first node's number, normally the system's default. Falls back to 1, as in earlier
   * Minos versions, if the node names in the faults require it.
   *
   * @throws BadArguments if those names fit neither numbering
   */
  public static int choose(SystemUnderTest system, int nodes, FaultSelection faults)
      throws BadArguments {
    Set<String> referencedNodes = referencedNodes(faults);
    List<String> names = Deployment.nodeNames(system.firstNode(), nodes);
    if (names.containsAll(referencedNodes)) {
      return system.firstNode();
    }
    List<String> namesFromOne = Deployment.nodeNames(nodes);
    BadArguments.unless(
        namesFromOne.containsAll(referencedNodes),
        "a fault names %s, but the nodes are %s"
            .formatted(String.join(" and ", referencedNodes), String.join(", ", names)));
    return 1;
  }

  private static Set<String> referencedNodes(FaultSelection faults) {
    Stream<Fault> all =
        faults.script().isPresent()
            ? faults.script().get().entries().stream().map(FaultScript.Entry::fault)
            : faults.names().stream().flatMap(label -> Fault.fromRecordedLabel(label).stream());
    return all.flatMap(fault -> fault.namedNodes().stream()).collect(Collectors.toSet());
  }
}
