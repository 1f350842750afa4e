package minos.store.request;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.Client.Completion;
import minos.cluster.UnreadableAnswerException;
import minos.external.UserProgram;
import minos.history.Op;
import minos.text.Base64Text;
import org.jspecify.annotations.Nullable;

/**
 * Describes the request for one kind of operation, and how to interpret the answers. Pure.
 *
 * @param changes whether the operation may take effect once the request is sent
 * @param returnsValue whether the answer contains the result
 * @param ok answers that mean success (default: HTTP 2xx, gRPC's OK, or exit code 0)
 * @param fail answers that mean that the operation had no effect
 * @param absent answers that mean that the key does not exist
 * @param value where the answer has the value (default: all of it)
 */
public record RequestDescription(
    RequestTemplate request,
    boolean changes,
    boolean returnsValue,
    List<AnswerPattern> ok,
    List<AnswerPattern> fail,
    List<AnswerPattern> absent,
    Optional<Place> value) {

  /**
   * The position of a value in an answer: a JSON pointer, or the text around {@link #VALUE}. It may
   * have the placeholder of the key.
   */
  public record Place(TextTemplate pointer, boolean base64) {
    public static final String VALUE = "{value}";

    /** With {@code (is {value})}, the answer {@code key 1 (is 7), n2} has the value 7. */
    JsonNode inText(String answer, @Nullable Object key) throws JsonProcessingException {
      if (!pointer.text().contains(VALUE)) {
        return in(JSON.readTree(answer), key);
      }
      String form = pointer.with(Map.of("key", String.valueOf(key))).text();
      String group = form.endsWith(VALUE) ? "\\E(.*)\\Q" : "\\E(.*?)\\Q";
      Matcher found = Pattern.compile(Pattern.quote(form).replace(VALUE, group)).matcher(answer);
      return found.find() ? TextNode.valueOf(found.group(1).strip()) : JSON.missingNode();
    }

    JsonNode in(JsonNode answer, @Nullable Object key) {
      return answer.at(pointer.fill(Map.of("key", String.valueOf(key))));
    }
  }

  public boolean isOk(RequestResult said) {
    if (!(said instanceof RequestResult.Answer answer) || anyFits(fail, answer)) {
      return false;
    }
    return ok.isEmpty() ? request.isSuccess(answer.status()) : anyFits(ok, answer);
  }

  /** Whether the answer says that the operation succeeded, or that the key is absent. */
  boolean isUnderstood(RequestResult.Answer answer) {
    return isOk(answer) || anyFits(absent, answer);
  }

  private static boolean anyFits(List<AnswerPattern> conditions, RequestResult.Answer answer) {
    return conditions.stream().anyMatch(condition -> condition.fits(answer));
  }

  /**
   * Returns the outcome of an operation. Without a clear answer, the outcome of a change is
   * unknown.
   */
  public Completion completion(Op op, RequestResult said, String node) {
    return switch (said) {
      case RequestResult.NotSent(String why) -> StoreOperations.ended(Op.Type.FAIL, op, why, node);
      case RequestResult.NoAnswer(String why) -> doubtful(op, why, node);
      case RequestResult.TooLarge(String why) ->
          UnreadableAnswerException.mark(doubtful(op, why, node));
      case RequestResult.Answer answer -> understood(op, answer, node);
    };
  }

  private Completion understood(Op op, RequestResult.Answer answer, String node) {
    if (anyFits(absent, answer) && !(returnsValue && isAmbiguous(answer))) {
      // Nothing to read or delete is a success; all other operations had nothing to change.
      return returnsValue || op.f().equals("delete")
          ? new Completion(Op.Type.OK, null, Map.of("node", node))
          : StoreOperations.ended(Op.Type.FAIL, op, answer.toString(), node);
    }
    if (anyFits(fail, answer)) {
      return StoreOperations.ended(Op.Type.FAIL, op, answer.toString(), node);
    }
    if (!isOk(answer)) {
      return doubtful(op, answer.toString(), node);
    }
    try {
      return new Completion(Op.Type.OK, result(op, answer.text()), Map.of("node", node));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      return UnreadableAnswerException.mark(doubtful(op, answer + ", " + missing(), node));
    }
  }

  /** Whether a status alone is listed as {@code absent}, and the answer fits {@code fail}, too. */
  private boolean isAmbiguous(RequestResult.Answer answer) {
    return anyFits(fail, answer)
        && absent.stream().noneMatch(it -> it.needsText() && it.fits(answer));
  }

  /** Whether the store answers for an absent key as it does when it cannot serve. */
  public boolean hidesAbsence() {
    return absent.stream().anyMatch(fail::contains);
  }

  /** Whether the description says what this status means. */
  boolean names(int status) {
    return patterns().anyMatch(it -> it.status().equals(Optional.of(status)));
  }

  private Stream<AnswerPattern> patterns() {
    return Stream.of(ok, fail, absent).flatMap(List::stream);
  }

  private String missing() {
    return value
        .map(place ->
            "which has no value at %s: correct 'value', or describe answers for missing keys with 'absent'"
                .formatted(place.pointer().text()))
        .orElse("which has no value: describe such answers with 'ok', 'fail' or 'absent'");
  }

  private @Nullable Object result(Op op, String text) throws JsonProcessingException {
    return switch (StoreOperations.result(op)) {
      case NONE -> op.value();
      case NUMBER -> read(op.key(), text);
      case LIST -> list(op, text);
      case JSON -> json(op, text);
      case OPTIONAL -> text.isBlank() ? op.value() : json(op, text);
    };
  }

  /**
   * An answer that is no JSON, such as {@code OK}, is a text, unless {@code value} names a part of
   * it.
   */
  private @Nullable Object json(Op op, String text) throws JsonProcessingException {
    JsonNode whole;
    try {
      whole = JSON.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(text);
    } catch (JsonProcessingException e) {
      if (value.isPresent()) {
        throw e;
      }
      return text.strip();
    }
    JsonNode found = value.map(place -> place.in(whole, op.key())).orElse(whole);
    if (found.isMissingNode()) {
      throw new IllegalArgumentException("no value");
    }
    return value.filter(Place::base64).isPresent()
        ? number(Base64Text.decode(found.asText()))
        : UserProgram.value(found);
  }

  private Object list(Op op, String text) throws JsonProcessingException {
    JsonNode whole = JSON.readTree(text);
    JsonNode found = value.map(place -> place.in(whole, op.key())).orElse(whole);
    if (op.f().equals("read") && (text.isBlank() || whole.isNull() || found.isNull())) {
      return List.of(); // The key is absent.
    }
    if (!found.isArray()) {
      throw new IllegalArgumentException("no list");
    }
    return ClientProgramProtocol.list(found);
  }

  /**
   * Reads the value of an answer.
   *
   * <p>A missing field may be a mistake in the store description. If it counted as a missing key,
   * every read of a correct store would be wrong.
   *
   * @throws IllegalArgumentException if the answer has no value
   */
  private @Nullable Object read(@Nullable Object key, String text) throws JsonProcessingException {
    String whole = unquoted(text.strip());
    if (value.isEmpty() || number(whole) == null) {
      return number(whole);
    }
    JsonNode found = value.get().inText(text, key);
    if (found.isMissingNode() || found.isContainerNode()) {
      throw new IllegalArgumentException("no value");
    }
    return found.isNull()
        ? null
        : number(value.get().base64() ? Base64Text.decode(found.asText()) : found.asText());
  }

  /** The term that the request {@code leads} shows; empty if the server does not lead. */
  public OptionalLong term(RequestResult said) {
    return isOk(said) ? OptionalLong.of(number(said)) : OptionalLong.empty();
  }

  /** Whether the outcome of an operation depends on more than the status of the answer. */
  boolean needsText(RequestResult.Answer answer) {
    return (returnsValue && isOk(answer) && !anyFits(absent, answer))
        || patterns().anyMatch(AnswerPattern::needsText);
  }

  /** Returns the number at {@code value} in the answer; 0 if there is none. */
  private long number(RequestResult said) {
    try {
      return said instanceof RequestResult.Answer answer
              && value.isPresent()
              && read(null, answer.text()) instanceof Long number
          ? number
          : 0;
    } catch (JsonProcessingException | IllegalArgumentException e) {
      return 0;
    }
  }

  private static String unquoted(String text) {
    boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return quoted ? text.substring(1, text.length() - 1) : text;
  }

  /**
   * Converts a text to a number if possible; returns any other text unchanged, and null if it is
   * empty or {@code null}.
   */
  private static @Nullable Object number(String text) {
    if (text.isEmpty() || text.equals("null")) {
      return null;
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException e) {
      return text;
    }
  }

  private Completion doubtful(Op op, String why, String node) {
    return StoreOperations.ended(changes ? Op.Type.INFO : Op.Type.FAIL, op, why, node);
  }
}
