package minos.kv;

import java.util.Optional;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/**
 * A lock with strictly increasing fencing tokens, so a resource can reject stale holders. Locks do
 * not expire.
 */
public final class StoredLock implements StoredObject {
  private Optional<String> owner = Optional.empty();
  private long token;

  StoredLock() {}

  /** A change of a lock. */
  public sealed interface Change extends Command.Change {}

  /**
   * Acquires a free lock; the reply is {@link Reply.Acquired}. If the lock is held, even by the
   * same owner, the reply is {@link Reply.Held}.
   */
  public record Acquire(String name, String owner) implements Change {}

  /** Releases the lock if this owner holds it; the reply is {@link Reply.Changed}. */
  public record Release(String name, String owner) implements Change {}

  /** Reads the owner; the reply is {@link Reply.Holder}. */
  public record Read(String name) implements StateQuery {}

  static Reply execute(Change change, NamedObjects store) {
    return switch (change) {
      case Acquire(String name, String owner) ->
          store.withObjectOrCreate(name, StoredLock::new, lock -> lock.acquire(owner));
      case Release(String name, String owner) ->
          store.withObjectOrDefault(name, new StoredLock(), lock -> lock.release(owner));
    };
  }

  static Reply query(Read read, NamedObjects store) {
    return store.withObjectOrDefault(
        read.name(), new StoredLock(), lock -> new Reply.Holder(lock.owner, lock.token));
  }

  private Reply acquire(String requester) {
    if (owner.isPresent()) {
      return new Reply.Held(owner.get());
    }
    owner = Optional.of(requester);
    token++;
    return new Reply.Acquired(token);
  }

  private Reply release(String requester) {
    boolean isOwner = owner.equals(Optional.of(requester));
    if (isOwner) {
      owner = Optional.empty();
    }
    return new Reply.Changed(isOwner);
  }

  @Override
  public void encode(Encoder to) {
    to.optionalString(owner).varint(token);
  }

  static StoredLock decode(Decoder from) throws MalformedBytesException {
    StoredLock lock = new StoredLock();
    lock.owner = from.optionalString();
    lock.token = from.varint();
    return lock;
  }
}
