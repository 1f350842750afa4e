package minos.recorded;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.calls.CallsByObject;
import minos.check.calls.CountedMismatches;
import minos.history.Columns;
import minos.history.Op;
import minos.history.RecordedProcess;
import minos.history.order.ProcessOrder;
import minos.model.Call;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Checks linearizability with the order of tied operations: each object on its own, and then all
 * together, since a client's ties also order its operations on different objects.
 */
record TiedCalls(Model<?> model) implements Checker {
  /**
   * What the search of all objects together may use. It is exponential in the number of clients,
   * and can only add violations within one tick of the clock, so the objects' own verdicts stand if
   * it gives up.
   */
  private static final long JOINT_SEARCH_BYTES = 20_000_000;

  /**
   * A call that may have taken effect.
   *
   * @param invoked the position of its invocation among the events
   * @param deadline that of its completion; the largest int if its outcome is unknown
   * @param previous the number of its client's call that must precede it, or -1
   */
  record Entry(Call call, boolean onlyReads, int key, int invoked, int deadline, int previous) {}

  @Override
  public String name() {
    return "linearizable";
  }

  @Override
  public Verdict check(Columns columns, Budget budget) {
    BooleanSupplier isTimedOut = budget.startTimer();
    List<Integer> all = columns.operations().boxed().toList();
    Validity validity = Validity.VALID;
    for (List<Integer> operations :
        all.stream().collect(Collectors.groupingBy(columns::key)).values()) {
      validity =
          validity.and(search(columns, operations, isTimedOut, budget.limits().memoryBytes()));
      if (validity == Validity.INVALID) {
        return violation(columns.keyAt(columns.key(operations.getFirst())));
      }
    }
    if (columns.keys() > 1
        && search(columns, all, isTimedOut, JOINT_SEARCH_BYTES) == Validity.INVALID) {
      return violation(/* key= */ null);
    }
    return validity == Validity.VALID
        ? Verdict.valid(name())
        : Verdict.unknown(name(), "The search reached its limits.");
  }

  private Verdict violation(@Nullable Object key) {
    return Verdict.invalid(
        name(),
        ("No order of the operations%s keeps both real time and the order of each process. An"
             + " operation that begins exactly when its process's previous one ends must come after"
             + " it.")
            .formatted(key == null ? "" : " on key " + key));
  }

  private Validity search(
      Columns columns, List<Integer> operations, BooleanSupplier isTimedOut, long memoryBytes) {
    List<Entry> entries = new ArrayList<>();
    Map<Integer, Integer> lastByClient = new HashMap<>();
    for (int operation : operations) {
      Call call = CallsByObject.toModelCall(model, columns, operation);
      if (columns.isFailed(operation)
          && !(call.known() && CountedMismatches.CERTAIN.includes(columns, operation))) {
        continue;
      }
      boolean onlyReads = model.onlyReads(call);
      if (onlyReads && !call.known()) {
        continue;
      }
      Op invocation = columns.operation(operation).invocation();
      int client = RecordedProcess.of(invocation);
      int previous = lastByClient.getOrDefault(client, -1);
      boolean follows = ProcessOrder.isTied(invocation);
      int deadline = call.known() ? columns.completed(operation) : Integer.MAX_VALUE;
      if (call.known()) {
        lastByClient.put(client, entries.size());
      }
      entries.add(
          new Entry(
              call,
              onlyReads,
              columns.key(operation),
              columns.invoked(operation),
              deadline,
              follows ? previous : -1));
    }
    return new TiedOrderSearch<>(model, entries).run(isTimedOut, memoryBytes);
  }
}
