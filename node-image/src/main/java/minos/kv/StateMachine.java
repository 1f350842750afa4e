package minos.kv;

import java.util.List;
import java.util.Optional;
import minos.bytes.Encoder;
import minos.kv.ClientSessions.ClientSession;
import minos.kv.Command.Change;
import minos.kv.Command.InSession;
import minos.kv.Command.OpenSession;
import minos.raft.Assertion;
import minos.raft.ClientRules;
import minos.raft.RaftRules;

/** The replicated state machine: stored objects and client sessions. */
public final class StateMachine {
  private final RaftRules rules;
  private final NamedObjects store;
  private final ClientSessions sessions;
  private long appliedIndex;

  /** Told about each change in advance, so that it can still encode the old state. */
  private Optional<SnapshotEncoder> activeSnapshot = Optional.empty();

  public StateMachine(RaftRules rules) {
    this(
        rules,
        new ClientSessions(ClientSessions.SESSIONS_MAX, ClientSessions.REPLIES_PER_SESSION_MAX));
  }

  StateMachine(RaftRules rules, ClientSessions sessions) {
    this(rules, new NamedObjects(), sessions, /* appliedIndex= */ 0);
  }

  /** Restores a state machine from a snapshot. */
  StateMachine(RaftRules rules, NamedObjects store, ClientSessions sessions, long appliedIndex) {
    this.rules = rules;
    this.store = store;
    this.sessions = sessions;
    this.appliedIndex = appliedIndex;
  }

  /**
   * Begins a snapshot of the current state, and invalidates any unfinished one. Commands may be
   * applied meanwhile.
   */
  public SnapshotEncoder beginSnapshot() {
    SnapshotEncoder encoder = new SnapshotEncoder(appliedIndex, store.objects(), sessions, rules);
    activeSnapshot = Optional.of(encoder);
    return encoder;
  }

  /**
   * Applies the next committed command.
   *
   * @param index its log index, which also becomes the id of a newly opened session
   * @return the reply, cached if this is a retry. {@link Reply.NoSession} if the session is unknown
   *     or the sequence number is one whose reply the client has acknowledged
   */
  public Reply apply(long index, Command command) {
    if (rules.stopsOnViolation()) {
      Assertion.that(
          index > appliedIndex, "entries must be applied in log order", index, appliedIndex);
    }
    appliedIndex = index;
    return switch (command) {
      case OpenSession() -> {
        sessions.open(index);
        yield new Reply.SessionOpened(index);
      }
      case InSession(long sessionId, long sequence, long acknowledgedUpTo, Change change) ->
          sessions
              .findAndMarkUsed(sessionId)
              .or(() -> tryRecreateSession(sessionId))
              .map(session -> executeOnce(sessionId, session, sequence, acknowledgedUpTo, change))
              .orElseGet(Reply.NoSession::new);
    };
  }

  /** Advances the time to a timestamp from the log, so that sessions may expire. */
  public void advanceTimeTo(long timeNanos) {
    sessions.advanceTimeTo(timeNanos);
  }

  /** The current time, according to the time stamps in the log. */
  public long timeNanos() {
    return sessions.timeNanos();
  }

  /** Empty under correct rules; only a flaw (a planted bug) recreates an expired session. */
  private Optional<ClientSession> tryRecreateSession(long sessionId) {
    return rules.recreatesExpiredSessions()
        ? Optional.of(sessions.open(sessionId))
        : Optional.empty();
  }

  /** Classifies a change for the flaws that execute only some kinds of retries again. */
  private static ClientRules.Nature changeKind(Change change) {
    return switch (change) {
      case Change.CompareAndSet cas -> ClientRules.Nature.COMPARES;
      case StoredQueue.Pop pop -> ClientRules.Nature.TAKES;
      case StoredRegister.Change register -> ClientRules.Nature.OTHER;
      case StoredCounter.Add add -> ClientRules.Nature.OTHER;
      case StoredSet.Change set -> ClientRules.Nature.OTHER;
      case StoredList.Append append -> ClientRules.Nature.OTHER;
      case StoredQueue.Change queue -> ClientRules.Nature.OTHER;
      case StoredLock.Change lock -> ClientRules.Nature.OTHER;
      case ListTransaction transaction -> ClientRules.Nature.OTHER;
    };
  }

  /**
   * Predicts the reply to a register change from the current state. The real reply may differ if
   * other commands are applied first.
   */
  public Optional<Reply> predictReply(Command command) {
    if (!(command instanceof InSession inSession)
        || !(inSession.change() instanceof StoredRegister.Change change)) {
      return Optional.empty();
    }
    return switch (change) {
      case Change.CompareAndSet(String key, String expected, String value) -> {
        Reply current = query(new StateQuery.Get(key));
        boolean matches = current.equals(new Reply.Value(Optional.of(expected)));
        yield Optional.of(new Reply.Swapped(matches));
      }
      case Change.Put put -> Optional.of(new Reply.Done());
      case Change.Delete delete -> Optional.of(new Reply.Done());
    };
  }

  /**
   * Executes a change once: a retry gets the first reply "without re-executing the request" (Raft
   * paper, §8).
   */
  private Reply executeOnce(
      long sessionId, ClientSession session, long sequence, long acknowledgedUpTo, Change change) {
    activeSnapshot.ifPresent(encoder -> encoder.beforeSessionUse(sessionId, session));
    session.touch(sessions.timeNanos());
    session.acknowledge(acknowledgedUpTo);
    boolean isRetry = session.wasExecutedOrAcknowledged(sequence);
    if (!rules.mayExecute(isRetry, changeKind(change))) {
      return session.replyTo(sequence).orElseGet(Reply.NoSession::new);
    }
    activeSnapshot.ifPresent(encoder -> store.affectedNames(change).forEach(encoder::beforeChange));
    Reply reply = store.execute(change);
    session.storeReply(sequence, reply);
    return reply;
  }

  /** Answers a query from the current state. */
  public Reply query(StateQuery query) {
    return store.query(query);
  }

  /** The number of client sessions. */
  public int sessionCount() {
    return sessions.size();
  }

  /** Removes and returns the sessions that have expired since the last call, for the event log. */
  public List<Long> drainExpiredSessions() {
    return sessions.drainExpired();
  }

  /**
   * Computes a digest of the state, which is equal on all servers that have applied the same
   * entries.
   */
  public long digest() {
    return StateDigest.of(store, sessions);
  }

  /** Computes a 64-bit FNV-1a digest of the state machine: its objects and client sessions. */
  static final class StateDigest {
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private long hash = FNV_OFFSET_BASIS;

    private StateDigest() {}

    static long of(NamedObjects store, ClientSessions sessions) {
      StateDigest digest = new StateDigest();
      store
          .objects()
          .forEach((name, object) -> {
            Encoder bytes = new Encoder().string(name).octet(object.kind().code());
            object.encode(bytes);
            digest.add(bytes.toBytes());
          });
      Encoder bytes = new Encoder();
      sessions.encode(bytes);
      digest.add(bytes.toBytes());
      return digest.hash;
    }

    /** Mixes in the length, as four bytes, and then the content. */
    private void add(byte[] bytes) {
      for (int shift = 0; shift < 32; shift += 8) {
        mix((bytes.length >>> shift) & 0xFF);
      }
      for (byte b : bytes) {
        mix(b & 0xFF);
      }
    }

    private void mix(int octet) {
      hash = (hash ^ octet) * FNV_PRIME;
    }
  }
}
