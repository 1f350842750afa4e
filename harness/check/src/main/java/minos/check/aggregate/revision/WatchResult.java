package minos.check.aggregate.revision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * What a watch has returned: <code>{"after": 7, "changes": [[8, value, key], [9, null, key], [12]]}
 * </code> is a put, a deletion, and the notice that all changes up to revision 12 have been sent.
 * The key may be missing if there are no deletions. {@code "start"} is the {@code "after"} with
 * which the store was asked, if that was earlier in the same stream.
 *
 * @param changes in the order in which they came
 */
record WatchResult(
    int operation, long start, long after, List<Change> changes, List<Progress> notices) {
  /**
   * @param position how many changes came before it
   */
  record Progress(long revision, int position) {}

  static WatchResult of(ObjectHistory part, int operation) {
    if (!(part.result(operation) instanceof Map<?, ?> fields
        && fields.get("after") instanceof Long after
        && fields.get("changes") instanceof List<?> entries)) {
      throw part.wrong(
          operation,
          "a watch returns the revision \"after\" and \"changes\", not " + part.result(operation));
    }
    List<Change> changes = new ArrayList<>();
    List<Progress> notices = new ArrayList<>();
    for (Object each : entries) {
      if (!(each instanceof List<?> entry
              && !entry.isEmpty()
              && entry.getFirst() instanceof Long revision)
          || (entry.size() == 2 && entry.getLast() == null)
          || entry.size() > 3) {
        throw part.wrong(
            operation, "a change is [revision, value] or [revision, value, key], not " + each);
      }
      if (entry.size() == 1) {
        notices.add(new Progress(revision, changes.size()));
      } else {
        changes.add(
            new Change(
                operation,
                revision,
                entry.size() == 3 ? String.valueOf(entry.getLast()) : "",
                entry.get(1)));
      }
    }
    return new WatchResult(
        operation,
        fields.get("start") instanceof Long start ? start : Long.MIN_VALUE,
        after,
        changes,
        notices);
  }

  /** The revision that it had reached after so many changes. */
  long reached(int count) {
    return count == 0 ? after : changes.get(count - 1).revision();
  }

  /** Checks that it has got each change of the log once and in order, and no notice too early. */
  void check(ObjectHistory part, ChangeLog log, Violations violations) {
    Set<String> keys = new HashSet<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      long position = reached(i);
      if (i == 0 || change.revision() != position) {
        keys.clear();
      }
      if (change.revision() <= start) {
        violations.add(
            Violations.Rule.NOT_BEFORE_START,
            Reason.of("%s, although it had asked for the changes after revision %d.")
                .formatted(change.describe(part), start),
            operation);
        return;
      }
      if (change.revision() <= after || change.revision() < position || !keys.add(change.key())) {
        violations.add(
            Violations.Rule.ONCE_IN_ORDER,
            Reason.of("%s after revision %d: again, or out of order.")
                .formatted(change.describe(part), position),
            operation);
        return;
      }
      boolean endsRevision = i + 1 == changes.size() || reached(i + 2) != change.revision();
      log.first(position, change.revision() - 1)
          .or(() ->
              log.at(change.revision()).stream()
                  .filter(it -> endsRevision && !keys.contains(it.key()))
                  .findFirst())
          .ifPresent(missed ->
              violations.add(
                  missed.value() == null
                      ? Violations.Rule.NO_DELETION_MISSED
                      : Violations.Rule.NONE_MISSED,
                  Reason.of("%s right after revision %d, but %s: it has missed that change.")
                      .formatted(change.describe(part), position, missed.describe(part)),
                  operation,
                  missed.source()));
    }
    notices.forEach(notice -> check(notice, part, log, violations));
  }

  private void check(Progress notice, ObjectHistory part, ChangeLog log, Violations violations) {
    long position = reached(notice.position());
    Reason told =
        Reason.of("%s was told at revision %d that it had all changes up to revision %d")
            .formatted(part.describe(operation), position, notice.revision());
    if (notice.revision() < position) {
      violations.add(
          Violations.Rule.PROGRESS_FORWARD,
          Reason.of(told, ": its progress goes back."),
          operation);
    }
    log.first(position, notice.revision())
        .ifPresent(missed ->
            violations.add(
                Violations.Rule.PROGRESS_AFTER_CHANGES,
                Reason.of("%s, but %s.").formatted(told, missed.describe(part)),
                operation,
                missed.source()));
  }
}
