package minos.systems.kv;

import minos.history.Op;
import minos.kv.Reply;
import minos.kv.StoredList;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates operations on lists: {@code append} (a whole number) and {@code read} (all elements).
 */
final class ListOperationTranslator {
  private ListOperationTranslator() {}

  static KvRequest of(Op op) {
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
}
