package minos.history.read.event;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.history.Op;

/**
 * Handles completions that precede the first invocation. Some recorders write only completions, so
 * all their operations may be concurrent.
 */
final class EarlyCompletions {
  private EarlyCompletions() {}

  /** Fills an empty history with an invocation for each completion, and then the completions. */
  static void addTo(HistoryAssembler assembler, List<Op> completions) {
    int[] processes = assignProcesses(completions);
    for (int i = 0; i < processes.length; i++) {
      add(assembler, completions.get(i), processes[i], Op.Type.INVOKE);
    }
    for (int i = 0; i < processes.length; i++) {
      add(assembler, completions.get(i), processes[i], completions.get(i).type());
    }
  }

  /** Assigns each operation its own process, since a process runs one operation at a time. */
  private static int[] assignProcesses(List<Op> completions) {
    int[] processes = new int[completions.size()];
    Set<Integer> usedProcesses = new HashSet<>();
    Map<Integer, Integer> lastAssignedByRecorded = new HashMap<>();
    completions.forEach(event -> usedProcesses.add(event.process()));
    for (int i = 0; i < processes.length; i++) {
      int recordedProcess = completions.get(i).process();
      int process = lastAssignedByRecorded.getOrDefault(recordedProcess, recordedProcess);
      // The first operation of a process keeps the recorded number.
      if (lastAssignedByRecorded.containsKey(recordedProcess)) {
        while (usedProcesses.contains(process)) {
          process = HistoryAssembler.nextProcessNumber(process);
        }
        usedProcesses.add(process);
      }
      lastAssignedByRecorded.put(recordedProcess, process);
      processes[i] = process;
    }
    return processes;
  }

  private static void add(HistoryAssembler assembler, Op event, int process, Op.Type type) {
    EventNumbering numbering = assembler.numbering();
    assembler.addInOrder(
        new Op(
            numbering.nextIndex(),
            numbering.nextTime(),
            process,
            type,
            event.f(),
            event.key(),
            event.value(),
            event.extra()));
  }
}
