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
import minos.check.proof.Reason;
import minos.model.Call;
import minos.model.EtcdCalls;
import minos.model.EtcdStore;

/**
 * Checks a store with revisions and watches: all operations show one log of changes, revisions
 * follow real time, each result is that of its revision, and every change arrives at a watch once
 * and in order.
 *
 * <p>{@code txn} and {@code range} are those of {@link EtcdStore}, and a {@code write} is a put
 * whose revision is not told. No value is written twice. {@code watch} returns the next changes,
 * see {@link WatchResult}, and {@code watch-all} those up to the last one.
 */
public final class WatchCheck {
  private static final String WRITE = "write";
  private static final String ALL = "watch-all";

  private final ObjectHistory part;
  private final CheckFindings findings;
  private final Violations violations;
  private final ChangeLog log;

  /**
   * The revision of each operation that has one: that of its change, or else the one that it saw.
   */
  private final Map<Integer, Long> revisions = new HashMap<>();

  private WatchCheck(ObjectHistory part) {
    this.part = part;
    this.findings = new CheckFindings(part);
    this.violations = new Violations(findings);
    this.log = new ChangeLog(part, violations);
  }

  public static CheckFindings of(ObjectHistory part) {
    WatchCheck check = new WatchCheck(part);
    part.each("watch", List.of(WRITE, "txn", "range", "compact", "watch", ALL), check::noteValues);
    List<Integer> results =
        Stream.of("txn", "range").flatMap(f -> part.okByEnd(f).stream()).toList();
    List<WatchResult> watches =
        part.operations()
            .filter(it -> part.isOk(it) && part.f(it).startsWith("watch"))
            .mapToObj(it -> WatchResult.of(part, it))
            .toList();
    results.forEach(check::learnChanges);
    watches.forEach(watch -> watch.changes().forEach(check.log::add));
    results.forEach(check::learnFound);
    watches.forEach(watch -> watch.check(part, check.log, check.violations));
    watches.stream()
        .filter(watch -> part.f(watch.operation()).equals(ALL))
        .forEach(check::checkEnd);
    check.checkRealTime();
    check.checkResults(results, watches);
    check.checkLost();
    return check.findings;
  }

  private Call call(int operation) {
    return Call.of(part.operation(operation));
  }

  private void noteValues(int operation) {
    if (part.f(operation).equals(WRITE)) {
      log.mayWrite(operation, part.element(operation));
    } else if (part.f(operation).equals("txn")) {
      EtcdCalls.puts(call(operation)).forEach(put -> log.mayWrite(operation, put.getValue()));
      if (part.isUnknown(operation)) {
        EtcdCalls.deletes(call(operation)).forEach(key -> log.mayDelete(operation, key));
      }
    }
  }

  private void learnChanges(int operation) {
    Call call = call(operation);
    long revision =
        EtcdCalls.revision(call)
            .orElseThrow(() -> part.wrong(operation, "the result has no \"revision\""));
    revisions.put(operation, revision);
    log.addAll(operation, revision, EtcdCalls.changes(call));
  }

  private void learnFound(int operation) {
    for (EtcdCalls.Found found : EtcdCalls.found(call(operation))) {
      if (found.value() != null) {
        log.add(new Change(operation, found.revision(), found.key(), found.value()));
      }
    }
  }

  /**
   * An operation that begins after another has ended has no lower revision; a change has a higher
   * one.
   */
  private void checkRealTime() {
    Set<Integer> changes = new HashSet<>();
    for (long revision : log.revisions()) {
      log.at(revision).stream()
          .flatMap(change -> log.writer(change).stream())
          .forEach(writer -> {
            changes.add(writer);
            revisions.putIfAbsent(writer, revision);
          });
    }
    int highest = -1;
    for (int event : part.events()) {
      int operation = event >> 1;
      Long revision = revisions.get(operation);
      long reached = revisions.getOrDefault(highest, Long.MIN_VALUE);
      if (revision == null) {
        continue;
      }
      if ((event & 1) == 1) {
        highest = part.isOk(operation) && revision > reached ? operation : highest;
      } else if (revision < reached || (revision == reached && changes.contains(operation))) {
        violations.add(
            Violations.Rule.REAL_TIME,
            Reason.of(
                    "%s has revision %d, but %s, which began only when that had ended, %s revision"
                        + " %d.")
                .formatted(
                    part.describe(highest),
                    reached,
                    part.describe(operation),
                    changes.contains(operation) ? "made" : "saw",
                    revision),
            operation,
            highest);
      }
    }
  }

  private void checkResults(List<Integer> results, List<WatchResult> watches) {
    if (results.isEmpty() || violations.has(Violations.Rule.ONE_HISTORY)) {
      return;
    }
    // A watch that has missed a change would make right results look wrong.
    boolean isAnyMissed =
        violations.has(Violations.Rule.NONE_MISSED)
            || violations.has(Violations.Rule.NO_DELETION_MISSED);
    LogReplay replay = new LogReplay(part, log, violations, isAnyMissed ? List.of() : watches);
    for (int operation : results) {
      Call call = call(operation);
      EtcdCalls.found(call).forEach(found -> checkLatest(operation, found));
      EtcdStore.allEntries(call).ifPresent(all -> checkAbsent(operation, all.keySet()));
      if (EtcdCalls.changes(call).isEmpty()) {
        replay.read(operation, EtcdCalls.readAt(call).orElseThrow());
      }
    }
    int unchecked = replay.run();
    // The first read of all keys has nothing to be compared with.
    if (unchecked == results.size()) {
      findings.unsure(
          "Not checked against the model: begin with a range of {}, which reads all keys.");
    } else if (unchecked > 1) {
      findings.note(
          "%,d of %,d results were checked only for stale values: no watch had passed their revisions."
              .formatted(unchecked, results.size()));
    }
  }

  private void checkLatest(int operation, EtcdCalls.Found found) {
    log.last(found.key(), found.until())
        .filter(last -> last.revision() > found.revision())
        .ifPresent(last ->
            violations.add(
                Violations.Rule.RESULTS,
                Reason.of("%s found %s unchanged from revision %d to %d, but %s.")
                    .formatted(
                        part.describe(operation),
                        found.key(),
                        found.revision(),
                        found.until(),
                        last.describe(part)),
                operation,
                last.source()));
  }

  private void checkAbsent(int read, Set<String> present) {
    long revision = Objects.requireNonNull(revisions.get(read));
    log.keys().stream()
        .sorted()
        .filter(key -> !present.contains(key) && !log.mayBeDeleted(key, read))
        .flatMap(key -> log.last(key, revision).stream())
        .filter(last -> last.value() != null)
        .findFirst()
        .ifPresent(last ->
            violations.add(
                Violations.Rule.RESULTS,
                Reason.of("%s did not find %s at revision %d, but %s.")
                    .formatted(part.describe(read), last.key(), revision, last.describe(part)),
                read,
                last.source()));
  }

  /** A final watch must reach each transaction that was acknowledged before it began. */
  private void checkEnd(WatchResult all) {
    long reached = all.reached(all.changes().size());
    log.revisions().tailSet(reached, false).stream()
        .flatMap(revision -> log.owner(revision).stream())
        .filter(owner -> part.completed(owner) < part.invoked(all.operation()))
        .findFirst()
        .ifPresent(owner ->
            violations.add(
                Violations.Rule.NONE_MISSED,
                Reason.of("%s ended at revision %d, but %s had made revision %d before.")
                    .formatted(
                        part.describe(all.operation()),
                        reached,
                        part.describe(owner),
                        revisions.get(owner)),
                all.operation(),
                owner));
  }

  private void checkLost() {
    List<Integer> last = part.okByEnd(ALL);
    if (last.isEmpty() || (part.okByEnd(WRITE).isEmpty() && part.okByEnd("txn").isEmpty())) {
      findings.unsure(
          "Not checked for lost changes: "
              + (last.isEmpty()
                  ? "no final watch of all changes completed."
                  : "no write was acknowledged."));
      return;
    }
    int all = Collections.max(last);
    part.okByEnd(WRITE).stream()
        .filter(write -> part.completed(write) < part.invoked(all) && !log.has(part.element(write)))
        .findFirst()
        .ifPresent(write ->
            violations.add(
                Violations.Rule.NONE_MISSED,
                Reason.of("No watch ever got the value %s of %s, not even %s.")
                    .formatted(part.element(write), part.describe(write), part.describe(all)),
                all,
                write));
  }
}
