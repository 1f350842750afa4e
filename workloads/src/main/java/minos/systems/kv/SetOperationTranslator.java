package minos.systems.kv;

import minos.history.Op;
import minos.kv.Reply;
import minos.kv.StoredSet;
import minos.systems.OpArguments;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates operations on sets of whole numbers: {@code add}, {@code remove}, {@code contains}
 * ({@code true} or {@code false}) and {@code read} (all elements).
 */
final class SetOperationTranslator {
  private SetOperationTranslator() {}

  static KvRequest of(Op op) {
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
}
