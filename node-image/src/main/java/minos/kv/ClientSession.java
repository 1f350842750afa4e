package minos.kv;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/**
 * Caches the replies to a client's recent changes, for retries. On overflow, the lowest sequence
 * numbers are removed, as if the client had acknowledged them.
 */
final class ClientSession {
  private final int repliesMax;
  private final SortedMap<Long, Reply> replies = new TreeMap<>();
  private long acknowledged;
  private long lastUsedNanos;

  ClientSession(int repliesMax) {
    this.repliesMax = repliesMax;
  }

  /** Removes all replies up to this sequence number, because the client has received them. */
  void acknowledge(long upTo) {
    if (upTo > acknowledged) {
      acknowledged = upTo;
      replies.headMap(upTo + 1).clear();
    }
  }

  /**
   * Whether the change with this number must not be executed: it was executed before, or its client
   * will not retry it.
   */
  boolean isFinished(long sequence) {
    return sequence <= acknowledged || replies.containsKey(sequence);
  }

  /**
   * The reply to the first execution; empty if the change was never executed, or if the reply was
   * removed.
   */
  Optional<Reply> replyTo(long sequence) {
    return Optional.ofNullable(replies.get(sequence));
  }

  void storeReply(long sequence, Reply reply) {
    if (sequence > acknowledged) {
      replies.put(sequence, reply);
      if (replies.size() > repliesMax) {
        acknowledge(replies.firstKey());
      }
    }
  }

  /** Records the time of a request of the client. */
  void touch(long timeNanos) {
    lastUsedNanos = timeNanos;
  }

  /** The time of the client's last request, according to the time stamps in the log. */
  long lastUsedNanos() {
    return lastUsedNanos;
  }

  void encode(Encoder to) {
    to.varint(lastUsedNanos).varint(acknowledged).varint(replies.size());
    replies.forEach((sequence, reply) -> StoreCodecs.REPLY.encode(reply, to.varint(sequence)));
  }

  static ClientSession decode(Decoder from, int repliesMax) throws MalformedBytesException {
    ClientSession session = new ClientSession(repliesMax);
    session.lastUsedNanos = from.varint();
    session.acknowledged = from.varint();
    int count = from.count();
    for (int i = 0; i < count; i++) {
      session.replies.put(from.varint(), StoreCodecs.REPLY.decode(from));
    }
    return session;
  }
}
