package minos.kv;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/**
 * The sessions of all clients. A session expires after a minute without requests. The time comes
 * from the log, so all servers expire it at the same entry. At the session limit, a new session
 * evicts the least recently used. Commands of an expired session are answered with {@link
 * Reply.NoSession}. Locks belong to named owners, not to sessions, so they outlive a session.
 */
final class ClientSessions {
  /**
   * The maximum number of sessions. All limits here affect the replicated state, so they must be
   * equal on all servers.
   */
  static final int SESSIONS_MAX = 10_000;

  /** How many replies a session keeps, to answer retried commands without executing them again. */
  static final int REPLIES_PER_SESSION_MAX = 1_000;

  static final long EXPIRY_NANOS = 60_000_000_000L;

  private final int sessionsMax;
  private final int repliesMax;

  private long timeNanos;

  /**
   * The ids of expired sessions that {@link #drainExpired} has not returned yet; not part of the
   * replicated state.
   */
  private final List<Long> expiredIds = new ArrayList<>();

  /**
   * The sessions by id, in LRU order. The order is replicated state: it decides which session is
   * evicted.
   */
  private final LinkedHashMap<Long, ClientSession> byId =
      new LinkedHashMap<>(
          /* initialCapacity= */ 16, /* loadFactor= */ 0.75f, /* accessOrder= */ true);

  /**
   * Creates an empty session table.
   *
   * @param sessionsMax the maximum number of sessions; at least 1
   * @param repliesMax the maximum number of replies per session; at least 1
   */
  ClientSessions(int sessionsMax, int repliesMax) {
    this.sessionsMax = sessionsMax;
    this.repliesMax = repliesMax;
  }

  int size() {
    return byId.size();
  }

  /** Removes and returns the ids of sessions that have expired since the last call. */
  List<Long> drainExpired() {
    List<Long> drained = List.copyOf(expiredIds);
    expiredIds.clear();
    return drained;
  }

  /** Advances the time and expires idle sessions. Older timestamps never move the time back. */
  void advanceTimeTo(long nanos) {
    timeNanos = Math.max(timeNanos, nanos);
    while (!byId.isEmpty()
        && timeNanos - byId.firstEntry().getValue().lastUsedNanos() >= EXPIRY_NANOS) {
      expiredIds.add(byId.pollFirstEntry().getKey());
    }
  }

  ClientSession open(long id) {
    ClientSession session = new ClientSession(repliesMax);
    session.touch(timeNanos);
    byId.put(id, session);
    if (byId.size() > sessionsMax) {
      expiredIds.add(byId.pollFirstEntry().getKey());
    }
    return session;
  }

  /** Finds a session and marks it as the most recently used. */
  Optional<ClientSession> findAndMarkUsed(long id) {
    return Optional.ofNullable(byId.get(id)); // the map is access-ordered
  }

  /** The current time, according to the time stamps in the log. */
  long timeNanos() {
    return timeNanos;
  }

  void encode(Encoder encoder) {
    encoder.varint(timeNanos).varint(byId.size());
    byId.forEach((id, session) -> {
      encoder.varint(id);
      session.encode(encoder);
    });
  }

  /** The sessions, the least recently used first. */
  Map<Long, ClientSession> inLruOrder() {
    return Collections.unmodifiableMap(byId);
  }

  /** Adds a session from a snapshot, as the most recently used. */
  void restore(long id, Decoder decoder) throws MalformedBytesException {
    byId.put(id, ClientSession.decode(decoder, repliesMax));
  }

  /**
   * Caches the replies to a client's recent changes, for retries. On overflow, the lowest sequence
   * numbers are removed, as if the client had acknowledged them.
   */
  static final class ClientSession {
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
}
