package minos.kv;

import minos.bytes.Codec;
import minos.bytes.MalformedBytesException;
import minos.bytes.RecordLayout;
import minos.raft.Payload;

/**
 * A logged command with the leader's timestamp, so that all servers expire the same sessions (Raft
 * dissertation §6.3).
 *
 * @param timeNanos cluster time when the leader accepted the command; not negative
 */
public record TimestampedCommand(long timeNanos, Command command) {

  private static final Codec<TimestampedCommand> CODEC =
      RecordLayout.of(TimestampedCommand.class, "timeNanos command", StoreCodecs.COMMAND);

  public Payload encode() {
    return new Payload(CODEC.toBytes(this));
  }

  /**
   * Decodes exactly one command.
   *
   * @throws MalformedBytesException if bytes are invalid or left over
   */
  public static TimestampedCommand decode(Payload payload) throws MalformedBytesException {
    return CODEC.fromBytes(payload.bytes());
  }
}
