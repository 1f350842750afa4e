package minos.raft.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import minos.invariant.PropertyViolationError;
import minos.invariant.StoreModel;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.StateQuery;
import minos.kv.StoredQueue;
import minos.kv.StoredRegister;
import minos.kv.TimestampedCommand;

/** A simple model of the store: each sequence number of a session takes effect exactly once. */
final class ExactlyOnceModel implements StoreModel {
  /** The number of the only queue. */
  static final long QUEUE = 1;

  private static final long EXPIRY_NANOS = 60_000_000_000L;

  private record Once(long session, long sequence) {}

  private final Map<String, String> objects = new TreeMap<>();
  private final Map<Long, Long> sessions = new HashMap<>();
  private final Deque<String> queue = new ArrayDeque<>();
  private boolean hasQueue;
  private long now;
  private final Map<Once, Reply> executed = new HashMap<>();
  private final Map<Long, Long> acknowledged = new HashMap<>();
  private final Set<Once> neverHappen = new HashSet<>();

  @Override
  public Reply apply(long index, TimestampedCommand stamped) {
    now = Math.max(now, stamped.timeNanos());
    sessions.values().removeIf(used -> now - used >= EXPIRY_NANOS);
    return switch (stamped.command()) {
      case Command.OpenSession() -> {
        sessions.put(index, now);
        yield new Reply.SessionOpened(index);
      }
      case Command.InSession in when !sessions.containsKey(in.session()) -> new Reply.NoSession();
      case Command.InSession in -> {
        sessions.put(in.session(), now);
        long mark = acknowledged.merge(in.session(), in.acknowledged(), Math::max);
        yield in.sequence() <= mark ? new Reply.NoSession() : once(in);
      }
    };
  }

  private Reply once(Command.InSession in) {
    Once number = new Once(in.session(), in.sequence());
    PropertyViolationError.throwUnless(
        !neverHappen.contains(number), "Outcomes", in, "was said never to happen");
    return executed.computeIfAbsent(number, first -> execute(in.change()));
  }

  /** A client was told that this command has no effect. */
  void onRejected(long session, long sequence) {
    Once number = new Once(session, sequence);
    PropertyViolationError.throwUnless(
        !executed.containsKey(number), "Outcomes", number, "has happened");
    neverHappen.add(number);
  }

  private Reply execute(Change change) {
    if (change instanceof StoredRegister.Change register) {
      return execute(register);
    }
    if (change instanceof StoredQueue.Change queued) {
      return execute(queued);
    }
    throw new IllegalArgumentException("only registers and a queue are modelled, not " + change);
  }

  private Reply execute(StoredRegister.Change change) {
    return switch (change) {
      case Change.Put(String key, String value) -> {
        objects.put(key, value);
        yield new Reply.Done();
      }
      case Change.Delete(String key) -> {
        objects.remove(key);
        yield new Reply.Done();
      }
      case Change.CompareAndSet(String key, String expected, String value) -> {
        boolean matched = expected.equals(objects.get(key));
        if (matched) {
          objects.put(key, value);
        }
        yield new Reply.Swapped(matched);
      }
    };
  }

  private Reply execute(StoredQueue.Change change) {
    if (change instanceof StoredQueue.Create) {
      hasQueue = true;
      return new Reply.QueueId(OptionalLong.of(QUEUE));
    }
    if (!hasQueue) {
      return new Reply.NoQueue(QUEUE);
    }
    if (change instanceof StoredQueue.Push push) {
      queue.addLast(push.element());
      return new Reply.Done();
    }
    return new Reply.Value(Optional.ofNullable(queue.pollFirst()));
  }

  @Override
  public long digest() {
    return 0;
  }

  /** Compares the registers with those of a state machine that has applied the same entries. */
  void compare(StateMachine machine) {
    objects.forEach((key, value) ->
        PropertyViolationError.throwUnless(
            machine.query(new StateQuery.Get(key)).equals(new Reply.Value(Optional.of(value))),
            "Exactly once",
            key,
            "should be",
            value));
  }
}
