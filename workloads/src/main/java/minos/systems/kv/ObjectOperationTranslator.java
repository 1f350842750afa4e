package minos.systems.kv;

import static minos.cluster.OperationArguments.requireLong;
import static minos.cluster.OperationArguments.stringValue;
import static minos.systems.kv.KvRequest.change;
import static minos.systems.kv.KvRequest.query;
import static minos.systems.kv.KvRequest.unknownOperation;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import minos.cluster.OperationArguments;
import minos.history.Op;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.kv.StoredCounter;
import minos.kv.StoredList;
import minos.kv.StoredLock;
import minos.kv.StoredQueue;
import minos.kv.StoredSet;
import minos.systems.kv.KvRequest.Answer;
import minos.systems.kv.KvRequest.Answer.Fail;
import minos.systems.kv.KvRequest.Answer.FollowUp;
import minos.systems.kv.KvRequest.Answer.Ok;

/**
 * Translates an operation on a stored object into a request for the reference store. All values are
 * integers.
 *
 * @param name the object's name
 */
record ObjectOperationTranslator(Op op, String name) {
  /** The operation field that names the lock's owner (default: the process). */
  private static final String OWNER_FIELD = "owner";

  ObjectOperationTranslator(Op op) {
    this(op, OperationArguments.key(op));
  }

  KvRequest registerRequest() {
    return switch (op.f()) {
      case "read", "get" -> query(new StateQuery.Get(name), Reply.Value.class, this::parseValue);
      case "write", "put" -> write(new Change.Put(name, stringValue(op)), Reply.Done.class);
      case "delete" -> write(new Change.Delete(name), Reply.Done.class);
      case "cas" -> compareAndSet(OperationArguments.requirePair(op));
      default -> throw unknownOperation(op, "registers", "read, write, cas, delete, get, put");
    };
  }

  private KvRequest compareAndSet(List<?> pair) {
    String expected = Long.toString(requireLong(op, pair.getFirst()));
    String next = Long.toString(requireLong(op, pair.getLast()));
    return change(
        new Change.CompareAndSet(name, expected, next),
        Reply.Swapped.class,
        reply -> reply.matched() ? new Ok(op.value()) : new Answer.Differs());
  }

  KvRequest counterRequest() {
    return switch (op.f()) {
      case "add" ->
          write(new StoredCounter.Add(name, requireLong(op, op.value())), Reply.Amount.class);
      case "read" ->
          query(new StoredCounter.Read(name), Reply.Amount.class, it -> new Ok(it.amount()));
      default -> throw unknownOperation(op, "counters", "add, read");
    };
  }

  /** {@code contains} returns a boolean; {@code read} returns all elements. */
  KvRequest setRequest() {
    return switch (op.f()) {
      case "add" -> write(new StoredSet.Add(name, stringValue(op)), Reply.Changed.class);
      case "remove" -> write(new StoredSet.Remove(name, stringValue(op)), Reply.Changed.class);
      case "contains" ->
          query(
              new StoredSet.Contains(name, stringValue(op)),
              Reply.Found.class,
              it -> new Ok(it.found()));
      case "read" ->
          query(
              new StoredSet.Read(name),
              Reply.Values.class,
              it -> new Ok(numbers(it.values()).stream().sorted().toList()));
      default -> throw unknownOperation(op, "sets", "add, remove, contains, read");
    };
  }

  /** {@code read} returns all elements. */
  KvRequest listRequest() {
    return switch (op.f()) {
      case "append" -> write(new StoredList.Append(name, stringValue(op)), Reply.Amount.class);
      case "read" ->
          query(new StoredList.Read(name), Reply.Values.class, it -> new Ok(numbers(it.values())));
      default -> throw unknownOperation(op, "lists", "append, read");
    };
  }

  /**
   * {@code acquire} returns the fencing token, and fails if the lock is held. {@code release} fails
   * if this owner does not hold it. {@code read} returns the token of the holder, null if the lock
   * is free.
   */
  KvRequest lockRequest() {
    String owner = op.extra().getOrDefault(OWNER_FIELD, "process " + op.process()).toString();
    return switch (op.f()) {
      case "acquire" ->
          change(
              new StoredLock.Acquire(name, owner), Reply.Acquired.class, it -> new Ok(it.token()));
      case "release" ->
          change(
              new StoredLock.Release(name, owner),
              Reply.Changed.class,
              it -> it.changed() ? new Ok(op.value()) : new Fail("not held"));
      case "read" ->
          query(
              new StoredLock.Read(name),
              Reply.Holder.class,
              it -> new Ok(it.owner().isPresent() ? it.token() : null));
      default -> throw unknownOperation(op, "locks", "acquire, release, read");
    };
  }

  /** {@code dequeue} and {@code peek} return an element, null if the queue is empty. */
  KvRequest queueRequest() {
    return switch (op.f()) {
      case "enqueue" -> {
        String element = stringValue(op);
        yield withQueueId(id -> write(new StoredQueue.Push(id, element), Reply.Done.class));
      }
      case "dequeue" ->
          withQueueId(id -> change(new StoredQueue.Pop(id), Reply.Value.class, this::parseValue));
      case "peek" ->
          withQueueId(id -> query(new StoredQueue.Top(id), Reply.Value.class, this::parseValue));
      case "size" ->
          withQueueId(
              id -> query(new StoredQueue.Size(id), Reply.Amount.class, it -> new Ok(it.amount())));
      default -> throw unknownOperation(op, "queues", "enqueue, dequeue, peek, size");
    };
  }

  /** Looks up the queue's id, creating the queue if needed, and then sends the request. */
  private KvRequest withQueueId(LongFunction<KvRequest> request) {
    Function<Reply.QueueId, Answer> sendWithId =
        it -> new FollowUp(request.apply(it.id().orElseThrow()));
    KvRequest create = change(new StoredQueue.Create(name), Reply.QueueId.class, sendWithId);
    return query(
        new StoredQueue.IdOf(name),
        Reply.QueueId.class,
        it -> it.id().isPresent() ? sendWithId.apply(it) : new FollowUp(create.asSetupStep()));
  }

  /** A change whose result in the history is the value of its invocation. */
  private KvRequest write(Change change, Class<? extends Reply> expected) {
    return change(change, expected, reply -> new Ok(op.value()));
  }

  private Answer parseValue(Reply.Value reply) {
    return new Ok(reply.value().map(Long::valueOf).orElse(null));
  }

  private static List<Long> numbers(List<String> texts) {
    return texts.stream().map(Long::valueOf).toList();
  }
}
