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
import org.jspecify.annotations.Nullable;

/**
 * Checks the two workloads that Jepsen calls {@code monotonic}. In that of TiDB, {@code inc} raises
 * one counter and {@code read} returns several; some order of the operations must keep real time
 * and let no counter fall. In that of CockroachDB, {@code add} inserts a row with the next value,
 * and the last read returns all rows by their timestamps; the values must rise.
 */
public final class MonotonicCheck {
  /** The field of a row that has its value. */
  public static final String VALUE = "val";

  /** What a counter that does not exist yet counts as: less than its first value. */
  private static final long ABSENT = -1;

  private final ObjectHistory part;
  private final CheckFindings findings;

  private MonotonicCheck(ObjectHistory part) {
    this.part = part;
    this.findings = new CheckFindings(part);
  }

  public static CheckFindings of(ObjectHistory part) {
    MonotonicCheck check = new MonotonicCheck(part);
    boolean hasRows = part.has("add");
    part.each("monotonic", List.of(hasRows ? "add" : "inc", "read"), operation -> {});
    List<Integer> reads = check.findings.requireReads();
    if (!hasRows) {
      check.checkCounters();
    } else if (!reads.isEmpty()) {
      check.checkRows(reads.getLast());
    }
    return check.findings;
  }

  private void checkCounters() {
    DependencyGraph.Builder graph = new DependencyGraph.Builder(part.columns().size());
    Map<Object, TreeMap<Long, List<Integer>>> byKey = new LinkedHashMap<>();
    int ended = graph.joint();
    for (int event : part.events()) {
      int operation = event >> 1;
      if (part.isOk(operation) && (event & 1) == 0) {
        graph.edge(ended, operation, DependencyGraph.WR, 0);
      } else if (part.isOk(operation)) {
        int next = graph.joint();
        graph.edge(ended, next, DependencyGraph.WR, 0);
        graph.edge(operation, next, DependencyGraph.WR, 0);
        ended = next;
        counters(operation)
            .forEach((key, value) ->
                byKey
                    .computeIfAbsent(key, none -> new TreeMap<>())
                    .computeIfAbsent(value, none -> new ArrayList<>())
                    .add(operation));
      }
    }
    for (TreeMap<Long, List<Integer>> byValue : byKey.values()) {
      int lower = graph.joint();
      for (List<Integer> operations : byValue.values()) {
        int next = graph.joint();
        for (int operation : operations) {
          graph.edge(lower, operation, DependencyGraph.WR, 0);
          graph.edge(operation, next, DependencyGraph.WR, 0);
        }
        lower = next;
      }
    }
    findings.wrongIfCyclic(
        "A counter fell. Each of these found a lower value than the next or ended before it began,"
            + " and so did the last one with the first: %s.",
        graph, one -> Reason.of(part.describe(one), " with ", counters(one)));
  }

  private Map<Object, Long> counters(int operation) {
    if (!(part.result(operation) instanceof Map<?, ?> map)) {
      throw part.wrong(
          operation,
          part.f(operation) + " returns a map of counters, not " + part.result(operation));
    }
    Map<Object, Long> counters = new LinkedHashMap<>();
    map.forEach((key, value) -> {
      if (value instanceof Long number) {
        counters.put(key, number);
      } else if (value == null) {
        counters.put(key, ABSENT);
      } else {
        throw part.wrong(operation, "a counter is a whole number, not " + value);
      }
    });
    return counters;
  }

  private void checkRows(int read) {
    List<?> rows = part.list(read).orElse(List.of());
    for (int at = 1; at < rows.size(); at++) {
      Object before = rows.get(at - 1);
      Object row = rows.get(at);
      if (number(read, before, VALUE).compareTo(number(read, row, VALUE)) >= 0
          || number(read, before, "sts").compareTo(number(read, row, "sts")) > 0) {
        findings.wrong(
            Reason.of("%s found %s after %s, but values must rise with their timestamps.")
                .formatted(part.describe(read), row, before),
            read);
      }
    }
    Set<BigDecimal> found =
        rows.stream().map(row -> number(read, row, VALUE)).collect(Collectors.toSet());
    part.named("add")
        .filter(add -> !part.isUnknown(add) && part.result(add) != null)
        .filter(add -> part.isFailed(add) || part.completed(add) < part.invoked(read))
        .filter(add -> part.isOk(add) != found.contains(number(add, part.result(add), VALUE)))
        .forEach(add ->
            findings.wrong(
                Reason.of(
                        part.isOk(add)
                            ? "%s lacks the row of %s."
                            : "%s found the row of %s, which had failed.")
                    .formatted(part.describe(read), part.describe(add)),
                read,
                add));
  }

  private BigDecimal number(int operation, @Nullable Object row, String field) {
    if (row instanceof Map<?, ?> map && map.get(field) instanceof Number number) {
      return new BigDecimal(number.toString());
    }
    throw part.wrong(
        operation, "a row has a number in its field %s, but this is %s".formatted(field, row));
  }
}
