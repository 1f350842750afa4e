package minos.check.aggregate.revision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.revision.Violations.Rule;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The result of a watch: a subscription to a store's changes, as in etcd. For example, <code>
 * {"after": 7, "changes": [[8, value, key], [9, null, key], [12]]}</code> holds a put, a deletion,
 * and a progress notification for revision 12. The key is optional if there are no deletions. A
 * watch that continues the stream of earlier watch operations also has {@code "start"}: the {@code
 * "after"} of the first of them.
 *
 * @param operation the watch's number in the history
 * @param keys the keys that the argument selects by {@code "key"} or {@code "prefix"}; otherwise
 *     all
 * @param streamStart the field {@code "start"}; {@code Long.MIN_VALUE} if it is absent
 * @param baseRevision the field {@code "after"}: the revision that the changes follow
 * @param changes the changes in order of arrival
 */
record WatchResult(
    int operation,
    Predicate<String> keys,
    long streamStart,
    long baseRevision,
    List<Change> changes,
    List<Progress> notifications) {
  /**
   * A progress notification.
   *
   * @param position the number of changes that arrived before it
   */
  record Progress(long revision, int position) {}

  static WatchResult parse(ObjectHistory history, int operation) {
    if (!(history.result(operation) instanceof Map<?, ?> fields
        && fields.get("after") instanceof Long after
        && fields.get("changes") instanceof List<?> entries)) {
      throw history.badInput(
          operation,
          "a watch returns the revision \"after\" and \"changes\", not "
              + history.result(operation));
    }
    List<Change> changes = new ArrayList<>();
    List<Progress> notifications = new ArrayList<>();
    for (Object each : entries) {
      if (!(each instanceof List<?> entry
          && hasEntryShape(entry)
          && entry.getFirst() instanceof Long revision)) {
        throw history.badInput(
            operation, "a change is [revision, value] or [revision, value, key], not " + each);
      }
      boolean isProgressNotification = entry.size() == 1;
      if (isProgressNotification) {
        notifications.add(new Progress(revision, changes.size()));
      } else {
        String key = entry.size() == 3 ? String.valueOf(entry.getLast()) : "";
        changes.add(new Change(operation, revision, key, entry.get(1)));
      }
    }
    long streamStart = fields.get("start") instanceof Long start ? start : Long.MIN_VALUE;
    return new WatchResult(
        operation, keysOf(history.argument(operation)), streamStart, after, changes, notifications);
  }

  private static Predicate<String> keysOf(@Nullable Object argument) {
    Map<?, ?> fields = argument instanceof Map<?, ?> map ? map : Map.of();
    if (fields.get("key") instanceof String only) {
      return only::equals;
    }
    return key -> !(fields.get("prefix") instanceof String prefix) || key.startsWith(prefix);
  }

  private static boolean hasEntryShape(List<?> entry) {
    boolean isDeletionWithoutKey = entry.size() == 2 && entry.getLast() == null;
    return !entry.isEmpty() && entry.size() <= 3 && !isDeletionWithoutKey;
  }

  /** The revision that the watch had reached after all its changes. */
  long lastRevision() {
    return revisionAfter(changes.size());
  }

  /** The revision that the watch had reached after its first {@code count} changes. */
  long revisionAfter(int count) {
    return count == 0 ? baseRevision : changes.get(count - 1).revision();
  }

  /**
   * Checks that the watch received each change once and in order, and that no progress notification
   * overtook a change.
   */
  void check(ObjectHistory history, ChangeLog log, Violations violations) {
    Set<String> keysInRevision = new HashSet<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      long reachedRevision = revisionAfter(i);
      if (i == 0 || change.revision() != reachedRevision) {
        keysInRevision.clear();
      }
      if (change.revision() <= streamStart) {
        violations.report(
            Rule.NOT_BEFORE_START,
            "%s, although it had asked for the changes after revision %d.",
            change.describe(history),
            streamStart);
        return;
      }
      boolean goesBack = change.revision() <= baseRevision || change.revision() < reachedRevision;
      boolean isDuplicate = !keysInRevision.add(change.key());
      if (goesBack || isDuplicate) {
        violations.report(
            Rule.ONCE_IN_ORDER,
            "%s after revision %d: duplicate or out of order.",
            change.describe(history),
            reachedRevision);
        return;
      }
      boolean endsRevision =
          i + 1 == changes.size() || changes.get(i + 1).revision() != change.revision();
      // Look for a skipped revision, or else for a skipped key of the revision that ends here.
      log.firstChangeBetween(reachedRevision, change.revision() - 1, keys)
          .or(() ->
              log.changesAt(change.revision()).stream()
                  .filter(it ->
                      endsRevision && keys.test(it.key()) && !keysInRevision.contains(it.key()))
                  .findFirst())
          .ifPresent(missed ->
              violations.report(
                  missed.value() == null ? Rule.NO_DELETION_MISSED : Rule.NONE_MISSED,
                  "%s right after revision %d, but %s: it has missed that change.",
                  change.describe(history),
                  reachedRevision,
                  missed.describe(history)));
    }
    notifications.forEach(notification -> checkProgress(notification, history, log, violations));
  }

  /**
   * Checks that each change has a selected key, and fits its entry in the field {@code "before"},
   * which may say whether the key {@code "exists"} before it, and with which {@code "value"}.
   */
  void checkKeys(ObjectHistory history, ChangeLog log, Violations violations) {
    List<?> claims =
        history.result(operation) instanceof Map<?, ?> fields
                && fields.get("before") instanceof List<?> list
            ? list
            : List.of();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      if (!keys.test(change.key())) {
        violations.report(
            Rule.RESULTS, "%s, but had not asked for that key.", change.describe(history));
      }
      Optional<Change> last = log.lastChange(change.key(), change.revision() - 1);
      // Before the stream began, there may be changes that nobody saw. Revision 1 is empty.
      boolean isKnown = last.map(Change::revision).orElse(1L) >= streamStart;
      if (isKnown && i < claims.size() && claims.get(i) instanceof Map<?, ?> claim) {
        Object value = last.map(Change::value).orElse(null);
        if (Objects.equals(claim.get("exists"), value == null)
            || (claim.containsKey("value") && !Objects.equals(claim.get("value"), value))) {
          violations.report(
              Rule.RESULTS,
              "%s with the previous state %s, but the key %s.",
              change.describe(history),
              claim,
              value == null ? "did not exist" : "had the value " + value);
        }
      }
    }
  }

  private void checkProgress(
      Progress notification, ObjectHistory history, ChangeLog log, Violations violations) {
    long reachedRevision = revisionAfter(notification.position());
    Reason description =
        Reason.format(
            "%s was told at revision %d that it had all changes up to revision %d",
            history.describe(operation), reachedRevision, notification.revision());
    if (notification.revision() < reachedRevision) {
      violations.report(Rule.PROGRESS_FORWARD, "%s: its progress goes back.", description);
    }
    log.firstChangeBetween(reachedRevision, notification.revision(), keys)
        .ifPresent(missed ->
            violations.report(
                Rule.PROGRESS_AFTER_CHANGES, "%s, but %s.", description, missed.describe(history)));
  }
}
