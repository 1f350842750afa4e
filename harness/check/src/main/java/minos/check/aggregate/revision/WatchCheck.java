package minos.check.aggregate.revision;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.revision.Violations.Rule;
import minos.check.proof.Reason;
import minos.history.Events;
import minos.model.Call;
import minos.model.EtcdCalls;
import minos.model.EtcdStore;

/**
 * Checks a store with revisions and watches, such as etcd. All operations must observe the same
 * change log, and revisions must follow real time. Each result must match the state at its
 * revision. Watches must receive every change once and in order.
 *
 * <p>{@code txn} and {@code range} are the operations of {@link EtcdStore}, and a {@code write} is
 * a put that returns no revision. No value is written twice. {@code watch} returns the next changes
 * (see {@link WatchResult}), and {@code watch-all} returns all changes up to the latest.
 */
public final class WatchCheck {
  private static final String WRITE = "write";
  private static final String WATCH_ALL = "watch-all";

  private final ObjectHistory history;
  private final CheckFindings findings;
  private final Violations violations;
  private final ChangeLog log;
  private final Leases leases;

  /** The revision that each operation created or, if read-only, observed. Absent if unknown. */
  private final Map<Integer, Long> revisionByOp = new HashMap<>();

  private WatchCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
    this.violations = new Violations(findings);
    this.log = new ChangeLog(history, violations);
    this.leases = new Leases(history, log);
  }

  public static CheckFindings run(ObjectHistory history) {
    if (WatchLogCheck.fits(history)) {
      return WatchLogCheck.run(history);
    }
    WatchCheck check = new WatchCheck(history);
    history.validateEach(
        "watch",
        List.of(WRITE, "txn", "range", "compact", "watch", WATCH_ALL),
        check::recordPossibleWrites);
    List<WatchResult> watches = check.checkWatches();
    watches.stream()
        .filter(watch -> history.f(watch.operation()).equals(WATCH_ALL))
        .forEach(check::checkFinalWatch);
    check.checkRealTime();
    check.checkResults(check.txnsAndRanges(), watches);
    check.checkLostWrites();
    return check.findings;
  }

  /** Checks only what watches received; they may end at any time, and keys may have leases. */
  public static CheckFindings runForWatchesOnly(ObjectHistory history) {
    WatchCheck check = new WatchCheck(history);
    history.operationsNamed("txn").forEach(check::recordPossibleWrites);
    for (WatchResult watch : check.checkWatches()) {
      // After a missed change, correct previous values would look wrong.
      if (check.violations.isEmpty()) {
        watch.checkKeys(history, check.log, check.violations);
      }
    }
    check.checkRealTime();
    return check.findings;
  }

  private List<Integer> txnsAndRanges() {
    return Stream.of("txn", "range")
        .flatMap(f -> history.okOperationsInCompletionOrder(f).stream())
        .toList();
  }

  /** Builds the change log, and returns the watches after it has compared them with it. */
  private List<WatchResult> checkWatches() {
    List<WatchResult> watches =
        history
            .operations()
            .filter(it -> history.isOk(it) && history.f(it).startsWith("watch"))
            .mapToObj(it -> WatchResult.parse(history, it))
            .toList();
    txnsAndRanges().forEach(this::recordChanges);
    watches.forEach(watch -> watch.changes().forEach(log::add));
    txnsAndRanges().forEach(this::recordReadValues);
    leases.addDeletions();
    watches.forEach(watch -> watch.check(history, log, violations));
    return watches;
  }

  private Call call(int operation) {
    return Call.of(history.operation(operation));
  }

  private void recordPossibleWrites(int operation) {
    if (history.f(operation).equals(WRITE)) {
      log.addPossibleWrite(operation, history.nonNullArgument(operation));
    } else if (history.f(operation).equals("txn")) {
      EtcdCalls.possiblePuts(call(operation))
          .forEach(put -> log.addPossibleWrite(operation, put.getValue()));
      leases.addPuts(operation);
      if (history.isUnknown(operation)) {
        EtcdCalls.possibleDeletes(call(operation))
            .forEach(key -> log.addPossibleDelete(operation, key));
      }
    }
  }

  private void recordChanges(int operation) {
    Call call = call(operation);
    long revision =
        EtcdCalls.revision(call)
            .orElseThrow(() -> history.badInput(operation, "the result has no \"revision\""));
    revisionByOp.put(operation, revision);
    log.addTransaction(
        operation,
        revision,
        EtcdCalls.knownChanges(call, lease -> leases.outlives(lease, operation)));
  }

  private void recordReadValues(int operation) {
    for (EtcdCalls.ObservedKey observed : EtcdCalls.observedKeys(call(operation))) {
      if (observed.value() != null) {
        log.add(new Change(operation, observed.modRevision(), observed.key(), observed.value()));
      }
    }
  }

  /**
   * Checks that the revision never decreases in real-time order, and that each change increases it.
   */
  private void checkRealTime() {
    Set<Integer> writers = new HashSet<>();
    for (long revision : log.revisions()) {
      log.changesAt(revision).stream()
          .flatMap(change -> log.writer(change).stream())
          .forEach(writer -> {
            writers.add(writer);
            revisionByOp.putIfAbsent(writer, revision);
          });
    }
    int opWithHighestRevision = -1; // among the operations completed so far
    for (int event : history.events()) {
      int operation = Events.operationOf(event);
      Long revision = revisionByOp.get(operation);
      long highestRevision = revisionByOp.getOrDefault(opWithHighestRevision, Long.MIN_VALUE);
      if (revision == null) {
        continue;
      }
      if (Events.isCompletion(event)) {
        if (history.isOk(operation) && revision > highestRevision) {
          opWithHighestRevision = operation;
        }
        continue;
      }
      boolean writeReusesRevision = revision == highestRevision && writers.contains(operation);
      if (revision < highestRevision || writeReusesRevision) {
        violations.add(
            Rule.REAL_TIME,
            Reason.format(
                "%s has revision %d, but %s, which began only when that had ended, %s revision"
                    + " %d.",
                history.describe(opWithHighestRevision),
                highestRevision,
                history.describe(operation),
                writers.contains(operation) ? "made" : "saw",
                revision),
            operation,
            opWithHighestRevision);
      }
    }
  }

  /** Checks each result against the change log, unless the operations disagree about that log. */
  private void checkResults(List<Integer> txnsAndRanges, List<WatchResult> watches) {
    if (txnsAndRanges.isEmpty() || violations.isViolated(Rule.ONE_HISTORY)) {
      return;
    }
    // If a watch missed a change, ignore all watches. Otherwise correct results would look wrong.
    boolean isAnyMissed =
        violations.isViolated(Rule.NONE_MISSED) || violations.isViolated(Rule.NO_DELETION_MISSED);
    LogReplay replay = new LogReplay(history, log, violations, isAnyMissed ? List.of() : watches);
    for (int operation : txnsAndRanges) {
      Call call = call(operation);
      EtcdCalls.observedKeys(call).forEach(observed -> checkNotStale(operation, observed));
      EtcdStore.allEntries(call).ifPresent(all -> checkAbsentKeys(operation, all.keySet()));
      boolean isReadOnly = EtcdCalls.knownChanges(call).isEmpty();
      if (isReadOnly) {
        replay.addRead(operation, EtcdCalls.readRevision(call).orElseThrow());
      }
    }
    int uncheckedCount = replay.run();
    // One result is always unchecked: the first full read, which sets the state.
    if (uncheckedCount == txnsAndRanges.size()) {
      findings.addDoubt(
          "Not checked against the model: begin with a range of {}, which reads all keys.");
    } else if (uncheckedCount > 1) {
      findings.addNote(
          "%,d of %,d results were checked only for stale values: no watch had passed their revisions."
              .formatted(uncheckedCount, txnsAndRanges.size()));
    }
  }

  private void checkNotStale(int operation, EtcdCalls.ObservedKey observed) {
    log.lastChange(observed.key(), observed.unchangedUntil())
        .filter(lastChange -> lastChange.revision() > observed.modRevision())
        .ifPresent(lastChange ->
            violations.report(
                Rule.RESULTS,
                "%s found %s unchanged from revision %d to %d, but %s.",
                history.describe(operation),
                observed.key(),
                observed.modRevision(),
                observed.unchangedUntil(),
                lastChange.describe(history)));
  }

  /** Checks that a read of all keys omits none that existed at its revision. */
  private void checkAbsentKeys(int read, Set<String> present) {
    long revision = Objects.requireNonNull(revisionByOp.get(read));
    log.keys().stream()
        .sorted()
        .filter(key -> !present.contains(key) && !log.mayBeDeleted(key, read))
        .flatMap(key -> log.lastChange(key, revision).stream())
        .filter(lastChange -> lastChange.value() != null)
        .findFirst()
        .ifPresent(lastChange ->
            violations.report(
                Rule.RESULTS,
                "%s did not find %s at revision %d, but %s.",
                history.describe(read),
                lastChange.key(),
                revision,
                lastChange.describe(history)));
  }

  /** Checks that a final watch received all transactions acknowledged before the watch began. */
  private void checkFinalWatch(WatchResult finalWatch) {
    long reachedRevision = finalWatch.lastRevision();
    log.revisions().tailSet(reachedRevision, /* inclusive= */ false).stream()
        .flatMap(revision -> log.transactionAt(revision).stream())
        .filter(txn -> history.precedes(txn, finalWatch.operation()))
        .findFirst()
        .ifPresent(txn ->
            violations.report(
                Rule.NONE_MISSED,
                "%s ended at revision %d, but %s had made revision %d before.",
                history.describe(finalWatch.operation()),
                reachedRevision,
                history.describe(txn),
                revisionByOp.get(txn)));
  }

  private void checkLostWrites() {
    List<Integer> finalWatches = history.okOperationsInCompletionOrder(WATCH_ALL);
    if (finalWatches.isEmpty()) {
      findings.addDoubt(
          "Not checked for lost changes: no final watch of all changes completed. After the last"
              + " write, record a watch from the first revision with the name \"watch-all\".");
      return;
    }
    if (history.okOperationsInCompletionOrder(WRITE).isEmpty()
        && history.okOperationsInCompletionOrder("txn").isEmpty()) {
      findings.addDoubt("Not checked for lost changes: no write was acknowledged.");
      return;
    }
    int finalWatch = Collections.max(finalWatches);
    history.okOperationsInCompletionOrder(WRITE).stream()
        .filter(write ->
            history.precedes(write, finalWatch)
                && !log.containsValue(history.nonNullArgument(write)))
        .findFirst()
        .ifPresent(write ->
            violations.add(
                Rule.NONE_MISSED,
                Reason.format(
                    "No watch ever got the value %s of %s, not even %s.",
                    history.nonNullArgument(write),
                    history.describe(write),
                    history.describe(finalWatch)),
                finalWatch,
                write));
  }
}
