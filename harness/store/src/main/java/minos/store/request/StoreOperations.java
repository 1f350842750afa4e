package minos.store.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.OperationEffect;

/** Classifies operations by name, for store clients. Custom operation names are allowed. */
public final class StoreOperations {
  /** Marks a {@code cas} from nil, for which stores have a request of its own. */
  public static final String IF_ABSENT = "if-absent";

  public static final String WRITE_IF_ABSENT = "write-if-absent";

  /** The operations whose requests may appear at the top level of a description. */
  public static final List<String> TOP_LEVEL_OPERATIONS =
      List.of(
          "read",
          "write",
          "cas",
          "delete",
          "add",
          "append",
          "enqueue",
          "dequeue",
          "acquire",
          "release",
          "txn",
          WRITE_IF_ABSENT);

  /**
   * The object kinds of the built-in workloads; operations on any other kind are passed on
   * unchanged.
   */
  public static final Set<String> BUILT_IN_OBJECTS =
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

  private static final Set<String> OPS_WITHOUT_RESULT =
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
          WRITE_IF_ABSENT,
          "send-abort");
  private static final Set<String> NUMBER_RESULT_OPS = Set.of("read", "dequeue", "acquire", "send");

  private StoreOperations() {}

  /** The kind of value that a successful operation returns. */
  public enum ResultKind {
    NONE,
    NUMBER,
    LIST,
    /** Any JSON value. */
    ANY_VALUE,
    /** Any value, or none. */
    ANY_VALUE_OR_NONE;

    public boolean isRequired() {
      return this != NONE && this != ANY_VALUE_OR_NONE;
    }
  }

  /**
   * The name in descriptions and client programs: {@code get} becomes {@code read}, and {@code put}
   * becomes {@code write}.
   */
  public static String operationName(Op op) {
    if (!BUILT_IN_OBJECTS.contains(objectKind(op))) {
      return op.f();
    }
    return switch (op.f()) {
      case "get" -> "read";
      case "put" -> "write";
      case "cas" -> op.extra().containsKey(IF_ABSENT) ? WRITE_IF_ABSENT : "cas";
      default -> op.f();
    };
  }

  /** The kind of object that an operation is about. */
  public static String objectKind(Op op) {
    String defaultObject =
        switch (op.f()) {
          case "send", "send-commit", "send-abort", "poll" -> "log";
          case "generate" -> "id";
          default -> "register";
        };
    return op.extra().getOrDefault("object", defaultObject).toString();
  }

  /** Whether the operation may change the store's state once its request is sent. */
  public static boolean mayChangeState(String name) {
    if (name.equals("txn") || name.equals("send-abort")) {
      return true;
    }
    boolean isStateQuery = name.equals(Client.STATE);
    return !isStateQuery && OperationEffect.of(name, /* value= */ null).mayWrite();
  }

  public static boolean mayHaveResult(String name) {
    return !OPS_WITHOUT_RESULT.contains(name);
  }

  public static ResultKind resultKind(Op op) {
    String name = operationName(op);
    String object = objectKind(op);
    if (name.equals(Client.STATE)) {
      return ResultKind.ANY_VALUE;
    }
    if (!BUILT_IN_OBJECTS.contains(object)) {
      return ResultKind.ANY_VALUE_OR_NONE;
    }
    if (OPS_WITHOUT_RESULT.contains(name)) {
      return ResultKind.NONE;
    }
    return switch (name + " " + object) {
      case "read set",
          "read list",
          "read rows",
          "txn list",
          "txn register",
          "watch watched",
          "send-commit log" ->
          ResultKind.LIST;
      case "read bank", "read monotonic", "inc monotonic", "poll log", "generate id" ->
          ResultKind.ANY_VALUE;
      default ->
          NUMBER_RESULT_OPS.contains(name) ? ResultKind.NUMBER : ResultKind.ANY_VALUE_OR_NONE;
    };
  }

  /** The operation-specific placeholders of a request. */
  public static List<String> placeholders(String name) {
    return switch (name) {
      case "cas" -> List.of("key", "old", "new", ValueVersions.KEY);
      case "acquire", "release" -> List.of("key", "owner");
      case "txn" -> List.of("value");
      default -> List.of("key", "value");
    };
  }

  /** A fail or info completion with an error message. */
  public static Completion errorCompletion(Op.Type type, Op op, String why, String node) {
    return new Completion(type, op.value(), new TreeMap<>(Map.of("error", why, "node", node)));
  }

  /** An operation that is not part of any history. */
  public static Op withoutArgument(String f, Object key) {
    return new Invocation(f, key, /* value= */ null)
        .op(/* index= */ 0, /* nanos= */ 0, /* process= */ 0);
  }
}
