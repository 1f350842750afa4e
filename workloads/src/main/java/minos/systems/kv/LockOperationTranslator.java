package minos.systems.kv;

import minos.history.Op;
import minos.kv.Reply;
import minos.kv.StoredLock;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates operations on locks.
 *
 * <p>{@code acquire} returns the fencing token, and fails if the lock is held. {@code release}
 * fails if this owner does not hold it. {@code read} returns the token of the holder, null if the
 * lock is free.
 */
final class LockOperationTranslator {
  /** Field of an operation: the owner of the lock (default: the process). */
  private static final String OWNER = "owner";

  private LockOperationTranslator() {}

  static KvRequest of(Op op) {
    String name = OpArguments.key(op);
    Object owner = op.extra().getOrDefault(OWNER, "process " + op.process());
    return switch (op.f()) {
      case "acquire" ->
          KvRequest.change(
              new StoredLock.Acquire(name, owner.toString()),
              Reply.Acquired.class,
              reply -> new Answer.Ok(reply.token()));
      case "release" ->
          KvRequest.change(
              new StoredLock.Release(name, owner.toString()),
              Reply.Changed.class,
              reply -> reply.changed() ? new Answer.Ok(op.value()) : new Answer.Fail("not held"));
      case "read" ->
          KvRequest.ask(
              new StoredLock.Read(name),
              Reply.Holder.class,
              reply -> new Answer.Ok(reply.owner().isPresent() ? reply.token() : null));
      default -> throw OpArguments.unknown(op, "locks", "acquire, release, read");
    };
  }
}
