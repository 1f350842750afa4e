package minos.shrink;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import minos.cluster.Client;
import minos.history.Op;
import minos.history.Operation;

/** The operations of a run as they happened. Builds schedules that replay some of them. */
final class ExecutedOperations {
  private static final String NODE_FIELD = "node";

  private final RunSchedule schedule;
  private final List<Executed> all = new ArrayList<>();

  /**
   * An executed operation.
   *
   * @param client the number of its client
   * @param node the index of the node that received it
   * @param isFinalRead whether it was a read after all faults were healed
   * @param inContradiction whether it is among the operations that prove the violation
   */
  record Executed(
      Operation operation, int client, int node, boolean isFinalRead, boolean inContradiction) {
    long startNanos() {
      return operation.invocation().time();
    }

    /** The time at which the operation completed, or began if it never completed. */
    long endNanos() {
      return operation.completion().map(Op::time).orElse(startNanos());
    }

    /**
     * A copy that is executed as a final read: after all faults are healed, and repeated until it
     * succeeds.
     */
    Executed asFinalRead() {
      return new Executed(operation, client, node, /* isFinalRead= */ true, inContradiction);
    }
  }

  ExecutedOperations(FailedRun<?> run) {
    schedule = run.schedule();
    Set<Long> contradictionIndexes = new HashSet<>();
    run.contradiction()
        .forEach(operation -> contradictionIndexes.add(operation.invocation().index()));
    Map<Integer, Integer> remainingByClient = new HashMap<>();
    schedule.ops().forEach(op -> remainingByClient.merge(op.process(), 1, Integer::sum));
    for (Operation operation : run.history().operations()) {
      // As in Jepsen, the process numbers of one client differ by multiples of the client count.
      int client = operation.process() % schedule.clientCount();
      // Each client runs its scheduled operations first, then final reads.
      int scheduledOpsLeft = remainingByClient.merge(client, -1, Integer::sum);
      boolean isFinal = scheduledOpsLeft < 0;
      all.add(
          new Executed(
              operation,
              client,
              targetNode(operation),
              isFinal,
              contradictionIndexes.contains(operation.invocation().index())));
    }
  }

  /** Returns the node named in the operation's response; defaults to the client's initial node. */
  private int targetNode(Operation operation) {
    String nodeName =
        operation.completion().map(op -> String.valueOf(op.extra().get(NODE_FIELD))).orElse("");
    int nodeIndex = schedule.nodeNames().indexOf(nodeName);
    return nodeIndex >= 0 ? nodeIndex : operation.process() % schedule.nodeCount();
  }

  List<Executed> all() {
    return all;
  }

  List<Executed> contradiction() {
    return all.stream().filter(Executed::inContradiction).toList();
  }

  /**
   * Returns a schedule with only the given operations, at their original start times. Each goes to
   * its original node, unless that would require extra clients.
   */
  RunSchedule scheduleOf(List<Executed> subset) {
    boolean hasExplicitNodes =
        subset.stream()
            .allMatch(executed ->
                executed.operation().invocation().extra().containsKey(Client.CONTINUE_AT));
    RunSchedule renumbered = scheduleOf(subset, renumberByNode());
    boolean keepsClientNumbers =
        hasExplicitNodes || renumbered.clientCount() > schedule.clientCount();
    return keepsClientNumbers ? scheduleOf(subset, Executed::client) : renumbered;
  }

  private RunSchedule scheduleOf(List<Executed> subset, ToIntFunction<Executed> clientOf) {
    List<Op> ops = new ArrayList<>();
    List<Op> finalReads = new ArrayList<>();
    for (Executed executed : subset) {
      Op invocation = executed.operation().invocation();
      if (executed.isFinalRead()) {
        finalReads.add(RunSchedule.reschedule(invocation, /* time= */ 0, /* client= */ 0));
      } else {
        ops.add(
            RunSchedule.reschedule(
                invocation, executed.startNanos(), clientOf.applyAsInt(executed)));
      }
    }
    int highestClient = ops.stream().mapToInt(Op::process).max().orElse(0);
    return schedule
        .withOps(ops)
        .withFinalReads(finalReads.stream().distinct().toList())
        .withClientCount(highestClient + 1);
  }

  /**
   * Renumbers clients so that each starts at the node it used, since client i starts at node i mod
   * n. With three nodes, the clients of n2 become 1, 4, 7 and so on.
   */
  private ToIntFunction<Executed> renumberByNode() {
    Map<List<Integer>, Integer> numberByClientAndNode = new HashMap<>();
    Map<Integer, Integer> clientCountByNode = new HashMap<>();
    return executed ->
        numberByClientAndNode.computeIfAbsent(
            List.of(executed.client(), executed.node()),
            any -> {
              int earlierClients = clientCountByNode.merge(executed.node(), 1, Integer::sum) - 1;
              return executed.node() + earlierClients * schedule.nodeCount();
            });
  }
}
