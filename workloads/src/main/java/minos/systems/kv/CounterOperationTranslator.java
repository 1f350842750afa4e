package minos.systems.kv;

import minos.history.Op;
import minos.kv.Reply;
import minos.kv.StoredCounter;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/** Translates operations on counters: {@code add} (a whole number) and {@code read}. */
final class CounterOperationTranslator {
  private CounterOperationTranslator() {}

  static KvRequest of(Op op) {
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
}
