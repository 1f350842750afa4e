package minos.check.aggregate.revision;

import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The state of one key at one revision, as an operation observed it.
 *
 * @param observer the index of the observing operation in the {@link ObjectHistory}
 * @param key empty if the store does not report the key
 * @param value null for a deletion
 */
record Change(int observer, long revision, String key, @Nullable Object value) {
  /**
   * Describes the change, such as {@code process 3's watch (ops 12-17) got the value 5 of a at
   * revision 8}.
   */
  Reason describe(ObjectHistory history) {
    return Reason.format(
        "%s %s %s%s at revision %d",
        history.describe(observer),
        ChangeLog.isWrite(history.f(observer)) ? "has" : "got",
        value == null ? "the deletion" : "the value " + value,
        key.isEmpty() ? "" : " of " + key,
        revision);
  }
}
