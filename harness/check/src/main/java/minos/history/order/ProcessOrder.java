package minos.history.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Operation;
import minos.history.RecordedProcess;

/**
 * The order within a process, where the order of events does not show it. An operation is
 * <em>tied</em> if it began at the very time at which its client's previous one ended, and the two
 * overlap in the history.
 */
public final class ProcessOrder {
  /** The extra field that is true in the invocation of a tied operation. */
  public static final String FIELD = "after-previous";

  private final Columns columns;
  private final HistoryComposer composer = new HistoryComposer();
  private final BitSet invoked = new BitSet();
  private final BitSet completed = new BitSet();
  private final Map<Integer, List<Integer>> waitingByPrevious = new HashMap<>();

  private ProcessOrder(Columns columns) {
    this.columns = columns;
  }

  public static boolean hasTies(Columns columns) {
    return columns.values().hasMapWithKey(Set.of(FIELD));
  }

  /** Lets tied operations overlap the previous ones, also in a file that is written from these. */
  public static void dropTies(ColumnsBuilder builder) {
    Columns columns = builder.columns();
    for (int operation = 0; operation < columns.size(); operation++) {
      Map<String, Object> fields = new TreeMap<>(columns.furtherFields(columns.invoked(operation)));
      if (fields.remove(FIELD) != null) {
        builder.setFurtherFields(columns.invoked(operation), fields);
      }
    }
  }

  public static boolean isTied(Op invocation) {
    return Boolean.TRUE.equals(invocation.extra().get(FIELD));
  }

  /**
   * Returns one of the possible orders of events in which no tied operation overlaps the previous
   * one. It also orders operations of different clients, so a violation in it proves nothing to a
   * checker that uses real time.
   */
  public static Columns restore(Columns columns) {
    return new ProcessOrder(columns).delayTiedInvocations();
  }

  private Columns delayTiedInvocations() {
    Map<Integer, Integer> lastByClient = new HashMap<>();
    for (int event = 0; event < columns.events(); event++) {
      int number = columns.operationAt(event);
      if (!columns.isInvocationAt(event)) {
        if (invoked.get(number)) {
          complete(number, event);
        }
        continue;
      }
      Operation operation = columns.operation(number);
      int client = RecordedProcess.of(operation.invocation());
      Integer previous = lastByClient.get(client);
      if (previous != null && isTied(operation.invocation()) && !completed.get(previous)) {
        waitingByPrevious.computeIfAbsent(previous, unused -> new ArrayList<>()).add(number);
      } else {
        invoke(number);
      }
      if (!operation.isUnknown()) {
        lastByClient.put(client, number);
      }
    }
    return composer.assembler().builder().columns();
  }

  private void invoke(int number) {
    Op invocation = columns.operation(number).invocation();
    composer.add(number, invocation, invocation.time(), /* isTied= */ false);
    invoked.set(number);
  }

  /** Also invokes what has waited for the operation, and completes that if it is overdue. */
  private void complete(int first, int currentEvent) {
    Deque<Integer> due = new ArrayDeque<>(List.of(first));
    while (!due.isEmpty()) {
      int number = due.remove();
      Op completion = columns.operation(number).completion().orElseThrow();
      composer.add(number, completion, completion.time(), /* isTied= */ false);
      completed.set(number);
      for (int next :
          Objects.requireNonNullElse(waitingByPrevious.remove(number), List.<Integer>of())) {
        invoke(next);
        if (columns.completed(next) != Columns.NEVER && columns.completed(next) < currentEvent) {
          due.add(next);
        }
      }
    }
  }
}
