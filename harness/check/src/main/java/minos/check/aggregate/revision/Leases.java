package minos.check.aggregate.revision;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.aggregate.ObjectHistory;
import minos.model.Call;
import minos.model.EtcdCalls;

/** What the leases of etcd add to a change log: a {@code revoke} deletes the keys of its lease. */
final class Leases {
  private record Put(int txn, String key, long lease) {}

  private final ObjectHistory history;
  private final ChangeLog log;
  private final Set<Object> granted;
  private final Map<Object, Integer> firstRevokes = new HashMap<>();
  private final List<Put> puts = new ArrayList<>();

  Leases(ObjectHistory history, ChangeLog log) {
    this.history = history;
    this.log = log;
    granted =
        history.okOperationsInCompletionOrder("grant").stream()
            .map(history::nonNullArgument)
            .collect(Collectors.toSet());
    history
        .operationsNamed("revoke")
        .forEach(it -> firstRevokes.putIfAbsent(history.nonNullArgument(it), it));
  }

  /** Whether a lease was granted, and nobody had begun to revoke it when the operation ended. */
  boolean outlives(long lease, int operation) {
    Integer revoke = firstRevokes.get(lease);
    return granted.contains(lease) && (revoke == null || history.precedes(operation, revoke));
  }

  void addPuts(int txn) {
    EtcdCalls.leasesByKey(Call.of(history.operation(txn)))
        .forEach((key, lease) -> {
          puts.add(new Put(txn, key, lease));
          log.addPossibleDelete(txn, key);
        });
  }

  /**
   * Adds each deletion that is certain: all revisions since the put are known, and none changed its
   * key.
   */
  void addDeletions() {
    for (Put put : puts) {
      Integer revoke = firstRevokes.get(put.lease());
      if (revoke != null
          && history.isOk(revoke)
          && history.result(revoke) instanceof Long revision) {
        log.lastChange(put.key(), revision)
            .filter(last -> log.writer(last).equals(Optional.of(put.txn())))
            .filter(last ->
                log.revisions().subSet(last.revision(), revision).size()
                    == revision - last.revision())
            .ifPresent(last -> log.add(new Change(revoke, revision, put.key(), /* value= */ null)));
      }
    }
  }
}
