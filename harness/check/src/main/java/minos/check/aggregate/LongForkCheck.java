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
 * Jepsen's {@code long-fork} checker: no two reads may see two writes in opposite orders. Each key
 * is written once, and each read covers several keys. Example: one read sees x but not y, and
 * another sees y but not x.
 *
 * <p>Reads of the same keys are sorted by how many writes they saw. Each read must then include all
 * writes that the previous read saw.
 */
final class LongForkCheck {
  private static final List<String> OPERATIONS = List.of("read", "write", "txn");
  private static final List<String> STEP_NAMES = List.of("r", "w", "read", "write");

  private final ObjectHistory history;
  private final CheckFindings findings;
  private final Map<Object, Write> writes = new HashMap<>();

  /** The reads, grouped by their keys. */
  private final Map<Set<Object>, List<Read>> readsByKeys = new LinkedHashMap<>();

  private LongForkCheck(ObjectHistory history, boolean strict) {
    this.history = history;
    this.findings = new CheckFindings(history, strict);
  }

  /** One read or write within a transaction; Jepsen calls it a micro-op. */
  private record Step(boolean isRead, Object key, @Nullable Object value) {}

  private record Write(int operation, @Nullable Object value) {}

  /**
   * A successful read of several keys.
   *
   * @param valuesByKey the non-null values that it returned
   */
  private record Read(int operation, Map<Object, Object> valuesByKey) {
    Set<Object> seenKeys() {
      return valuesByKey.keySet();
    }
  }

  /**
   * Checks a history for long forks.
   *
   * @param strict whether reading a value that nobody wrote is a violation, rather than a note
   */
  static CheckFindings run(ObjectHistory history, boolean strict) {
    LongForkCheck check = new LongForkCheck(history, strict);
    history.validateEach("long-fork", OPERATIONS, check::collectWrite);
    history.operations().filter(history::isOk).forEach(check::collectRead);
    check.checkReads();
    return check.findings;
  }

  private void collectWrite(int operation) {
    List<Step> steps = parseSteps(operation, history.argument(operation));
    boolean isSingleWrite = steps.size() == 1 && !steps.getFirst().isRead();
    if (!isSingleWrite) {
      return;
    }
    Step write = steps.getFirst();
    Write earlierWrite = writes.putIfAbsent(write.key(), new Write(operation, write.value()));
    if (earlierWrite != null) {
      throw history.badInput(
          operation,
          "key %s is written again after %s; write each key only once"
              .formatted(write.key(), history.describe(earlierWrite.operation())));
    }
  }

  private void collectRead(int operation) {
    List<Step> steps = parseSteps(operation, history.result(operation));
    boolean isReadOnly = !steps.isEmpty() && steps.stream().allMatch(Step::isRead);
    if (!isReadOnly) {
      return;
    }
    Set<Object> keys = steps.stream().map(Step::key).collect(Collectors.toSet());
    Map<Object, Object> valuesByKey = new LinkedHashMap<>();
    for (Step step : steps) {
      if (step.value() != null) {
        valuesByKey.put(step.key(), step.value());
      }
    }
    readsByKeys
        .computeIfAbsent(keys, newKeys -> new ArrayList<>())
        .add(new Read(operation, valuesByKey));
    valuesByKey.entrySet().stream()
        .filter(seen -> !isWritten(seen.getKey(), seen.getValue()))
        .findFirst()
        .ifPresent(seen ->
            findings.reportOrNote(
                "%s read %s as %s, which nobody wrote.",
                history.describe(operation), seen.getKey(), seen.getValue()));
  }

  private boolean isWritten(Object key, Object value) {
    Write write = writes.get(key);
    return write != null && !history.isFailed(write.operation()) && value.equals(write.value());
  }

  private List<Step> parseSteps(int operation, @Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    if (!(value instanceof List<?> list)) {
      throw history.badInput(
          operation, "long-fork takes a list of [\"r\", key, found] and [\"w\", key, value]");
    }
    List<Step> steps = new ArrayList<>();
    for (Object rawStep : list) {
      if (!(rawStep instanceof List<?> step)
          || step.size() != 3
          || !STEP_NAMES.contains(String.valueOf(step.get(0)))
          || step.get(1) == null) {
        throw history.badInput(
            operation, "a txn has [\"r\", key, found] and [\"w\", key, value], not " + rawStep);
      }
      boolean isRead = String.valueOf(step.get(0)).startsWith("r");
      steps.add(new Step(isRead, /* key= */ step.get(1), /* value= */ step.get(2)));
    }
    return List.copyOf(steps);
  }

  private void checkReads() {
    List<Integer> keyCounts =
        readsByKeys.keySet().stream().map(Set::size).distinct().sorted().toList();
    if (keyCounts.isEmpty()) {
      findings.addDoubt("Not checked: no read completed.");
    } else if (keyCounts.size() > 1) {
      findings.addDoubt(
          "Not checked: some reads have %d keys and some %d, but all must have the same number."
              .formatted(keyCounts.getFirst(), keyCounts.getLast()));
    } else {
      readsByKeys.values().forEach(this::checkReadsOfSameKeys);
    }
  }

  private void checkReadsOfSameKeys(List<Read> reads) {
    checkOneValuePerKey(reads);
    List<Read> sorted = new ArrayList<>(reads);
    sorted.sort(Comparator.comparingInt(read -> read.seenKeys().size()));
    for (int at = 1; at < sorted.size(); at++) {
      Read smallerRead = sorted.get(at - 1);
      Read largerRead = sorted.get(at);
      if (!largerRead.seenKeys().containsAll(smallerRead.seenKeys())) {
        int first = Math.min(smallerRead.operation(), largerRead.operation());
        int second = Math.max(smallerRead.operation(), largerRead.operation());
        findings.addViolation(
            Reason.format(
                "%s saw the write of %s but not that of %s; %s saw them the other way round.",
                history.describe(largerRead.operation()),
                keySeenOnlyBy(largerRead, smallerRead),
                keySeenOnlyBy(smallerRead, largerRead),
                history.describe(smallerRead.operation())),
            second,
            first);
        return;
      }
    }
  }

  /**
   * Adds a doubt if reads returned two different values for a key, since the order of those values
   * is unknown.
   */
  private void checkOneValuePerKey(List<Read> reads) {
    Map<Object, Read> firstReadByKey = new HashMap<>();
    for (Read read : reads) {
      for (Object key : read.seenKeys()) {
        Read firstRead = firstReadByKey.putIfAbsent(key, read);
        if (firstRead != null
            && !Objects.equals(firstRead.valuesByKey().get(key), read.valuesByKey().get(key))) {
          findings.addDoubt(
              Reason.format(
                  "%s read %s as %s, but %s read it as %s; write each key only once.",
                  history.describe(firstRead.operation()),
                  key,
                  firstRead.valuesByKey().get(key),
                  history.describe(read.operation()),
                  read.valuesByKey().get(key)));
          return;
        }
      }
    }
  }

  private static Object keySeenOnlyBy(Read one, Read other) {
    return one.seenKeys().stream()
        .filter(key -> !other.seenKeys().contains(key))
        .min(Comparator.comparing(String::valueOf))
        .orElseThrow();
  }
}
