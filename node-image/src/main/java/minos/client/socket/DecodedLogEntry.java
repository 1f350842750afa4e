package minos.client.socket;

import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.kv.Command;
import minos.kv.TimestampedCommand;
import minos.raft.Entry;
import minos.raft.Membership;
import minos.raft.MembershipCodec;

/**
 * A decoded entry of the replicated log. A retried command appears several times with the same
 * session and sequence number; only the first was executed.
 *
 * @param index the log index: from 1, without gaps
 * @param command empty for Raft's internal entries
 * @param membership the new membership, if the entry changes it
 */
public record DecodedLogEntry(
    long index,
    long term,
    Entry.Kind kind,
    Optional<Command> command,
    Optional<Membership> membership) {
  /**
   * Decodes a log entry.
   *
   * @throws MalformedBytesException if a newer version wrote the entry
   */
  public static DecodedLogEntry of(Entry entry) throws MalformedBytesException {
    Optional<Command> command =
        entry.kind() == Entry.Kind.COMMAND
            ? Optional.of(TimestampedCommand.decode(entry.payload()).command())
            : Optional.empty();
    Optional<Membership> membership =
        entry.kind() == Entry.Kind.MEMBERSHIP
            ? Optional.of(MembershipCodec.decode(entry.payload()))
            : Optional.empty();
    return new DecodedLogEntry(entry.index(), entry.term(), entry.kind(), command, membership);
  }
}
