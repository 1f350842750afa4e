package minos.systems.kv;

import java.util.List;
import minos.cluster.OperationArguments;
import minos.history.Op;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.kv.StoredCounter;
import minos.kv.StoredList;
import minos.kv.StoredLock;
import minos.kv.StoredSet;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/** Translates operations on objects that need a single request. */
final class ObjectOperationTranslator {

  /** Field of an operation: the owner of the lock (default: the process). */
  private static final String OWNER = "owner";

  private ObjectOperationTranslator() {}

  /**
   * Translates operations on registers: {@code read} or {@code get}, {@code write} or {@code put}
   * (a whole number), {@code cas} ({@code [old, new]}), {@code delete}.
   */
  static KvRequest ofRegister(Op op) {
    String key = OpArguments.key(op);
    return switch (op.f()) {
      case "read", "get" ->
          KvRequest.ask(
              new StateQuery.Get(key),
              Reply.Value.class,
              reply -> new Answer.Ok(reply.value().map(Long::valueOf).orElse(null)));
      case "write", "put" -> done(op, new Change.Put(key, OpArguments.text(op)));
      case "delete" -> done(op, new Change.Delete(key));
      case "cas" -> compareAndSet(op, key);
      default -> throw OpArguments.unknown(op, "registers", "read, write, cas, delete, get, put");
    };
  }

  private static KvRequest done(Op op, Change change) {
    return KvRequest.change(change, Reply.Done.class, reply -> new Answer.Ok(op.value()));
  }

  private static KvRequest compareAndSet(Op op, String key) {
    List<?> pair = OperationArguments.pair(op);
    String expected = Long.toString(OpArguments.number(op, pair.getFirst()));
    String next = Long.toString(OpArguments.number(op, pair.getLast()));
    return KvRequest.change(
        new Change.CompareAndSet(key, expected, next),
        Reply.Swapped.class,
        reply -> reply.matched() ? new Answer.Ok(op.value()) : new Answer.Fail("value differed"));
  }

  /** Translates operations on counters: {@code add} (a whole number) and {@code read}. */
  static KvRequest ofCounter(Op op) {
    String name = OpArguments.key(op);
    return switch (op.f()) {
      case "add" ->
          KvRequest.change(
              new StoredCounter.Add(name, OpArguments.number(op, op.value())),
              Reply.Amount.class,
              reply -> new Answer.Ok(op.value()));
      case "read" ->
          KvRequest.ask(
              new StoredCounter.Read(name),
              Reply.Amount.class,
              reply -> new Answer.Ok(reply.amount()));
      default -> throw OpArguments.unknown(op, "counters", "add, read");
    };
  }

  /**
   * Translates operations on sets of whole numbers: {@code add}, {@code remove}, {@code contains}
   * ({@code true} or {@code false}) and {@code read} (all elements).
   */
  static KvRequest ofSet(Op op) {
    String name = OpArguments.key(op);
    return switch (op.f()) {
      case "add" -> changed(op, new StoredSet.Add(name, OpArguments.text(op)));
      case "remove" -> changed(op, new StoredSet.Remove(name, OpArguments.text(op)));
      case "contains" ->
          KvRequest.ask(
              new StoredSet.Contains(name, OpArguments.text(op)),
              Reply.Found.class,
              reply -> new Answer.Ok(reply.found()));
      case "read" ->
          KvRequest.ask(
              new StoredSet.Read(name),
              Reply.Values.class,
              reply ->
                  new Answer.Ok(OpArguments.numbers(reply.values()).stream().sorted().toList()));
      default -> throw OpArguments.unknown(op, "sets", "add, remove, contains, read");
    };
  }

  private static KvRequest changed(Op op, StoredSet.Change change) {
    return KvRequest.change(change, Reply.Changed.class, reply -> new Answer.Ok(op.value()));
  }

  /**
   * Translates operations on lists: {@code append} (a whole number) and {@code read} (all
   * elements).
   */
  static KvRequest ofList(Op op) {
    String name = OpArguments.key(op);
    return switch (op.f()) {
      case "append" ->
          KvRequest.change(
              new StoredList.Append(name, OpArguments.text(op)),
              Reply.Amount.class,
              reply -> new Answer.Ok(op.value()));
      case "read" ->
          KvRequest.ask(
              new StoredList.Read(name),
              Reply.Values.class,
              reply -> new Answer.Ok(OpArguments.numbers(reply.values())));
      default -> throw OpArguments.unknown(op, "lists", "append, read");
    };
  }

  /**
   * Translates operations on locks.
   *
   * <p>{@code acquire} returns the fencing token, and fails if the lock is held. {@code release}
   * fails if this owner does not hold it. {@code read} returns the token of the holder, null if the
   * lock is free.
   */
  static KvRequest ofLock(Op op) {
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
