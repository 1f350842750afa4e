package minos.app.shell.verb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.client.ClientCall;
import minos.kv.Command.Change;
import minos.kv.ListTransaction;
import minos.kv.StateQuery;
import minos.kv.StoredCounter;
import minos.kv.StoredList;
import minos.kv.StoredLock;
import minos.kv.StoredQueue;
import minos.kv.StoredSet;

/** The commands of {@code minos shell} on registers, counters, sets, lists, queues and locks. */
final class ObjectVerbs {
  private static final String DEFAULT_LOCK_OWNER = "shell";

  private ObjectVerbs() {}

  static List<Verb> all() {
    return Stream.of(registers(), countersAndSets(), listsAndTransactions(), queues(), locks())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Verb> registers() {
    return List.of(
        change("put KEY VALUE", "set a register", args -> new Change.Put(args.get(0), args.get(1))),
        query("get KEY", "read a register", args -> new StateQuery.Get(args.get(0))),
        change(
            "cas KEY EXPECTED VALUE",
            "set a register if it has the expected value",
            args -> new Change.CompareAndSet(args.get(0), args.get(1), args.get(2))),
        change("delete KEY", "delete a register", args -> new Change.Delete(args.get(0))));
  }

  private static List<Verb> countersAndSets() {
    return List.of(
        change(
            "add COUNTER AMOUNT",
            "add to a counter (initially 0) and show the sum",
            args -> new StoredCounter.Add(args.get(0), ShellWords.parseNumber(args.get(1)))),
        query("sum COUNTER", "read a counter", args -> new StoredCounter.Read(args.get(0))),
        change(
            "sadd SET ELEMENT",
            "add an element to a set",
            args -> new StoredSet.Add(args.get(0), args.get(1))),
        change(
            "srem SET ELEMENT",
            "remove an element from a set",
            args -> new StoredSet.Remove(args.get(0), args.get(1))),
        query(
            "scontains SET ELEMENT",
            "check if an element is in a set",
            args -> new StoredSet.Contains(args.get(0), args.get(1))),
        query(
            "smembers SET", "read all elements of a set", args -> new StoredSet.Read(args.get(0))));
  }

  private static List<Verb> listsAndTransactions() {
    return List.of(
        change(
            "append LIST ELEMENT",
            "append an element to a list and show the length",
            args -> new StoredList.Append(args.get(0), args.get(1))),
        query("list LIST", "read all elements of a list", args -> new StoredList.Read(args.get(0))),
        change(
            "txn STEP...",
            "run steps on several lists as one transaction: append LIST ELEMENT, or read LIST",
            ObjectVerbs::transaction));
  }

  private static List<Verb> queues() {
    return List.of(
        change(
            "create_queue LABEL",
            "create a queue if it does not exist, and show its id (QID)",
            args -> new StoredQueue.Create(args.get(0))),
        query("get_qid LABEL", "show the id of a queue", args -> new StoredQueue.IdOf(args.get(0))),
        change(
            "push QID ITEM",
            "append an item to a queue",
            args -> new StoredQueue.Push(ShellWords.parseNumber(args.get(0)), args.get(1))),
        change(
            "pop QID",
            "remove the oldest item of a queue",
            args -> new StoredQueue.Pop(ShellWords.parseNumber(args.get(0)))),
        query(
            "top QID",
            "show the oldest item of a queue",
            args -> new StoredQueue.Top(ShellWords.parseNumber(args.get(0)))),
        query(
            "qsize QID",
            "show the number of items in a queue",
            args -> new StoredQueue.Size(ShellWords.parseNumber(args.get(0)))));
  }

  private static List<Verb> locks() {
    return List.of(
        change(
            "lock LOCK [OWNER]",
            "acquire a lock if it is free (default owner: " + DEFAULT_LOCK_OWNER + ")",
            args ->
                new StoredLock.Acquire(
                    args.get(0), args.size() > 1 ? args.get(1) : DEFAULT_LOCK_OWNER)),
        change(
            "unlock LOCK [OWNER]",
            "release a lock if this owner holds it",
            args ->
                new StoredLock.Release(
                    args.get(0), args.size() > 1 ? args.get(1) : DEFAULT_LOCK_OWNER)),
        query("holder LOCK", "show the owner of a lock", args -> new StoredLock.Read(args.get(0))));
  }

  private static ListTransaction transaction(List<String> words) {
    List<ListTransaction.Step> steps = new ArrayList<>();
    int at = 0;
    while (at < words.size()) {
      if (words.get(at).equals("append") && at + 2 < words.size()) {
        steps.add(new ListTransaction.Append(words.get(at + 1), words.get(at + 2)));
        at += 3;
      } else if (words.get(at).equals("read") && at + 1 < words.size()) {
        steps.add(new ListTransaction.Read(words.get(at + 1)));
        at += 2;
      } else {
        throw new IllegalArgumentException(
            "a step must be append LIST ELEMENT or read LIST, not: "
                + String.join(" ", words.subList(at, words.size())));
      }
    }
    return new ListTransaction(steps);
  }

  private static Verb change(String usage, String help, Function<List<String>, Change> change) {
    return verb(usage, help, change.andThen(ClientCall.Change::new));
  }

  private static Verb query(String usage, String help, Function<List<String>, StateQuery> query) {
    return verb(
        usage, help, args -> new ClientCall.Read(query.apply(args), /* allowsFollower= */ false));
  }

  private static Verb verb(String usage, String help, Function<List<String>, ClientCall> parser) {
    return Verb.of(
        usage,
        help,
        (session, arguments) -> {
          ClientCall call = parser.apply(arguments);
          session.rememberName(arguments.getFirst()); // for tab completion
          return ReplyText.toResult(session.call(call));
        });
  }
}
