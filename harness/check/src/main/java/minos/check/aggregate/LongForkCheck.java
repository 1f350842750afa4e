package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code long-fork} checker: checks that no two reads see two writes in opposite orders.
 * Each key is written once, and reads read several keys together. Of two reads of the same keys,
 * one must have seen all writes that the other saw; otherwise they saw two writes in opposite
 * orders.
 *
 * <p>With reads sorted by the number of writes they saw, only neighbours have to be compared.
 */
final class LongForkCheck {
  private static final List<String> OPERATIONS = List.of("read", "write", "txn");
  private static final List<String> STEPS = List.of("r", "w", "read", "write");

  private final ObjectHistory history;
  private final CheckFindings findings;
  private final Map<Object, Write> writes = new HashMap<>();

  /** The reads, grouped by their keys. */
  private final Map<Set<Object>, List<Read>> groups = new LinkedHashMap<>();

  private LongForkCheck(ObjectHistory history, boolean strict) {
    this.history = history;
    this.findings = new CheckFindings(history, strict);
  }

  private record Step(boolean reads, Object key, @Nullable Object value) {}

  private record Write(int operation, @Nullable Object value) {}

  /**
   * A successful read of several keys.
   *
   * @param found values by key, where the read saw a write
   */
  private record Read(int operation, Map<Object, Object> found) {
    Set<Object> seen() {
      return found.keySet();
    }
  }

  /**
   * Checks a history for long forks.
   *
   * @param strict whether only written values may be read
   */
  static CheckFindings of(ObjectHistory history, boolean strict) {
    LongForkCheck fork = new LongForkCheck(history, strict);
    history.validateEach("long-fork", OPERATIONS, fork::collectWrite);
    history.operations().filter(history::isOk).forEach(fork::collectRead);
    fork.checkReads();
    return fork.findings;
  }

  private void collectWrite(int operation) {
    List<Step> steps = steps(operation, history.argument(operation));
    if (steps.size() != 1 || steps.getFirst().reads()) {
      return;
    }
    Step write = steps.getFirst();
    Write before = writes.putIfAbsent(write.key(), new Write(operation, write.value()));
    if (before != null) {
      throw history.badInput(
          operation,
          "key %s is written again after %s; write each key only once"
              .formatted(write.key(), history.describe(before.operation())));
    }
  }

  private void collectRead(int operation) {
    List<Step> steps = steps(operation, history.result(operation));
    if (steps.isEmpty() || !steps.stream().allMatch(Step::reads)) {
      return;
    }
    Set<Object> keys = steps.stream().map(Step::key).collect(Collectors.toSet());
    Map<Object, Object> found = new LinkedHashMap<>();
    for (Step step : steps) {
      if (step.value() != null) {
        found.put(step.key(), step.value());
      }
    }
    groups.computeIfAbsent(keys, none -> new ArrayList<>()).add(new Read(operation, found));
    found.entrySet().stream()
        .filter(step -> !isWritten(step.getKey(), step.getValue()))
        .findFirst()
        .ifPresent(step ->
            findings.addStrictViolation(
                Reason.of("%s read %s as %s, which nobody wrote.")
                    .formatted(history.describe(operation), step.getKey(), step.getValue()),
                operation));
  }

  private boolean isWritten(Object key, Object value) {
    Write write = writes.get(key);
    return write != null && !history.isFailed(write.operation()) && value.equals(write.value());
  }

  private List<Step> steps(int operation, @Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    if (!(value instanceof List<?> list)) {
      throw history.badInput(
          operation, "long-fork takes a list of [\"r\", key, found] and [\"w\", key, value]");
    }
    List<Step> steps = new ArrayList<>();
    for (Object one : list) {
      if (!(one instanceof List<?> step)
          || step.size() != 3
          || !STEPS.contains(String.valueOf(step.get(0)))
          || step.get(1) == null) {
        throw history.badInput(
            operation, "a txn has [\"r\", key, found] and [\"w\", key, value], not " + one);
      }
      steps.add(new Step(String.valueOf(step.get(0)).startsWith("r"), step.get(1), step.get(2)));
    }
    return steps;
  }

  private void checkReads() {
    List<Integer> sizes = groups.keySet().stream().map(Set::size).distinct().sorted().toList();
    if (sizes.isEmpty()) {
      findings.addDoubt("Not checked: no read completed.");
    } else if (sizes.size() > 1) {
      findings.addDoubt(
          "Not checked: some reads have %d keys and some %d, but all must have the same number."
              .formatted(sizes.getFirst(), sizes.getLast()));
    } else {
      groups.values().forEach(this::checkReads);
    }
  }

  private void checkReads(List<Read> reads) {
    checkOneValuePerKey(reads);
    List<Read> sorted = new ArrayList<>(reads);
    sorted.sort(Comparator.comparingInt(read -> read.seen().size()));
    for (int at = 1; at < sorted.size(); at++) {
      Read fewer = sorted.get(at - 1);
      Read more = sorted.get(at);
      if (!more.seen().containsAll(fewer.seen())) {
        int first = Math.min(fewer.operation(), more.operation());
        int second = Math.max(fewer.operation(), more.operation());
        findings.addViolation(
            Reason.of("%s saw the write of %s but not that of %s; %s saw them the other way round.")
                .formatted(
                    history.describe(more.operation()),
                    keySeenOnlyBy(more, fewer),
                    keySeenOnlyBy(fewer, more),
                    history.describe(fewer.operation())),
            second,
            first);
        return;
      }
    }
  }

  /**
   * Notes that the check is incomplete if reads found two values of a key, since their order is
   * unknown.
   */
  private void checkOneValuePerKey(List<Read> reads) {
    Map<Object, Read> first = new HashMap<>();
    for (Read read : reads) {
      for (Object key : read.seen()) {
        Read before = first.putIfAbsent(key, read);
        if (before != null && !Objects.equals(before.found().get(key), read.found().get(key))) {
          findings.addDoubt(
              Reason.of("%s read %s as %s, but %s read it as %s; write each key only once.")
                  .formatted(
                      history.describe(before.operation()),
                      key,
                      before.found().get(key),
                      history.describe(read.operation()),
                      read.found().get(key)));
          return;
        }
      }
    }
  }

  private static Object keySeenOnlyBy(Read one, Read other) {
    return one.seen().stream()
        .filter(key -> !other.seen().contains(key))
        .min(Comparator.comparing(String::valueOf))
        .orElseThrow();
  }
}
