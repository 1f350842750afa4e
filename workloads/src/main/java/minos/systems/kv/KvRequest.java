package minos.systems.kv;

import java.util.Locale;
import java.util.function.Function;
import minos.client.ClientCore;
import minos.cluster.UnexpectedReplyException;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import org.jspecify.annotations.Nullable;

/**
 * A request to the store, and a function that interprets the reply.
 *
 * @param mayTakeEffect whether the operation may take effect once this request is sent
 */
record KvRequest(ClientCore.Event event, boolean mayTakeEffect, Function<Reply, Answer> meaning) {
  /** The id of every call; ids need not differ, because a process has one call at a time. */
  static final long THE_CALL = 1;

  /** How a reply is interpreted. */
  sealed interface Answer {
    /** The operation succeeded. */
    record Ok(@Nullable Object value) implements Answer {}

    /** The operation had no effect and never will. */
    record Fail(String why) implements Answer {}

    /** The operation needs another request, which follows. */
    record Then(KvRequest next) implements Answer {}
  }

  /** Creates a read. */
  static <R extends Reply> KvRequest ask(
      StateQuery query, Class<R> expected, Function<R, Answer> meaning) {
    return new KvRequest(
        new ClientCore.Event.Ask(THE_CALL, query),
        false,
        reply -> meaning(reply, expected, meaning));
  }

  /** Creates the change that the operation requests. */
  static <R extends Reply> KvRequest change(
      Change change, Class<R> expected, Function<R, Answer> meaning) {
    return new KvRequest(
        new ClientCore.Event.Change(THE_CALL, change),
        true,
        reply -> meaning(reply, expected, meaning));
  }

  /** Creates a change that must come before the operation, such as creating a queue. */
  static <R extends Reply> KvRequest prepare(
      Change change, Class<R> expected, Function<R, Answer> meaning) {
    return new KvRequest(
        new ClientCore.Event.Change(THE_CALL, change),
        false,
        reply -> meaning(reply, expected, meaning));
  }

  private static <R extends Reply> Answer meaning(
      Reply reply, Class<R> expected, Function<R, Answer> meaning) {
    if (expected.isInstance(reply)) {
      return meaning.apply(expected.cast(reply));
    }
    if (reply instanceof Reply.WrongKind(var name, var found)) {
      return new Answer.Fail(name + " is a " + found.name().toLowerCase(Locale.ROOT));
    }
    if (reply instanceof Reply.Held(var owner)) {
      return new Answer.Fail("held by " + owner);
    }
    throw new UnexpectedReplyException("a reply that does not fit its request: " + reply);
  }
}
