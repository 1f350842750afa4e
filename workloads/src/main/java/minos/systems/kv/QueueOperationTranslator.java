package minos.systems.kv;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import minos.history.Op;
import minos.kv.Reply;
import minos.kv.StoredQueue;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates operations on queues: {@code enqueue} (a whole number), {@code dequeue} and {@code
 * peek} (an element, null if the queue is empty), {@code size}.
 *
 * <p>The key is the label of the queue. A first request looks up its id, and a second one creates
 * the queue if it does not exist.
 */
final class QueueOperationTranslator {
  private QueueOperationTranslator() {}

  static KvRequest of(Op op) {
    String label = OpArguments.key(op);
    return switch (op.f()) {
      case "enqueue" -> {
        String element = OpArguments.text(op);
        yield numbered(
            label,
            id ->
                KvRequest.change(
                    new StoredQueue.Push(id, element),
                    Reply.Done.class,
                    reply -> new Answer.Ok(op.value())));
      }
      case "dequeue" ->
          numbered(
              label,
              id ->
                  KvRequest.change(
                      new StoredQueue.Pop(id),
                      Reply.Value.class,
                      QueueOperationTranslator::element));
      case "peek" ->
          numbered(
              label,
              id ->
                  KvRequest.ask(
                      new StoredQueue.Top(id),
                      Reply.Value.class,
                      QueueOperationTranslator::element));
      case "size" ->
          numbered(
              label,
              id ->
                  KvRequest.ask(
                      new StoredQueue.Size(id),
                      Reply.Amount.class,
                      reply -> new Answer.Ok(reply.amount())));
      default -> throw OpArguments.unknown(op, "queues", "enqueue, dequeue, peek, size");
    };
  }

  private static KvRequest numbered(String label, LongFunction<KvRequest> then) {
    return KvRequest.ask(
        new StoredQueue.IdOf(label),
        Reply.QueueId.class,
        reply -> new Answer.Then(go(reply.id(), then).orElseGet(() -> create(label, then))));
  }

  private static KvRequest create(String label, LongFunction<KvRequest> then) {
    return KvRequest.prepare(
        new StoredQueue.Create(label),
        Reply.QueueId.class,
        reply -> new Answer.Then(go(reply.id(), then).orElseThrow()));
  }

  private static Optional<KvRequest> go(OptionalLong id, LongFunction<KvRequest> then) {
    return id.isPresent() ? Optional.of(then.apply(id.getAsLong())) : Optional.empty();
  }

  private static Answer element(Reply.Value reply) {
    return new Answer.Ok(reply.value().map(Long::valueOf).orElse(null));
  }
}
