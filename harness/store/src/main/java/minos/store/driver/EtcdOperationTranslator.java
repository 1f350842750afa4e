package minos.store.driver;

import static minos.json.JsonTrees.JSON;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.OperationArguments;
import minos.cluster.UnreadableAnswerException;
import minos.history.Mismatch;
import minos.history.Op;
import minos.store.request.CasRefusals;
import minos.store.request.StoreOperations;
import minos.text.Base64Text;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates an operation into an etcd request, and the response into a completion. Does no I/O.
 *
 * <p>Uses the v3 JSON gateway, with keys and values in base64. Reads are linearizable, which is
 * etcd's default. A register is one key. A set has one key per element, under a common prefix.
 *
 * @param isMutation whether the request can change state
 * @param resultParser gives the value of the completion, from the body of a successful response
 */
record EtcdOperationTranslator(
    Op op,
    String path,
    String body,
    boolean isMutation,
    Function<JsonNode, @Nullable Object> resultParser) {
  private static final String RANGE_PATH = "/v3/kv/range";
  private static final int HTTP_OK = 200;

  /** The value of every key of a set; only the key matters. */
  private static final String SET_MEMBER_MARKER = "in";

  /** The sentinel result of a compare-and-set that found another value. */
  private static final Object CAS_MISMATCH = new Object();

  /**
   * Translates an operation on a register or a set.
   *
   * @throws IllegalArgumentException if etcd has no such operation, or an argument is wrong
   */
  static EtcdOperationTranslator of(Op op, String prefix) {
    Object objectKind = op.extra().getOrDefault("object", "register");
    return switch (objectKind.toString()) {
      case "register" -> ofRegister(op, prefix + "register/" + OperationArguments.key(op));
      // A register whose changes clients watch.
      case "watched" ->
          ofRegister(op, prefix + EtcdClientWatch.PREFIX + OperationArguments.key(op));
      case "set" -> ofSet(op, prefix + "set/" + OperationArguments.key(op) + "/");
      default ->
          throw new IllegalArgumentException("etcd supports registers and sets, not " + objectKind);
    };
  }

  private static EtcdOperationTranslator ofRegister(Op op, String key) {
    return switch (op.f()) {
      case "read", "get" ->
          new EtcdOperationTranslator(
              op,
              RANGE_PATH,
              requestWithKey(key).toString(),
              /* isMutation= */ false,
              body -> parseValue(op, body));
      case "write", "put" -> put(op, key, OperationArguments.stringValue(op));
      case "delete" -> mutation(op, "/v3/kv/deleterange", requestWithKey(key));
      case "cas" -> compareAndSet(op, key);
      default ->
          throw new IllegalArgumentException(
              "etcd registers support read, write, cas, delete, get, put, not " + op.f());
    };
  }

  private static EtcdOperationTranslator ofSet(Op op, String prefix) {
    return switch (op.f()) {
      case "add" -> put(op, prefix + OperationArguments.stringValue(op), SET_MEMBER_MARKER);
      case "read" -> {
        ObjectNode request = prefixRange(prefix).put("keys_only", true);
        yield new EtcdOperationTranslator(
            op,
            RANGE_PATH,
            request.toString(),
            /* isMutation= */ false,
            body -> parseSetElements(body, prefix));
      }
      default ->
          throw new IllegalArgumentException("etcd sets support add and read, not " + op.f());
    };
  }

  private static EtcdOperationTranslator put(Op op, String key, String value) {
    return mutation(op, "/v3/kv/put", requestWithKey(key).put("value", Base64Text.encode(value)));
  }

  private static EtcdOperationTranslator mutation(Op op, String path, ObjectNode body) {
    return new EtcdOperationTranslator(
        op, path, body.toString(), /* isMutation= */ true, answer -> op.value());
  }

  private static EtcdOperationTranslator compareAndSet(Op op, String key) {
    List<?> pair = OperationArguments.requirePair(op);
    String expected = Long.toString(OperationArguments.requireLong(op, pair.getFirst()));
    String newValue = Long.toString(OperationArguments.requireLong(op, pair.getLast()));
    ObjectNode transaction = JSON.createObjectNode();
    transaction
        .putArray("compare")
        .add(
            requestWithKey(key)
                .put("target", "VALUE")
                .put("result", "EQUAL")
                .put("value", Base64Text.encode(expected)));
    transaction
        .putArray("success")
        .addObject()
        .set("request_put", requestWithKey(key).put("value", Base64Text.encode(newValue)));
    return new EtcdOperationTranslator(
        op,
        "/v3/kv/txn",
        transaction.toString(),
        /* isMutation= */ true,
        body -> body.path("succeeded").asBoolean(false) ? op.value() : CAS_MISMATCH);
  }

  /** The range of all keys with a prefix, which must not be empty. */
  static ObjectNode prefixRange(String prefix) {
    int last = prefix.length() - 1;
    // The exclusive end is the prefix with its last character incremented: "ab" gives "ac".
    String rangeEnd = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    return requestWithKey(prefix).put("range_end", Base64Text.encode(rangeEnd));
  }

  static ObjectNode requestWithKey(String key) {
    return JSON.createObjectNode().put("key", Base64Text.encode(key));
  }

  private static @Nullable Object parseValue(Op op, JsonNode body) {
    JsonNode entry = body.path("kvs").path(0);
    if (entry.isMissingNode()) {
      return null;
    }
    String text = Base64Text.decode(entry.path("value").asString(""));
    // Ballast (background data outside the history) is a string; all other values are numbers.
    return op.extra().containsKey(Client.BALLAST) ? text : Long.valueOf(text);
  }

  private static List<Long> parseSetElements(JsonNode body, String prefix) {
    return body.path("kvs")
        .valueStream()
        .map(entry -> Base64Text.decode(entry.path("key").asString("")).substring(prefix.length()))
        .map(Long::valueOf)
        .sorted()
        .toList();
  }

  /** Converts a response to a completion. After an error, a write's outcome is unknown. */
  Completion completion(EtcdGateway.Answer answer, String node) {
    JsonNode body = answer.body();
    if (answer.status() != HTTP_OK || body.has("error")) {
      return ambiguousOutcome(answer.error(), node);
    }
    if (!body.isObject()) {
      return unreadableOutcome("HTTP 200, but no JSON object", node);
    }
    try {
      Object result = resultParser.apply(body);
      return CAS_MISMATCH.equals(result)
          ? CasRefusals.marked(
              StoreOperations.errorCompletion(Op.Type.FAIL, op, "value differed", node),
              Mismatch.YES)
          : new Completion(Op.Type.OK, result, Map.of("node", node));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return unreadableOutcome("HTTP 200 with a key or value that no client wrote: " + body, node);
    }
  }

  /** The outcome after an ambiguous error: fail for a read, info for a write. */
  Completion ambiguousOutcome(String why, String node) {
    return StoreOperations.errorCompletion(isMutation ? Op.Type.INFO : Op.Type.FAIL, op, why, node);
  }

  Completion unreadableOutcome(String why, String node) {
    return UnreadableAnswerException.markUnreadable(ambiguousOutcome(why, node));
  }

  /** Returns the outcome of an operation whose request was never sent. */
  Completion unsentOutcome(String why, String node) {
    return StoreOperations.errorCompletion(Op.Type.FAIL, op, why, node);
  }
}
