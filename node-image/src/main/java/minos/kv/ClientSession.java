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
  private long acknowledgedUpTo;
  private long lastUsedNanos;

  ClientSession(int repliesMax) {
    this.repliesMax = repliesMax;
  }

  /** Removes all replies up to this sequence number, because the client has received them. */
  void acknowledge(long upTo) {
    if (upTo > acknowledgedUpTo) {
      acknowledgedUpTo = upTo;
      replies.headMap(upTo + 1).clear();
    }
  }

  /**
   * Whether this sequence number was already executed or acknowledged, and so must not run again.
   */
  boolean wasExecutedOrAcknowledged(long sequence) {
    return sequence <= acknowledgedUpTo || replies.containsKey(sequence);
  }

  /**
   * The reply to the first execution; empty if the change was never executed, or if the reply was
   * removed.
   */
  Optional<Reply> replyTo(long sequence) {
    return Optional.ofNullable(replies.get(sequence));
  }

  void storeReply(long sequence, Reply reply) {
    if (sequence > acknowledgedUpTo) {
      replies.put(sequence, reply);
      if (replies.size() > repliesMax) {
        acknowledge(replies.firstKey());
      }
    }
  }

  /** Records the time of the client's latest request. */
  void touch(long timeNanos) {
    lastUsedNanos = timeNanos;
  }

  /** The time of the client's last request, according to the time stamps in the log. */
  long lastUsedNanos() {
    return lastUsedNanos;
  }

  void encode(Encoder encoder) {
    encoder.varint(lastUsedNanos).varint(acknowledgedUpTo).varint(replies.size());
    replies.forEach((sequence, reply) -> {
      encoder.varint(sequence);
      StoreCodecs.REPLY.encode(reply, encoder);
    });
  }

  static ClientSession decode(Decoder decoder, int repliesMax) throws MalformedBytesException {
    ClientSession session = new ClientSession(repliesMax);
    session.lastUsedNanos = decoder.varint();
    session.acknowledgedUpTo = decoder.varint();
    int count = decoder.readCount();
    for (int i = 0; i < count; i++) {
      session.replies.put(decoder.varint(), StoreCodecs.REPLY.decode(decoder));
    }
    return session;
  }
}
