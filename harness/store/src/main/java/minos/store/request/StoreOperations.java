package minos.store.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.run.OperationEffect;

/**
 * What the name of an operation means for the clients of a described store. Any name is allowed.
 */
public final class StoreOperations {
  /** The operations whose requests may stand at the top level of a description. */
  public static final List<String> TOP_LEVEL =
      List.of(
          "read", "write", "cas", "delete", "add", "append", "enqueue", "dequeue", "acquire",
          "release", "txn");

  /**
   * The objects of the workloads of Minos; the operations of all others are passed on as they are.
   */
  public static final Set<String> OBJECTS =
      Set.of(
          "register",
          "set",
          "counter",
          "list",
          "queue",
          "lock",
          "bank",
          "monotonic",
          "rows",
          "id",
          "log",
          "watched");

  private static final Set<String> WITHOUT_RESULT =
      Set.of(
          "write",
          "cas",
          "delete",
          "add",
          "append",
          "enqueue",
          "release",
          "transfer",
          "insert",
          "send-abort");
  private static final Set<String> WITH_NUMBER = Set.of("read", "dequeue", "acquire", "send");

  private StoreOperations() {}

  /** What the answer to an operation has if it succeeds. */
  public enum Result {
    NONE,
    NUMBER,
    LIST,
    JSON,
    /** Any value, or none. */
    OPTIONAL;

    public boolean isRequired() {
      return this != NONE && this != OPTIONAL;
    }
  }

  /**
   * The name in descriptions and client programs; {@code get} and {@code put} of Minos are {@code
   * read} and {@code write}.
   */
  public static String name(Op op) {
    if (!OBJECTS.contains(object(op))) {
      return op.f();
    }
    return switch (op.f()) {
      case "get" -> "read";
      case "put" -> "write";
      default -> op.f();
    };
  }

  /** The kind of object that an operation is about. */
  public static String object(Op op) {
    String usual =
        switch (op.f()) {
          case "send", "send-commit", "send-abort", "poll" -> "log";
          case "generate" -> "id";
          default -> "register";
        };
    return op.extra().getOrDefault("object", usual).toString();
  }

  /** Whether it may take effect once the request is sent. */
  public static boolean changes(String name) {
    return name.equals("txn")
        || name.equals("send-abort")
        || (!name.equals(Client.STATE) && OperationEffect.of(name, null).changes());
  }

  public static boolean mayHaveResult(String name) {
    return !WITHOUT_RESULT.contains(name);
  }

  public static Result result(Op op) {
    String name = name(op);
    String object = object(op);
    if (name.equals(Client.STATE)) {
      return Result.JSON;
    }
    if (!OBJECTS.contains(object)) {
      return Result.OPTIONAL;
    }
    if (WITHOUT_RESULT.contains(name)) {
      return Result.NONE;
    }
    return switch (name + " " + object) {
      case "read set",
          "read list",
          "read rows",
          "txn list",
          "txn register",
          "watch watched",
          "send-commit log" ->
          Result.LIST;
      case "read bank", "read monotonic", "inc monotonic", "poll log", "generate id" -> Result.JSON;
      default -> WITH_NUMBER.contains(name) ? Result.NUMBER : Result.OPTIONAL;
    };
  }

  /** The placeholders of a request besides those of the server. */
  public static List<String> placeholders(String name) {
    return switch (name) {
      case "cas" -> List.of("key", "old", "new");
      case "acquire", "release" -> List.of("key", "owner");
      case "txn" -> List.of("value");
      default -> List.of("key", "value");
    };
  }

  /** The outcome of an operation that has failed or is in doubt. */
  public static Completion ended(Op.Type type, Op op, String why, String node) {
    return new Completion(type, op.value(), new TreeMap<>(Map.of("error", why, "node", node)));
  }
}
