package minos.check.aggregate.revision;

import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * What an operation has shown of one key at one revision.
 *
 * @param source the operation
 * @param key empty if the store does not tell it
 * @param value null for a deletion
 */
record Change(int source, long revision, String key, @Nullable Object value) {
  /** Such as {@code process 3's watch (ops 12-17) got the value 5 of a at revision 8}. */
  Reason describe(ObjectHistory part) {
    return Reason.of("%s %s %s%s at revision %d")
        .formatted(
            part.describe(source),
            ChangeLog.isWrite(part.f(source)) ? "has" : "got",
            value == null ? "the deletion" : "the value " + value,
            key.isEmpty() ? "" : " of " + key,
            revision);
  }
}
