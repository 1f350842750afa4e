package minos.store.request;

import static minos.external.UserProgram.abbreviate;
import static minos.json.JsonTrees.JSON;

import java.util.List;
import minos.external.UserProgram;
import minos.history.Mismatch;
import minos.history.Op;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The protocol between Minos and a client program: each line is a JSON object. */
public final class ClientProgramProtocol {

  /** Additional fields of a request, for workloads that need them. */
  private static final List<String> EXTRA_FIELDS = List.of("object", "owner");

  private ClientProgramProtocol() {}

  /** The client program sent an invalid line. */
  public static final class Malformed extends Exception {
    public Malformed(String message) {
      super(message);
    }
  }

  /**
   * The result of a request.
   *
   * @param value missing if the line has no value, which is not the same as null
   * @param mismatch whether the value differed, if this is the failure of a cas
   */
  public record Result(long id, Op.Type type, JsonNode value, String error, Mismatch mismatch) {
    /** Creates a result that says nothing about a comparison. */
    public Result(long id, Op.Type type, JsonNode value, String error) {
      this(id, type, value, error, Mismatch.NO);
    }

    /** Rejects an ok read with no {@code value} field, which would look like an absent key. */
    public void requireValidFor(Op op) throws Malformed {
      if (type == Op.Type.OK
          && StoreOperations.resultKind(op).isRequired()
          && value.isMissingNode()) {
        throw new Malformed(
            "answered %s with ok and no \"value\"; write null if there is none"
                .formatted(StoreOperations.operationName(op)));
      }
    }

    /**
     * The value to record in the history. Numeric strings are accepted where numbers are expected.
     */
    public @Nullable Object historyValue(Op op) {
      return switch (StoreOperations.resultKind(op)) {
        case NONE -> op.value();
        case NUMBER, LIST -> AnswerValues.ofJson(value);
        case ANY_VALUE, ANY_VALUE_OR_NONE ->
            value.isMissingNode() ? op.value() : UserProgram.toValue(value);
      };
    }
  }

  /** Encodes a request: {@code {"id":2,"f":"cas","key":3,"value":[7,8]}}. */
  public static String encodeRequest(long id, Op op) {
    ObjectNode line =
        JSON.createObjectNode().put("id", id).put("f", StoreOperations.operationName(op));
    for (String field : EXTRA_FIELDS) {
      if (op.extra().containsKey(field)) {
        line.set(field, JSON.valueToTree(op.extra().get(field)));
      }
    }
    if (op.key() != null) {
      line.set("key", JSON.valueToTree(op.key()));
    }
    if (op.value() != null) {
      Object value =
          op.extra().containsKey(StoreOperations.IF_ABSENT) && op.value() instanceof List<?> pair
              ? pair.getLast()
              : op.value();
      line.set("value", JSON.valueToTree(value));
    }
    return line.toString();
  }

  /** Encodes a value as JSON. */
  public static String toJson(@Nullable Object value) {
    return value == null || value instanceof Long
        ? String.valueOf(value)
        : JSON.valueToTree(value).toString();
  }

  public static Result parseResult(String line) throws Malformed {
    JsonNode result;
    try {
      result = AnswerValues.parse(line);
    } catch (JacksonException e) {
      throw new Malformed(
          "wrote '%s', which %s; log to standard error"
              .formatted(abbreviate(line), JsonTrees.whyRefused(line)));
    }
    if (!result.path("id").isIntegralNumber()) {
      throw new Malformed("wrote '" + abbreviate(line) + "' without the id of a request");
    }
    return new Result(
        result.get("id").asLong(0),
        type(result.path("type").asString(""), line),
        result.path("value"),
        result.path("error").asString(""),
        mismatch(result, line));
  }

  private static Mismatch mismatch(JsonNode result, String line) throws Malformed {
    JsonNode said = result.path(Op.MISMATCH);
    if (said.isMissingNode() || said.isNull()) {
      return CasRefusals.meaningOf(result.path("error").asString(""));
    }
    if (!said.isBoolean()) {
      throw new Malformed(
          "wrote '" + abbreviate(line) + "'; its \"mismatch\" must be true or false");
    }
    return said.booleanValue() ? Mismatch.YES : Mismatch.NO;
  }

  private static Op.Type type(String type, String line) throws Malformed {
    return switch (type) {
      case "ok" -> Op.Type.OK;
      case "fail" -> Op.Type.FAIL;
      case "info" -> Op.Type.INFO;
      default ->
          throw new Malformed(
              "wrote '"
                  + abbreviate(line)
                  + "'; its \"type\" must be \"ok\", \"fail\" or \"info\"");
    };
  }
}
