package minos.check.aggregate.revision;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.revision.Violations.Rule;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * A store's observed changes, by revision (a store-wide version number, as in etcd). A change with
 * a null value is a deletion. A change's observer is the operation that revealed it. All operations
 * must observe the same log. Revisions may have gaps, since other clients use the store, too.
 */
final class ChangeLog {
  private final ObjectHistory history;
  private final Violations violations;
  private final Map<Object, Integer> writerByValue = new HashMap<>();
  private final Map<String, Integer> firstPossibleDeleteByKey = new HashMap<>();
  private final Map<Object, Change> byValue = new HashMap<>();
  private final NavigableMap<Long, Map<String, Change>> byRevision = new TreeMap<>();
  private final Map<String, NavigableMap<Long, Change>> byKey = new HashMap<>();

  /**
   * The acknowledged transaction that created each revision; all changes of such a revision are
   * known.
   */
  private final Map<Long, Integer> txnByRevision = new HashMap<>();

  ChangeLog(ObjectHistory history, Violations violations) {
    this.history = history;
    this.violations = violations;
  }

  static boolean isWrite(String f) {
    return f.equals("write") || f.equals("txn");
  }

  void addPossibleWrite(int operation, Object value) {
    if (writerByValue.put(value, operation) != null) {
      throw history.badInput(operation, "a value is written again; write each only once");
    }
  }

  /** Records a deletion of unknown outcome; call in invocation order. */
  void addPossibleDelete(int operation, String key) {
    firstPossibleDeleteByKey.putIfAbsent(key, operation);
  }

  /** Whether a delete of the key with unknown outcome began before the operation completed. */
  boolean mayBeDeleted(String key, int operation) {
    Integer delete = firstPossibleDeleteByKey.get(key);
    return delete != null && history.invokedAt(delete) < history.completedAt(operation);
  }

  Set<String> keys() {
    return byKey.keySet();
  }

  /** Adds all changes of an acknowledged transaction. */
  void addTransaction(int transaction, long revision, Map<String, @Nullable Object> changes) {
    changes.forEach((key, value) -> add(new Change(transaction, revision, key, value)));
    if (changes.isEmpty()) {
      return;
    }
    Integer sameRevisionTxn = txnByRevision.putIfAbsent(revision, transaction);
    if (sameRevisionTxn != null) {
      violations.add(
          Rule.ONE_HISTORY,
          Reason.format(
              "%s and %s have both made revision %d.",
              history.describe(sameRevisionTxn), history.describe(transaction), revision),
          transaction,
          sameRevisionTxn);
    }
  }

  void add(Change change) {
    Object value = change.value();
    if (value != null && !checkWriter(change, value)) {
      return;
    }
    if (value == null && !hasPossibleDeleter(change)) {
      violations.report(Rule.ONE_HISTORY, "%s, which nobody made.", change.describe(history));
      return;
    }
    Map<String, Change> revisionChanges =
        byRevision.computeIfAbsent(change.revision(), any -> new TreeMap<>());
    Optional<Change> conflict = findConflict(change, revisionChanges);
    if (conflict.isPresent()) {
      violations.report(
          Rule.ONE_HISTORY,
          "%s, but %s.",
          change.describe(history),
          conflict.get().describe(history));
    } else if (!revisionChanges.containsKey(change.key())) {
      revisionChanges.put(change.key(), change);
      byKey.computeIfAbsent(change.key(), any -> new TreeMap<>()).put(change.revision(), change);
      if (value != null) {
        byValue.put(value, change);
      }
    }
    if (revisionChanges.isEmpty()) {
      byRevision.remove(change.revision());
    }
  }

  private boolean hasPossibleDeleter(Change deletion) {
    return isWrite(history.f(deletion.observer()))
        || txnByRevision.containsKey(deletion.revision())
        || mayBeDeleted(deletion.key(), deletion.observer());
  }

  /** Finds the same value at another key or revision, or else a conflict within the revision. */
  private Optional<Change> findConflict(Change change, Map<String, Change> revisionChanges) {
    Object value = change.value();
    Change sameValue = value == null ? null : byValue.get(value);
    if (sameValue != null
        && (sameValue.revision() != change.revision() || !sameValue.key().equals(change.key()))) {
      return Optional.of(sameValue);
    }
    return revisionChanges.values().stream()
        .filter(known -> conflicts(known, change, revisionChanges))
        .findFirst();
  }

  /** Returns whether some operation can have written the value; if not, reports that. */
  private boolean checkWriter(Change change, Object value) {
    Integer writer = writerByValue.get(value);
    if (writer == null) {
      violations.report(Rule.ONE_HISTORY, "%s, which nobody wrote.", change.describe(history));
      return false;
    }
    if (history.isFailed(writer) || history.precedes(change.observer(), writer)) {
      violations.report(
          Rule.ONE_HISTORY,
          "%s, although %s %s.",
          change.describe(history),
          history.describe(writer),
          history.isFailed(writer) ? "had failed" : "began only later");
      return false;
    }
    return true;
  }

  /**
   * Whether two changes at one revision conflict. All changes at a revision must come from one
   * transaction.
   */
  private boolean conflicts(Change known, Change change, Map<String, Change> revisionChanges) {
    if (txnByRevision.containsKey(known.revision()) && !revisionChanges.containsKey(change.key())) {
      return true; // The acknowledged transaction of this revision did not change that key.
    }
    if (known.key().equals(change.key())) {
      return !Objects.equals(known.value(), change.value());
    }
    boolean areWritersKnown = writer(known).isPresent() && writer(change).isPresent();
    return areWritersKnown && !writer(known).equals(writer(change));
  }

  /** The operation that has made a change; empty for a deletion of unknown outcome. */
  Optional<Integer> writer(Change change) {
    return Optional.ofNullable(
        change.value() == null
            ? txnByRevision.get(change.revision())
            : writerByValue.get(change.value()));
  }

  Optional<Integer> transactionAt(long revision) {
    return Optional.ofNullable(txnByRevision.get(revision));
  }

  boolean containsValue(Object value) {
    return byValue.containsKey(value);
  }

  NavigableSet<Long> revisions() {
    return byRevision.navigableKeySet();
  }

  Collection<Change> changesAt(long revision) {
    return byRevision.getOrDefault(revision, Map.of()).values();
  }

  /** The first change of the given keys with a revision in {@code (after, upTo]}. */
  Optional<Change> firstChangeBetween(long after, long upTo, Predicate<String> keys) {
    for (Long at = byRevision.higherKey(after);
        at != null && at <= upTo;
        at = byRevision.higherKey(at)) {
      for (Change change : changesAt(at)) {
        if (keys.test(change.key())) {
          return Optional.of(change);
        }
      }
    }
    return Optional.empty();
  }

  /** The last change of a key up to a revision. */
  Optional<Change> lastChange(String key, long upTo) {
    return Optional.ofNullable(byKey.get(key))
        .map(it -> it.floorEntry(upTo))
        .map(Map.Entry::getValue);
  }
}
