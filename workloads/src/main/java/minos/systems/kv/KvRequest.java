package minos.systems.kv;

import java.util.Locale;
import java.util.function.Function;
import minos.client.ClientCall;
import minos.cluster.UnexpectedReplyException;
import minos.history.Op;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import org.jspecify.annotations.Nullable;

/**
 * A request to the reference store, and a function that interprets the reply.
 *
 * @param mayTakeEffect whether the history's operation, which can need several requests, may take
 *     effect once this one is sent
 */
record KvRequest(ClientCall call, boolean mayTakeEffect, Function<Reply, Answer> interpreter) {
  /** How a reply is interpreted. */
  sealed interface Answer {
    /** The operation succeeded. */
    record Ok(@Nullable Object value) implements Answer {}

    /** The operation had no effect and never will. */
    record Fail(String why) implements Answer {}

    /** A compare-and-set found another value. */
    record Differs() implements Answer {}

    /** The operation continues with another request. */
    record FollowUp(KvRequest next) implements Answer {}
  }

  /** Creates a read. */
  static <R extends Reply> KvRequest query(
      StateQuery query, Class<R> replyType, Function<R, Answer> interpreter) {
    return new KvRequest(
        new ClientCall.Read(query, /* allowsFollower= */ false),
        /* mayTakeEffect= */ false,
        withTypeCheck(replyType, interpreter));
  }

  /** Creates a request that changes state. */
  static <R extends Reply> KvRequest change(
      Change change, Class<R> replyType, Function<R, Answer> interpreter) {
    return new KvRequest(
        new ClientCall.Change(change),
        /* mayTakeEffect= */ true,
        withTypeCheck(replyType, interpreter));
  }

  /**
   * A copy for a setup step, such as creating a queue. It cannot make the operation itself take
   * effect.
   */
  KvRequest asSetupStep() {
    return new KvRequest(call, /* mayTakeEffect= */ false, interpreter);
  }

  private static <R extends Reply> Function<Reply, Answer> withTypeCheck(
      Class<R> replyType, Function<R, Answer> interpreter) {
    return reply -> {
      if (replyType.isInstance(reply)) {
        return interpreter.apply(replyType.cast(reply));
      }
      if (reply instanceof Reply.WrongKind(var name, var actualKind)) {
        return new Answer.Fail(name + " is a " + actualKind.name().toLowerCase(Locale.ROOT));
      }
      if (reply instanceof Reply.Held(var owner)) {
        return new Answer.Fail("held by " + owner);
      }
      throw new UnexpectedReplyException("a reply that does not fit its request: " + reply);
    };
  }

  /**
   * Creates the exception for an unsupported operation.
   *
   * @param objectKind the kind of object, in the plural
   * @param supported the operations that this kind supports
   */
  static IllegalArgumentException unknownOperation(Op op, String objectKind, String supported) {
    return new IllegalArgumentException(
        "raft-kv %s support %s, not %s".formatted(objectKind, supported, op.f()));
  }
}
