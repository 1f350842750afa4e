package minos.client.socket;

import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.kv.Command;
import minos.kv.TimestampedCommand;
import minos.raft.Entry;
import minos.raft.Membership;
import minos.raft.MembershipCodec;

/**
 * An entry of the replicated log, decoded for users of the client. A command that was retried
 * appears more than once, with the same session and sequence number; the store has executed only
 * the first.
 *
 * @param lsn log sequence number: the index, from 1, without gaps
 * @param command the command; empty for entries of the protocol itself
 * @param membership the members from this entry on, if the entry changes them
 */
public record DecodedLogEntry(
    long lsn,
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
