package minos.systems.maelstrom;

import static minos.json.JsonTrees.JSON;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.Client.Completion;
import minos.history.Mismatch;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.store.request.CasRefusals;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts operations to Maelstrom requests, and replies to completions (see Maelstrom's
 * doc/workloads.md).
 *
 * <p>For example, {@code read} becomes a {@code read} request with a {@code read_ok} reply.
 *
 * @param workload name of the workload
 */
record WorkloadRpcTranslator(String workload) {
  static final String BROADCAST = "broadcast";
  static final String G_SET = "g-set";
  static final String LIN_KV = "lin-kv";
  static final String KAFKA = "kafka";
  static final String TXN_RW_REGISTER = "txn-rw-register";

  /** The names of the supported workloads. */
  static final List<String> WORKLOADS =
      List.of(
          "echo",
          "unique-ids",
          BROADCAST,
          G_SET,
          "g-counter",
          "pn-counter",
          LIN_KV,
          KAFKA,
          "txn-list-append",
          TXN_RW_REGISTER);

  /** Operation that reads from every node, at the end of a run. */
  private static final String READ_ALL = "read-all";

  private static final String READ = "read";

  /** The position of the value in a transaction step, such as {@code ["r", key, value]}. */
  private static final int VALUE_INDEX = 2;

  /** Operations that change no data, so that any error counts as a definite failure. */
  private static final Set<String> READ_ONLY_OPS =
      Set.of(READ, READ_ALL, "assign", "poll", "poll-all");

  /**
   * Error codes that mean "had no effect", from Maelstrom's doc/protocol.md. With any other code,
   * the outcome is unknown.
   */
  private static final Set<Integer> DEFINITE_ERROR_CODES =
      Set.of(1, 10, 11, 12, 14, 20, 21, 22, 30);

  /** Whether the operation reads from all nodes and returns each node's answer. */
  static boolean isReadAll(Op op) {
    return op.f().equals(READ_ALL);
  }

  /**
   * Returns the request body for an operation.
   *
   * @throws IllegalArgumentException if no supported workload has this operation
   */
  ObjectNode request(Op op) {
    ObjectNode body = JSON.createObjectNode().put("type", isReadAll(op) ? READ : op.f());
    JsonNode value = JSON.valueToTree(op.value());
    switch (op.f()) {
      case "echo" -> body.set("echo", value);
      case "generate", READ_ALL -> {}
      case BROADCAST -> body.set("message", value);
      case "add" -> body.set(workload.equals(G_SET) ? "element" : "delta", value);
      case "txn" -> body.set("txn", value);
      case READ, "write", "cas" -> addKeyAndValue(op, body, value);
      default ->
          throw new IllegalArgumentException(
              "workload " + workload + " does not support " + op.f());
    }
    return body;
  }

  private static void addKeyAndValue(Op op, ObjectNode body, JsonNode value) {
    if (op.key() != null) {
      body.set("key", JSON.valueToTree(op.key()));
    }
    if (op.f().equals("write")) {
      body.set("value", value);
    } else if (op.f().equals("cas")) {
      body.set("from", value.path(0));
      body.set("to", value.path(1));
    }
  }

  /** Returns the result of a successful operation. */
  @Nullable Object result(Op op, JsonNode body) {
    return switch (op.f()) {
      case "echo" -> JsonTrees.toJava(body.path("echo"));
      case "generate" -> JsonTrees.toJava(body.path("id"));
      case READ, READ_ALL ->
          JsonTrees.toJava(body.path(workload.equals(BROADCAST) ? "messages" : "value"));
      case "txn" ->
          JsonTrees.toJava(
              readsZeroForMissingKey(body) ? withNullForZero(body.path("txn")) : body.path("txn"));
      default -> op.value();
    };
  }

  /**
   * Whether a transaction read 0 from a register. Statically typed programs may return 0 instead of
   * null for a missing register. Maelstrom accepts this, and it is unambiguous because no client
   * writes 0.
   */
  boolean readsZeroForMissingKey(JsonNode body) {
    return workload.equals(TXN_RW_REGISTER)
        && body.path("txn").valueStream().anyMatch(WorkloadRpcTranslator::isReadOfZero);
  }

  private static boolean isReadOfZero(JsonNode step) {
    return step.path(0).asString("").equals("r")
        && step.path(VALUE_INDEX).isIntegralNumber()
        && step.path(VALUE_INDEX).asLong(0) == 0;
  }

  private static JsonNode withNullForZero(JsonNode transaction) {
    ArrayNode steps = transaction.deepCopy().asArray();
    for (JsonNode step : steps) {
      if (isReadOfZero(step)) {
        ((ArrayNode) step).setNull(VALUE_INDEX);
      }
    }
    return steps;
  }

  /**
   * Converts a node's answer to the operation's outcome.
   *
   * <p>A definite error gives FAIL. Any other error gives INFO, or FAIL for reads. In lin-kv, the
   * error "key does not exist" is a successful read of null.
   */
  Completion completion(Op op, String node, JsonNode body) {
    if (!body.path("type").asString("").equals("error")) {
      return new Completion(Op.Type.OK, result(op, body), Map.of("node", node));
    }
    int code = body.path("code").asInt(0);
    if (workload.equals(LIN_KV) && op.f().equals(READ) && code == KvService.KEY_DOES_NOT_EXIST) {
      return new Completion(Op.Type.OK, null, Map.of("node", node));
    }
    String error = (code + " " + body.path("text").asString("")).strip();
    boolean isDefinite = READ_ONLY_OPS.contains(op.f()) || DEFINITE_ERROR_CODES.contains(code);
    Completion failure =
        new Completion(
            isDefinite ? Op.Type.FAIL : Op.Type.INFO,
            op.value(),
            Map.of("error", error, "node", node));
    boolean foundOtherValue =
        code == KvService.PRECONDITION_FAILED || code == KvService.KEY_DOES_NOT_EXIST;
    return op.f().equals("cas") && foundOtherValue
        ? CasRefusals.marked(failure, Mismatch.YES)
        : failure;
  }
}
