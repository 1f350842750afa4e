package minos.kv;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The state machine's reply to a command or query. */
public sealed interface Reply {
  record SessionOpened(long session) implements Reply {}

  /**
   * The session is unknown or expired, or the client has already acknowledged the reply for this
   * sequence number. This attempt had no effect, but an earlier one may have executed.
   */
  record NoSession() implements Reply {}

  /** The name belongs to an object of another kind; nothing was done. */
  record WrongKind(String name, ObjectKind found) implements Reply {}

  /** There is no queue with this id; nothing was done. */
  record NoQueue(long id) implements Reply {}

  record Done() implements Reply {}

  /** The result of a compare-and-set: whether the expected value matched. */
  record Swapped(boolean matched) implements Reply {}

  /** A value, or none. */
  record Value(Optional<String> value) implements Reply {}

  /** The value of a counter, or the size of a collection. */
  record Amount(long amount) implements Reply {}

  /** Whether the change had an effect. */
  record Changed(boolean changed) implements Reply {}

  /** Whether the element is in the set. */
  record Found(boolean found) implements Reply {}

  /** All elements of a set or list. */
  record Values(List<String> values) implements Reply {
    public Values {
      values = List.copyOf(values);
    }
  }

  /** The id of a queue; empty if no queue has this label. */
  record QueueId(OptionalLong id) implements Reply {}

  /**
   * The lock was acquired.
   *
   * @param token fencing token, higher than all earlier ones
   */
  record Acquired(long token) implements Reply {}

  /** The acquire failed because this owner holds the lock. */
  record Held(String owner) implements Reply {}

  /**
   * The owner of a lock, if any.
   *
   * @param token the fencing token of the last acquisition; 0 before the first
   */
  record Holder(Optional<String> owner, long token) implements Reply {}

  /** The lists that a transaction has read, in order. */
  record Reads(List<List<String>> lists) implements Reply {
    public Reads {
      lists = lists.stream().map(List::copyOf).toList();
    }
  }
}
