package minos.fault.schedule;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.SeenErrorPath;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;

/**
 * Aims a scenario's fault anew if no server makes its system call any more. A fix often changes
 * just that call, as when it puts a sync before a rename, and could otherwise never be confirmed.
 */
final class VanishedCall {
  private VanishedCall() {}

  /**
   * Returns the fault itself, or the same fault at one of the most similar calls.
   *
   * @param round lets these calls take turns
   */
  static Fault aimAnew(Fault fault, Map<String, List<SeenErrorPath>> seenByNode, int round) {
    if (!(fault instanceof Fault.Resolved(Fault original, FaultValue.Changes changes))
        || changes.byNode().size() != 1
        || !(changes.byNode().values().iterator().next()
            instanceof NodeChange.AtCall(CallPoint point))) {
      return fault;
    }
    List<String> seen =
        seenByNode.values().stream()
            .flatMap(List::stream)
            .filter(it -> it.occasion() != SeenErrorPath.Occasion.FIRST_START)
            .map(it -> it.path().point())
            .filter(point.action()::appliesTo)
            .distinct()
            .sorted()
            .toList();
    if (seen.contains(point.kind()) || !point.namesOneCall()) {
      return fault;
    }
    String file = ErrorPath.filePatternOf(point.kind());
    String call = point.kind().split(" ", -1)[0] + " ";
    Predicate<String> isOnFile = it -> ErrorPath.filePatternOf(it).equals(file);
    String node = changes.byNode().keySet().iterator().next();
    return Stream.<Predicate<String>>of(
            isOnFile.and(it -> it.startsWith(call)), isOnFile, any -> true)
        .map(isSimilar -> seen.stream().filter(isSimilar).toList())
        .filter(similar -> !similar.isEmpty())
        .findFirst()
        .map(similar -> new NodeChange.AtCall(point.withKind(similar.get(round % similar.size()))))
        .<Fault>map(
            change -> new Fault.Resolved(original, new FaultValue.Changes(Map.of(node, change))))
        .orElse(fault);
  }
}
