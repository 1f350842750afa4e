package minos.check.aggregate.revision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.revision.Violations.Rule;
import minos.history.read.text.TextExcerpt;
import minos.model.Call;
import minos.model.EtcdStore;
import org.jspecify.annotations.Nullable;

/**
 * Replays the changes that clients of etcd observed on the {@link EtcdStore} model, and checks each
 * result at its revision. No search is needed, since the revisions give the order.
 *
 * <p>If no watch covers a gap between observed revisions, an operation of unknown outcome may have
 * taken effect there. The state is then unknown until a read returns all keys.
 */
final class LogReplay {
  private static final EtcdStore MODEL = new EtcdStore();

  private final ObjectHistory history;
  private final ChangeLog log;
  private final Violations violations;

  /** The ranges that watches have covered, as a map from first to last revision. */
  private final NavigableMap<Long, Long> watchedRanges = new TreeMap<>();

  private final NavigableMap<Long, List<Integer>> readsByRevision = new TreeMap<>();

  /** The store's contents at the revision being replayed; null while they are unknown. */
  private @Nullable Map<String, EtcdStore.Entry> entries;

  private int uncheckedCount;

  LogReplay(
      ObjectHistory history, ChangeLog log, Violations violations, List<WatchResult> watches) {
    this.history = history;
    this.log = log;
    this.violations = violations;
    for (WatchResult watch :
        watches.stream().sorted(Comparator.comparingLong(WatchResult::baseRevision)).toList()) {
      Map.Entry<Long, Long> last = watchedRanges.lastEntry();
      boolean extendsLast = last != null && watch.baseRevision() <= last.getValue();
      long firstRevision = extendsLast ? watchedRanges.lastKey() : watch.baseRevision() + 1;
      watchedRanges.merge(firstRevision, watch.lastRevision(), Math::max);
    }
  }

  /** Adds a read-only operation that observed this revision. */
  void addRead(int operation, long revision) {
    readsByRevision.computeIfAbsent(revision, any -> new ArrayList<>()).add(operation);
  }

  /** Replays the log, and returns how many results could not be checked. */
  int run() {
    NavigableSet<Long> revisions = new TreeSet<>(log.revisions());
    revisions.addAll(readsByRevision.keySet());
    long previousRevision = 0;
    for (long revision : revisions) {
      boolean areAllChangesKnown =
          !log.changesAt(revision).isEmpty() && log.transactionAt(revision).isPresent();
      // The gap: the revisions after the previous one whose changes only a watch can show.
      long gapEnd = areAllChangesKnown ? revision - 1 : revision;
      Map.Entry<Long, Long> watchedRange = watchedRanges.floorEntry(previousRevision + 1);
      boolean isGapWatched = watchedRange != null && watchedRange.getValue() >= gapEnd;
      if (gapEnd > previousRevision && !isGapWatched) {
        entries = null;
      }
      log.transactionAt(revision)
          .ifPresent(txn -> checkResult(txn, /* stateRevision= */ revision - 1));
      apply(revision);
      readsByRevision
          .getOrDefault(revision, List.of())
          .forEach(read -> checkResult(read, revision));
      previousRevision = revision;
    }
    return uncheckedCount;
  }

  /**
   * Applies the changes of a revision. Checks that a transaction of unknown outcome was applied in
   * full, and that deleted keys existed.
   */
  private void apply(long revision) {
    Map<String, EtcdStore.Entry> before = entries;
    if (before == null) {
      return;
    }
    Map<String, EtcdStore.Entry> after = new TreeMap<>(before);
    for (Change change : log.changesAt(revision)) {
      Object value = change.value();
      if (value == null) {
        after.remove(change.key());
      } else {
        EtcdStore.Entry old = after.get(change.key());
        long version = old == null ? 1 : old.version() + 1;
        after.put(change.key(), new EtcdStore.Entry(value, revision, version, /* lease= */ 0));
      }
    }
    entries = after;
    if (log.transactionAt(revision).isPresent()) {
      return; // run() has checked the result of that transaction.
    }
    EtcdStore.State state = new EtcdStore.State(revision - 1, before, /* leases= */ Set.of());
    for (Change change : log.changesAt(revision)) {
      Integer writer = log.writer(change).orElse(null);
      boolean deletesAbsentKey = change.value() == null && !before.containsKey(change.key());
      boolean matchesModel =
          (writer != null && history.f(writer).equals("txn"))
              ? produces(writer, state, after)
              : !deletesAbsentKey;
      if (!matchesModel) {
        violations.report(
            Rule.RESULTS,
            "%s, but no transaction produces that revision from %s.",
            change.describe(history),
            MODEL.describe(state));
      }
    }
  }

  private boolean produces(int txn, EtcdStore.State before, Map<String, EtcdStore.Entry> after) {
    EtcdStore.State next = MODEL.step(before, Call.of(history.operation(txn))).orElse(null);
    return next != null && next.entries().equals(after);
  }

  private void checkResult(int operation, long stateRevision) {
    Call call = Call.of(history.operation(operation));
    if (entries == null) {
      uncheckedCount++;
      entries = EtcdStore.allEntries(call).orElse(null);
      return;
    }
    EtcdStore.State state = new EtcdStore.State(stateRevision, entries, /* leases= */ Set.of());
    if (!MODEL.resultMatches(state, call)) {
      violations.report(
          Rule.RESULTS,
          "%s of %s returned %s, but the preceding changes produce state %s.",
          history.describe(operation),
          TextExcerpt.ofJson(call.argument()),
          TextExcerpt.ofJson(call.result()),
          MODEL.describe(state));
    }
  }
}
