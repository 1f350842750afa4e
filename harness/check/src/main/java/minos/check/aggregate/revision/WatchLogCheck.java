package minos.check.aggregate.revision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.revision.Violations.Rule;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Checks the watches of Jepsen's test of etcd. Each returns the next values of one key as {@code
 * "log"}, and only the last {@code "revision"}. Every process watches from the beginning.
 */
final class WatchLogCheck {
  private static final String FINAL_WATCH = "final-watch";

  /** How many values a process had when one of its watches ended. */
  private record Position(int watch, long revision, int count) {}

  private record Delivery(int watch, @Nullable Object value) {}

  private final ObjectHistory history;
  private final CheckFindings findings;
  private final Violations violations;
  private final Map<Object, Integer> writes;
  private final List<Delivery> longestLog = new ArrayList<>();
  private final Set<Integer> deliveredWrites = new HashSet<>();
  private final Map<Integer, Position> lastByProcess = new TreeMap<>();
  private final List<Position> positions = new ArrayList<>();

  /** Where the latest of the delivered writes began. */
  private int latestInvocation = -1;

  private WatchLogCheck(ObjectHistory history) {
    this.history = history;
    findings = new CheckFindings(history);
    violations = new Violations(findings);
    writes = history.writesByElement();
  }

  static boolean fits(ObjectHistory history) {
    return history.hasOperation(FINAL_WATCH)
        || history
            .operationsNamed("watch")
            .anyMatch(
                it -> history.result(it) instanceof Map<?, ?> result && result.containsKey("log"));
  }

  static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("watch", List.of("write", "watch", FINAL_WATCH));
    WatchLogCheck check = new WatchLogCheck(history);
    if (check.writes.size() < history.operationsNamed("write").count()) {
      throw new IllegalArgumentException("a value is written again; write each only once");
    }
    history.operations().filter(it -> !history.f(it).equals("write")).forEach(check::add);
    if (check.violations.isEmpty()) {
      check.checkRevisions();
      check.checkCompleteness();
    }
    return check.findings;
  }

  private void add(int watch) {
    if (String.valueOf(history.extraField(watch, "error")).contains("nonmonotonic-watch")) {
      violations.report(
          Rule.ONCE_IN_ORDER, "%s got a revision that goes back.", history.describe(watch));
    }
    if (!history.isOk(watch)) {
      return;
    }
    if (!(history.result(watch) instanceof Map<?, ?> result
        && result.get("revision") instanceof Long revision
        && result.get("log") instanceof List<?> values)) {
      throw history.badInput(
          watch, "a watch returns \"revision\" and \"log\", not " + history.result(watch));
    }
    int process = history.columns().process(watch);
    Position last = lastByProcess.get(process);
    int count = last == null ? 0 : last.count();
    for (Object value : values) {
      if (count == longestLog.size()) {
        extendLog(new Delivery(watch, value));
      }
      Delivery other = longestLog.get(count++);
      if (!Objects.equals(value, other.value())) {
        violations.report(
            Rule.NONE_MISSED,
            "%s got %s as change number %d, but %s got %s.",
            history.describe(watch),
            value,
            count,
            history.describe(other.watch()),
            other.value());
      }
    }
    positions.add(new Position(watch, revision, count));
    lastByProcess.put(process, positions.getLast());
  }

  private void extendLog(Delivery delivery) {
    longestLog.add(delivery);
    int watch = delivery.watch();
    Integer write = writes.get(delivery.value());
    // Describing a watch takes as long as its log is, so only a violation does it.
    Supplier<Reason> got =
        () -> Reason.format("%s got %s", history.describe(watch), delivery.value());
    if (write == null || history.isFailed(write) || history.precedes(watch, write)) {
      violations.report(Rule.ONE_HISTORY, "%s, which nobody had written.", got.get());
      return;
    }
    if (!deliveredWrites.add(write) || precedesDeliveredWrite(write)) {
      violations.add(
          Rule.ONCE_IN_ORDER, Reason.of(got.get(), " twice or out of order."), watch, write);
    }
    latestInvocation = Math.max(latestInvocation, history.invokedAt(write));
  }

  private boolean precedesDeliveredWrite(int write) {
    return history.isOk(write) && history.completedAt(write) < latestInvocation;
  }

  private void checkRevisions() {
    positions.sort(
        Comparator.comparingLong(Position::revision).thenComparingInt(it -> -it.count()));
    for (int i = 1; i < positions.size(); i++) {
      Position earlier = positions.get(i - 1);
      Position later = positions.get(i);
      if (later.count() < earlier.count()) {
        violations.report(
            Rule.NONE_MISSED,
            "%s reached revision %d without the value %s, which %s had by revision %d.",
            history.describe(later.watch()),
            later.revision(),
            longestLog.get(later.count()).value(),
            history.describe(earlier.watch()),
            earlier.revision());
      }
    }
  }

  private void checkCompleteness() {
    List<Integer> missing =
        history.okOperationsInCompletionOrder("write").stream()
            .filter(it -> !deliveredWrites.contains(it))
            .toList();
    int[] finalWatches = history.operationsNamed(FINAL_WATCH).toArray();
    boolean haveAllCaughtUp =
        finalWatches.length > 0
            && IntStream.of(finalWatches)
                .allMatch(watch -> {
                  Position last = lastByProcess.get(history.columns().process(watch));
                  return last != null && last.count() == longestLog.size();
                });
    if (!missing.isEmpty() && precedesDeliveredWrite(missing.getFirst())) {
      violations.add(
          Rule.NONE_MISSED,
          Reason.of(
              "No watch got the value of ",
              history.describe(missing.getFirst()),
              ", although later ones arrived."),
          longestLog.getLast().watch(),
          missing.getFirst());
    } else if (violations.isEmpty()
        && (!missing.isEmpty() || !haveAllCaughtUp || longestLog.isEmpty())) {
      findings.addDoubt(
          "Not checked for lost changes: the final watches did not reach the last write. After it,"
              + " let each watcher catch up in an operation named \"final-watch\".");
    }
  }
}
