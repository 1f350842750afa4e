package minos.systems.kv;

import java.util.List;
import minos.history.Op;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates operations on registers: {@code read} or {@code get}, {@code write} or {@code put} (a
 * whole number), {@code cas} ({@code [old, new]}), {@code delete}.
 */
final class RegisterOperationTranslator {
  private RegisterOperationTranslator() {}

  static KvRequest of(Op op) {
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
    if (!(op.value() instanceof List<?> pair && pair.size() == 2)) {
      throw new IllegalArgumentException("cas needs [old, new], not " + op.value());
    }
    String expected = Long.toString(OpArguments.number(op, pair.getFirst()));
    String next = Long.toString(OpArguments.number(op, pair.getLast()));
    return KvRequest.change(
        new Change.CompareAndSet(key, expected, next),
        Reply.Swapped.class,
        reply -> reply.matched() ? new Answer.Ok(op.value()) : new Answer.Fail("value differed"));
  }
}
