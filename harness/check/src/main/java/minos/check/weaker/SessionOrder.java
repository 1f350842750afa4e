package minos.check.weaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import minos.check.proof.Reason;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read that returns an older state than its client has already seen. A session lasts while
 * a process stays on one node. Reports only provable violations: value A is older than B if A's
 * write ended before B's write began.
 */
final class SessionOrder {
  private static final Set<String> WRITES = Set.of("write", "put");
  private static final Set<String> ADDS = Set.of("add", "increment", "inc");
  private static final Set<String> REMOVALS = Set.of("remove", "decrement");

  private final Columns history;
  private final IntPredicate isRead;

  /** For each register value, the interval that spans all writes that may have produced it. */
  private final Map<KeyAndValue, Span> writeSpans = new HashMap<>();

  /** The counters and sets that can shrink; a smaller value of theirs need not be an older one. */
  private final Set<Integer> shrinkingKeys = new HashSet<>();

  private final Set<Integer> keysWithAdds = new HashSet<>();
  private final Set<Integer> registerKeys = new HashSet<>();

  private record KeyAndValue(int key, @Nullable Object value) {}

  /** An interval of event numbers. */
  private record Span(int firstInvocation, int lastCompletion) {
    /** The initial value precedes all events. */
    static final Span INITIAL = new Span(-1, -1);

    Span union(Span other) {
      return new Span(
          Math.min(firstInvocation, other.firstInvocation),
          Math.max(lastCompletion, other.lastCompletion));
    }
  }

  /**
   * A process's consecutive operations on one node.
   *
   * @param earlierOps for each key, the session's last read and all operations since
   */
  private record Session(String node, Map<Integer, List<Integer>> earlierOps) {}

  SessionOrder(Columns history, IntPredicate isRead, @Nullable Object initialValue) {
    this.history = history;
    this.isRead = isRead;
    for (int op = 0; op < history.size(); op++) {
      int key = history.key(op);
      writeSpans.putIfAbsent(new KeyAndValue(key, initialValue), Span.INITIAL);
      if (ADDS.contains(history.nameOf(op))) {
        keysWithAdds.add(key);
        if (history.argumentValue(op) instanceof Long amount && amount < 0) {
          shrinkingKeys.add(key);
        }
      } else if (REMOVALS.contains(history.nameOf(op))) {
        shrinkingKeys.add(key);
      } else if (!history.isFailed(op) && setsRegister(op)) {
        registerKeys.add(key);
        int end = history.isOk(op) ? history.completed(op) : Integer.MAX_VALUE;
        writeSpans.merge(
            new KeyAndValue(key, readOrWrittenValue(op)),
            new Span(history.invoked(op), end),
            Span::union);
      }
    }
  }

  /** Describes the first violation in a sentence; empty if there is none. */
  Optional<Reason> violation() {
    Map<Integer, Session> sessions = new HashMap<>();
    for (int op = 0; op < history.size(); op++) {
      if (!history.isOk(op)) {
        continue;
      }
      String node = String.valueOf(history.furtherFields(history.completed(op)).get("node"));
      Session session =
          sessions.merge(
              history.process(op),
              new Session(node, new HashMap<>()),
              (current, fresh) -> current.node.equals(node) ? current : fresh);
      List<Integer> earlierOps =
          session.earlierOps.computeIfAbsent(history.key(op), any -> new ArrayList<>());
      if (isRead.test(op)) {
        for (int earlierOp : earlierOps) {
          if (isOlderThanSeen(earlierOp, op)) {
            return Optional.of(describeViolation(earlierOp, op));
          }
        }
        earlierOps.clear();
      }
      earlierOps.add(op);
    }
    return Optional.empty();
  }

  private boolean isOlderThanSeen(int earlierOp, int read) {
    int key = history.key(read);
    Object readValue = readOrWrittenValue(read);
    if (readValue instanceof List<?> elements && !registerKeys.contains(key)) {
      return !shrinkingKeys.contains(key) && lacksEarlierElement(elements, earlierOp);
    }
    if (keysWithAdds.contains(key)) {
      return !shrinkingKeys.contains(key)
          && isRead.test(earlierOp)
          && readOrWrittenValue(earlierOp) instanceof Long earlierValue
          && readValue instanceof Long count
          && count < earlierValue;
    }
    Span readValueWrites = writeSpans.get(new KeyAndValue(key, readValue));
    Span earlierValueWrites = writeSpans.get(new KeyAndValue(key, readOrWrittenValue(earlierOp)));
    if (readValueWrites == null || earlierValueWrites == null) {
      return false;
    }
    if (isRead.test(earlierOp)) {
      return readValueWrites.lastCompletion < earlierValueWrites.firstInvocation;
    }
    return setsRegister(earlierOp) && readValueWrites.lastCompletion < history.invoked(earlierOp);
  }

  /** Whether a set or list lacks an element that the earlier operation read or added. */
  private boolean lacksEarlierElement(List<?> elements, int earlierOp) {
    if (isRead.test(earlierOp)) {
      return readOrWrittenValue(earlierOp) instanceof List<?> earlierValue
          && !new HashSet<>(elements).containsAll(earlierValue);
    }
    return Set.of("add", "append").contains(history.nameOf(earlierOp))
        && !elements.contains(history.argumentValue(earlierOp));
  }

  private boolean setsRegister(int op) {
    return WRITES.contains(history.nameOf(op))
        || history.nameOf(op).equals("cas")
        || history.nameOf(op).equals("delete");
  }

  /** The value that an operation read or wrote. */
  private @Nullable Object readOrWrittenValue(int op) {
    if (isRead.test(op)) {
      return history.resultValue(op);
    }
    if (history.nameOf(op).equals("cas") && history.argumentValue(op) instanceof List<?> pair) {
      return pair.getLast();
    }
    return WRITES.contains(history.nameOf(op)) ? history.argumentValue(op) : null;
  }

  private Reason describeViolation(int earlierOp, int read) {
    Object key = history.keyAt(history.key(read));
    return Reason.format(
        "A client read an older state%s: %s found %s, although %s had %s %s.",
        key == null ? "" : " at key " + key,
        describe(read),
        readOrWrittenValue(read),
        describe(earlierOp),
        isRead.test(earlierOp) ? "found" : "the newer value",
        isRead.test(earlierOp) || setsRegister(earlierOp)
            ? readOrWrittenValue(earlierOp)
            : history.argumentValue(earlierOp));
  }

  private Reason describe(int op) {
    return Reason.ofOperation(history.operation(op), history.nameOf(op), /* remark= */ "");
  }
}
