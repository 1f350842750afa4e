package minos.shrink;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Operation;

/**
 * The faults between two moments at which the store served without any. They build on one another,
 * so a part of them repeats a failure far less often than all of them.
 *
 * @param faults ordered by their start; each has an end
 */
record RecordedRound(List<FaultScript.Entry> faults) {
  /** More faults in a row are no round, but a schedule that never leaves the store alone. */
  private static final int FAULTS_MAX = 12;

  /** Groups the faults of a run with this history. */
  static List<RecordedRound> split(List<FaultScript.Entry> faults, History history) {
    List<Operation> successes = history.operations().stream().filter(Operation::isOk).toList();
    List<List<FaultScript.Entry>> groups = new ArrayList<>();
    for (FaultScript.Entry fault :
        faults.stream().sorted(Comparator.comparingLong(FaultScript.Entry::startNanos)).toList()) {
      if (groups.isEmpty()
          || new RecordedRound(groups.getLast()).hasRecoveredBefore(fault, successes)) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(fault);
    }
    return groups.stream()
        .flatMap(group ->
            (group.size() <= FAULTS_MAX ? List.of(group) : group.stream().map(List::of).toList())
                .stream())
        .map(RecordedRound::new)
        .toList();
  }

  private boolean hasRecoveredBefore(FaultScript.Entry next, List<Operation> successes) {
    long healedNanos = endNanos();
    return successes.stream()
        .anyMatch(it ->
            it.invocation().time() >= healedNanos
                && it.completion().orElseThrow().time() <= next.startNanos());
  }

  long startNanos() {
    return faults.getFirst().startNanos();
  }

  long endNanos() {
    return faults.stream().mapToLong(it -> it.endNanos().orElseThrow()).max().orElseThrow();
  }
}
