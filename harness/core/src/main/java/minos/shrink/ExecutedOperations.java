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

/** The operations of a run as they happened, of which some can be executed again. */
final class ExecutedOperations {
  private static final String NODE = "node";

  private final RunSchedule schedule;
  private final List<Executed> all = new ArrayList<>();

  /**
   * @param client number of its client
   * @param node index of the node that was asked
   * @param isFinal whether it was a read after all faults were healed
   * @param contradicts whether it is part of the contradiction
   */
  record Executed(Operation operation, int client, int node, boolean isFinal, boolean contradicts) {
    long begun() {
      return operation.invocation().time();
    }

    /** The time at which the operation completed, or began if it never completed. */
    long ended() {
      return operation.completion().map(Op::time).orElse(begun());
    }

    /**
     * A copy that is executed as a final read: after all faults are healed, and repeated until it
     * succeeds.
     */
    Executed afterHealing() {
      return new Executed(operation, client, node, true, contradicts);
    }
  }

  ExecutedOperations(FailedRun<?> run) {
    schedule = run.schedule();
    Set<Long> core = new HashSet<>();
    run.contradiction().forEach(operation -> core.add(operation.invocation().index()));
    Map<Integer, Integer> left = new HashMap<>();
    schedule.ops().forEach(op -> left.merge(op.process(), 1, Integer::sum));
    for (Operation operation : run.history().operations()) {
      int client = operation.process() % schedule.clients();
      // Each client does what the schedule says, and then its share of the final reads.
      boolean isFinal = left.merge(client, -1, Integer::sum) < 0;
      all.add(
          new Executed(
              operation,
              client,
              nodeAsked(operation),
              isFinal,
              core.contains(operation.invocation().index())));
    }
  }

  /**
   * The node that an operation asked: the one named in the answer, otherwise the one with which its
   * client began.
   */
  private int nodeAsked(Operation operation) {
    String named =
        operation.completion().map(op -> String.valueOf(op.extra().get(NODE))).orElse("");
    int known = schedule.nodeNames().indexOf(named);
    return known >= 0 ? known : operation.process() % schedule.nodes();
  }

  List<Executed> all() {
    return all;
  }

  List<Executed> contradiction() {
    return all.stream().filter(Executed::contradicts).toList();
  }

  /**
   * The schedule with only these operations, at the times at which they began, and at the same
   * nodes as far as that needs no more clients.
   */
  RunSchedule scheduleOf(List<Executed> some) {
    boolean namesNodes =
        some.stream()
            .allMatch(one -> one.operation().invocation().extra().containsKey(Client.CONTINUE_AT));
    RunSchedule byNode = scheduleOf(some, numbersByNode());
    return namesNodes || byNode.clients() > schedule.clients()
        ? scheduleOf(some, Executed::client)
        : byNode;
  }

  private RunSchedule scheduleOf(List<Executed> some, ToIntFunction<Executed> client) {
    List<Op> ops = new ArrayList<>();
    List<Op> finalReads = new ArrayList<>();
    for (Executed one : some) {
      Op invocation = one.operation().invocation();
      if (one.isFinal()) {
        finalReads.add(RunSchedule.at(invocation, 0, 0));
      } else {
        ops.add(RunSchedule.at(invocation, one.begun(), client.applyAsInt(one)));
      }
    }
    return schedule
        .withOps(ops)
        .withFinalReads(finalReads.stream().distinct().toList())
        .withClients(1 + ops.stream().mapToInt(Op::process).max().orElse(0));
  }

  /**
   * Clients that find their node themselves begin with the node of their number. Of three nodes,
   * those that asked n2 therefore become 1, 4, 7 and so on.
   */
  private ToIntFunction<Executed> numbersByNode() {
    Map<List<Integer>, Integer> numbers = new HashMap<>();
    Map<Integer, Integer> clientsOfNode = new HashMap<>();
    return one ->
        numbers.computeIfAbsent(
            List.of(one.client(), one.node()),
            any ->
                one.node()
                    + (clientsOfNode.merge(one.node(), 1, Integer::sum) - 1) * schedule.nodes());
  }
}
