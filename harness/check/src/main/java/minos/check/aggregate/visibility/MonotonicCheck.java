package minos.check.aggregate.visibility;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.proof.Reason;
import minos.history.Events;
import org.jspecify.annotations.Nullable;

/**
 * Checks the two workloads that Jepsen calls {@code monotonic}.
 *
 * <p>TiDB: {@code inc} increments one counter, and {@code read} returns several. Some order of the
 * operations must respect real time and never decrease a counter.
 *
 * <p>CockroachDB: {@code add} inserts a row with the next value. The last read returns all rows
 * sorted by timestamp, and their values must increase.
 */
public final class MonotonicCheck {
  /** The name of a row's value field. */
  public static final String VALUE_FIELD = "val";

  private static final String TIMESTAMP_FIELD = "sts";

  /** The value of a counter that does not exist yet; less than its first value. */
  private static final long ABSENT = -1;

  private final ObjectHistory history;
  private final CheckFindings findings;

  private MonotonicCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
  }

  public static CheckFindings run(ObjectHistory history) {
    MonotonicCheck check = new MonotonicCheck(history);
    boolean isCockroachWorkload = history.hasOperation("add");
    history.requireSupportedOperations(
        "monotonic", List.of(isCockroachWorkload ? "add" : "inc", "read"));
    List<Integer> reads = check.findings.okReadsOrAddDoubt();
    if (!isCockroachWorkload) {
      check.checkCounters();
    } else if (!reads.isEmpty()) {
      check.checkRows(reads.getLast());
    }
    return check.findings;
  }

  private void checkCounters() {
    DependencyGraph.Builder graph = new DependencyGraph.Builder(history.columns().size());
    Map<Object, TreeMap<Long, List<Integer>>> operationsByKeyAndValue = new LinkedHashMap<>();
    // Real time: a chain of auxiliary nodes leads from each completion to all later invocations.
    int realTimeNode = graph.addAuxiliaryNode();
    for (int event : history.events()) {
      int operation = Events.operationOf(event);
      if (history.isOk(operation) && Events.isInvocation(event)) {
        addOrder(graph, realTimeNode, operation);
      } else if (history.isOk(operation)) {
        int next = graph.addAuxiliaryNode();
        addOrder(graph, realTimeNode, next);
        addOrder(graph, operation, next);
        realTimeNode = next;
        countersSeen(operation)
            .forEach((key, value) ->
                operationsByKeyAndValue
                    .computeIfAbsent(key, none -> new TreeMap<>())
                    .computeIfAbsent(value, none -> new ArrayList<>())
                    .add(operation));
      }
    }
    // Values: an operation that saw a lower value of a counter precedes those with higher values.
    for (TreeMap<Long, List<Integer>> byValue : operationsByKeyAndValue.values()) {
      int lowerValuesNode = graph.addAuxiliaryNode();
      for (List<Integer> operations : byValue.values()) {
        int next = graph.addAuxiliaryNode();
        for (int operation : operations) {
          addOrder(graph, lowerValuesNode, operation);
          addOrder(graph, operation, next);
        }
        lowerValuesNode = next;
      }
    }
    findings.checkAcyclic(
        "A counter decreased. In this cycle, each operation saw a lower value than the next, or"
            + " completed before the next began: %s.",
        graph, op -> Reason.of(history.describe(op), " with ", countersSeen(op)));
  }

  private static void addOrder(DependencyGraph.Builder graph, int earlier, int later) {
    // checkAcyclic expects every constraint as a write-read (WR) edge, whatever its cause.
    graph.addEdge(earlier, later, DependencyGraph.WR, /* key= */ 0);
  }

  private Map<Object, Long> countersSeen(int operation) {
    if (!(history.result(operation) instanceof Map<?, ?> map)) {
      throw history.badInput(
          operation,
          history.f(operation) + " returns a map of counters, not " + history.result(operation));
    }
    Map<Object, Long> countersSeen = new LinkedHashMap<>();
    map.forEach((key, value) -> {
      if (value instanceof Long number) {
        countersSeen.put(key, number);
      } else if (value == null) {
        countersSeen.put(key, ABSENT);
      } else {
        throw history.badInput(operation, "a counter is a whole number, not " + value);
      }
    });
    return countersSeen;
  }

  private void checkRows(int read) {
    List<?> rows = history.resultElements(read);
    for (int rowIndex = 1; rowIndex < rows.size(); rowIndex++) {
      Object previousRow = rows.get(rowIndex - 1);
      Object row = rows.get(rowIndex);
      boolean isInOrder =
          compareRows(read, previousRow, row, VALUE_FIELD) < 0
              && compareRows(read, previousRow, row, TIMESTAMP_FIELD) <= 0;
      if (!isInOrder) {
        findings.report(
            "%s found %s after %s, but values must rise with their timestamps.",
            history.describe(read), row, previousRow);
      }
    }
    Set<BigDecimal> valuesRead =
        rows.stream().map(row -> numberField(read, row, VALUE_FIELD)).collect(Collectors.toSet());
    for (int add : history.operationsNamed("add").toArray()) {
      boolean mustBeRead = history.isOk(add) && history.precedes(add, read);
      boolean mustBeAbsent = history.isFailed(add);
      if (!mustBeRead && !mustBeAbsent) {
        continue;
      }
      Object row = history.result(add);
      if (row == null) {
        continue;
      }
      boolean wasRead = valuesRead.contains(numberField(add, row, VALUE_FIELD));
      if ((mustBeRead && !wasRead) || (mustBeAbsent && wasRead)) {
        String format =
            mustBeRead ? "%s lacks the row of %s." : "%s found the row of %s, which had failed.";
        findings.report(format, history.describe(read), history.describe(add));
      }
    }
  }

  private int compareRows(int read, @Nullable Object left, @Nullable Object right, String field) {
    return numberField(read, left, field).compareTo(numberField(read, right, field));
  }

  private BigDecimal numberField(int operation, @Nullable Object row, String field) {
    if (row instanceof Map<?, ?> map && map.get(field) instanceof Number number) {
      return new BigDecimal(number.toString());
    }
    throw history.badInput(
        operation, "a row has a number in its field %s, but this is %s".formatted(field, row));
  }
}
