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
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a store by revision, as far as any operation has shown them. All operations must
 * show the same log. Revisions may have gaps, since others use the store, too.
 */
final class ChangeLog {
  private final ObjectHistory part;
  private final Violations violations;
  private final Map<Object, Integer> writers = new HashMap<>();
  private final Map<String, Integer> firstDoubtfulDelete = new HashMap<>();
  private final Map<Object, Change> byValue = new HashMap<>();
  private final NavigableMap<Long, Map<String, Change>> byRevision = new TreeMap<>();
  private final Map<String, NavigableMap<Long, Change>> byKey = new HashMap<>();

  /** The acknowledged transaction that has made each revision; it has shown all of its changes. */
  private final Map<Long, Integer> owners = new HashMap<>();

  ChangeLog(ObjectHistory part, Violations violations) {
    this.part = part;
    this.violations = violations;
  }

  static boolean isWrite(String f) {
    return f.equals("write") || f.equals("txn");
  }

  void mayWrite(int operation, Object value) {
    if (writers.put(value, operation) != null) {
      throw part.wrong(operation, "a value is written again; write each only once");
    }
  }

  /** Notes a deletion of unknown outcome; to be called in the order of the invocations. */
  void mayDelete(int operation, String key) {
    firstDoubtfulDelete.putIfAbsent(key, operation);
  }

  /** Whether a deletion of unknown outcome has begun before an operation ended. */
  boolean mayBeDeleted(String key, int operation) {
    Integer delete = firstDoubtfulDelete.get(key);
    return delete != null && part.invoked(delete) < part.completed(operation);
  }

  Set<String> keys() {
    return byKey.keySet();
  }

  /** Adds all changes of an acknowledged transaction. */
  void addAll(int transaction, long revision, Map<String, @Nullable Object> changes) {
    changes.forEach((key, value) -> add(new Change(transaction, revision, key, value)));
    Integer other = changes.isEmpty() ? null : owners.putIfAbsent(revision, transaction);
    if (other != null) {
      conflict(
          Reason.of("%s and %s have both made revision %d.")
              .formatted(part.describe(other), part.describe(transaction), revision),
          transaction,
          other);
    }
  }

  void add(Change change) {
    Object value = change.value();
    if (value != null && !hasWriter(change, value)) {
      return;
    }
    if (value == null
        && !isWrite(part.f(change.source()))
        && !owners.containsKey(change.revision())
        && !mayBeDeleted(change.key(), change.source())) {
      conflict(Reason.of(change.describe(part), ", which nobody made."), change.source());
      return;
    }
    Map<String, Change> same =
        byRevision.computeIfAbsent(change.revision(), any -> new TreeMap<>());
    Optional<Change> other =
        Optional.ofNullable(value == null ? null : byValue.get(value))
            .filter(it -> it.revision() != change.revision() || !it.key().equals(change.key()))
            .or(() -> same.values().stream().filter(it -> excludes(it, change, same)).findFirst());
    if (other.isPresent()) {
      conflict(
          Reason.of("%s, but %s.").formatted(change.describe(part), other.get().describe(part)),
          change.source(),
          other.get().source());
    } else if (same.putIfAbsent(change.key(), change) == null) {
      byKey.computeIfAbsent(change.key(), any -> new TreeMap<>()).put(change.revision(), change);
      if (value != null) {
        byValue.put(value, change);
      }
    }
    if (same.isEmpty()) {
      byRevision.remove(change.revision());
    }
  }

  private boolean hasWriter(Change change, Object value) {
    Integer writer = writers.get(value);
    if (writer == null) {
      conflict(Reason.of(change.describe(part), ", which nobody wrote."), change.source());
      return false;
    }
    if (part.isFailed(writer) || part.invoked(writer) > part.completed(change.source())) {
      conflict(
          Reason.of("%s, although %s %s.")
              .formatted(
                  change.describe(part),
                  part.describe(writer),
                  part.isFailed(writer) ? "had failed" : "began only later"),
          change.source(),
          writer);
      return false;
    }
    return true;
  }

  /** Whether two changes cannot have the same revision, which is that of one transaction. */
  private boolean excludes(Change known, Change change, Map<String, Change> same) {
    if (owners.containsKey(known.revision()) && !same.containsKey(change.key())) {
      return true;
    }
    return known.key().equals(change.key())
        ? !Objects.equals(known.value(), change.value())
        : writer(known).isPresent()
            && writer(change).isPresent()
            && !writer(known).equals(writer(change));
  }

  /** The operation that has made a change; empty for a deletion of unknown outcome. */
  Optional<Integer> writer(Change change) {
    return Optional.ofNullable(
        change.value() == null ? owners.get(change.revision()) : writers.get(change.value()));
  }

  Optional<Integer> owner(long revision) {
    return Optional.ofNullable(owners.get(revision));
  }

  boolean has(Object value) {
    return byValue.containsKey(value);
  }

  NavigableSet<Long> revisions() {
    return byRevision.navigableKeySet();
  }

  Collection<Change> at(long revision) {
    return byRevision.getOrDefault(revision, Map.of()).values();
  }

  /** The first change after one revision and up to another. */
  Optional<Change> first(long after, long upTo) {
    return Optional.ofNullable(byRevision.higherKey(after))
        .filter(it -> it <= upTo)
        .flatMap(it -> at(it).stream().findFirst());
  }

  /** The last change of a key up to a revision. */
  Optional<Change> last(String key, long upTo) {
    return Optional.ofNullable(byKey.get(key))
        .map(it -> it.floorEntry(upTo))
        .map(Map.Entry::getValue);
  }

  private void conflict(Reason sentence, int refused, int... others) {
    violations.add(Violations.Rule.ONE_HISTORY, sentence, refused, others);
  }
}
