package minos.store.request;

import static minos.json.JsonTrees.JSON;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.Client.Completion;
import minos.cluster.UnreadableAnswerException;
import minos.external.UserProgram;
import minos.history.Mismatch;
import minos.history.Op;
import minos.json.JsonTrees;
import minos.text.Base64Text;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Describes the request for one kind of operation, and how to interpret the answers. Does no I/O.
 *
 * @param mayChangeState whether the operation may take effect once the request is sent
 * @param returnsValue whether the answer contains the result
 * @param ok patterns for success (default: HTTP 2xx, gRPC's OK, or exit code 0)
 * @param fail patterns for a definite failure
 * @param mismatch patterns for a cas that failed because the value differed; empty if the
 *     description does not say what a refusal means
 * @param absent patterns for a missing key
 * @param valueLocator extracts the value (default: the whole answer)
 * @param versionLocator the header or JSON pointer at which a read finds the version of its value
 */
public record RequestDescription(
    RequestTemplate request,
    boolean mayChangeState,
    boolean returnsValue,
    List<AnswerPattern> ok,
    List<AnswerPattern> fail,
    Optional<List<AnswerPattern>> mismatch,
    List<AnswerPattern> absent,
    Optional<ValueLocator> valueLocator,
    Optional<String> versionLocator) {
  private static final int HTTP_NOT_FOUND = 404;
  private static final int GRPC_NOT_FOUND = 5;
  private static final Pattern NOT_FOUND =
      Pattern.compile("(?i)not.?found|no.?such.?key|does not exist");

  /** Describes a request that has nothing to do with versions or comparisons. */
  public RequestDescription(
      RequestTemplate request,
      boolean mayChangeState,
      boolean returnsValue,
      List<AnswerPattern> ok,
      List<AnswerPattern> fail,
      List<AnswerPattern> absent,
      Optional<ValueLocator> valueLocator) {
    this(
        request,
        mayChangeState,
        returnsValue,
        ok,
        fail,
        Optional.empty(),
        absent,
        valueLocator,
        Optional.empty());
  }

  /**
   * Locates a value in an answer.
   *
   * @param pointer a JSON pointer, or text with {@link #VALUE} at the place of the value; either
   *     may contain {@code {key}}
   * @param base64 whether the located value must be decoded from Base64
   */
  public record ValueLocator(TextTemplate pointer, boolean base64) {
    public static final String VALUE = "{value}";

    /**
     * Extracts the value from a raw answer. Example: {@code (is {value})} extracts 7 from {@code
     * key 1 (is 7)}.
     */
    JsonNode findInText(String answer, @Nullable Object key, Function<String, JsonNode> parser) {
      boolean isJsonPointer = !pointer.text().contains(VALUE);
      if (isJsonPointer) {
        return findInJson(parser.apply(answer), key);
      }
      String template = pointer.fillPartially(Map.of("key", String.valueOf(key))).text();
      // The template is quoted as \Q...\E, so the capturing group must interrupt the quoting.
      String group = template.endsWith(VALUE) ? "\\E(.*)\\Q" : "\\E(.*?)\\Q";
      Matcher matcher =
          Pattern.compile(Pattern.quote(template).replace(VALUE, group)).matcher(answer);
      return matcher.find() ? StringNode.valueOf(matcher.group(1).strip()) : JSON.missingNode();
    }

    /** The value as a string; empty if the answer has none. It may have text after its JSON. */
    public Optional<String> findString(String answer) {
      try {
        return Optional.of(findInText(answer, /* key= */ null, JsonTrees::parse))
            .filter(it -> it.isValueNode() && !it.isNull() && !it.asString("").isEmpty())
            .map(it -> base64 ? Base64Text.decode(it.asString("")) : it.asString(""));
      } catch (JacksonException | IllegalArgumentException e) {
        return Optional.empty();
      }
    }

    JsonNode findInJson(JsonNode answer, @Nullable Object key) {
      return answer.at(pointer.fill(Map.of("key", String.valueOf(key))));
    }
  }

  public boolean isOk(RequestResult response) {
    if (!(response instanceof RequestResult.Answer answer) || isRefusal(answer)) {
      return false;
    }
    return ok.isEmpty() ? request.isSuccess(answer.status()) : anyMatches(ok, answer);
  }

  /** Whether the answer says that the operation succeeded, or that the key is absent. */
  boolean isOkOrAbsent(RequestResult.Answer answer) {
    return isOk(answer) || anyMatches(absent, answer);
  }

  private static boolean anyMatches(List<AnswerPattern> patterns, RequestResult.Answer answer) {
    for (AnswerPattern pattern : patterns) {
      if (pattern.matches(answer)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the outcome of an operation. Without a clear answer, the outcome of a change is
   * unknown.
   */
  public Completion completion(Op op, RequestResult response, String node) {
    return switch (response) {
      case RequestResult.NotSent(String why) ->
          StoreOperations.errorCompletion(Op.Type.FAIL, op, why, node);
      case RequestResult.NoAnswer(String why) -> ambiguousOutcome(op, why, node);
      case RequestResult.TooLarge(String why) ->
          UnreadableAnswerException.markUnreadable(ambiguousOutcome(op, why, node));
      case RequestResult.Answer answer -> interpret(op, answer, node);
    };
  }

  private Completion interpret(Op op, RequestResult.Answer answer, String node) {
    boolean isKeyAbsent =
        anyMatches(absent, answer) && !(returnsValue && absenceMayBeError(answer));
    if (isKeyAbsent) {
      // On an absent key, reads and deletes succeed. Other operations fail.
      return returnsValue || op.f().equals("delete")
          ? new Completion(Op.Type.OK, /* value= */ null, Map.of("node", node))
          : refusal(op, answer, node);
    }
    if (isRefusal(answer)) {
      return refusal(op, answer, node);
    }
    if (!isOk(answer)) {
      Completion unclear = ambiguousOutcome(op, answer.toString(), node);
      return mayMeanAbsent(answer) ? markMaybeAbsent(unclear) : unclear;
    }
    // Some frameworks put a byte-order mark before each body.
    String text = answer.text().startsWith("\uFEFF") ? answer.text().substring(1) : answer.text();
    String advice;
    try {
      return new Completion(Op.Type.OK, result(op, text), Map.of("node", node));
    } catch (JacksonException e) {
      advice =
          "which %s: describe such answers with 'ok', 'fail' or 'absent', or give 'value' as the text around {value}"
              .formatted(JsonTrees.whyRefused(text));
    } catch (IllegalArgumentException e) {
      advice = missingValueAdvice();
    }
    return UnreadableAnswerException.markUnreadable(
        ambiguousOutcome(op, answer + ", " + advice, node));
  }

  /** Whether an answer that the description does not explain sounds like an absent key. */
  private boolean mayMeanAbsent(RequestResult.Answer answer) {
    boolean isNotFound =
        switch (request) {
          case RequestTemplate.Http http -> answer.status() == HTTP_NOT_FOUND;
          case RequestTemplate.Grpc grpc -> answer.status() == GRPC_NOT_FOUND;
          case RequestTemplate.Command command ->
              NOT_FOUND.matcher(answer.text() + answer.errors()).find();
        };
    return isNotFound && returnsValue && !mayChangeState && absent.isEmpty();
  }

  private static Completion markMaybeAbsent(Completion failure) {
    Map<String, Object> extra = new TreeMap<>(failure.extra());
    extra.put(Op.MAYBE_ABSENT, true);
    return new Completion(failure.type(), failure.value(), extra);
  }

  /** Whether the description says that a request with this answer had no effect. */
  public boolean isRefusal(RequestResult.Answer answer) {
    return anyMatches(fail, answer) || anyMatches(mismatch.orElse(List.of()), answer);
  }

  private Completion refusal(Op op, RequestResult.Answer answer, String node) {
    Completion failure = StoreOperations.errorCompletion(Op.Type.FAIL, op, answer.toString(), node);
    if (!op.f().equals("cas")) {
      return failure;
    }
    return CasRefusals.marked(
        failure,
        mismatch
            .map(patterns -> anyMatches(patterns, answer) ? Mismatch.YES : Mismatch.NO)
            .orElseGet(() -> CasRefusals.meaningOf(request, answer)));
  }

  /** The rule of {@code fail} or {@code absent} that the answer matches. */
  public Optional<AnswerPattern> ruleFor(RequestResult.Answer answer) {
    return Stream.concat(fail.stream(), absent.stream())
        .filter(it -> it.matches(answer))
        .findFirst();
  }

  /**
   * Whether an {@code absent} answer may really be an error: it also matches {@code fail}, and it
   * matches {@code absent} only by its status, not by its body.
   */
  private boolean absenceMayBeError(RequestResult.Answer answer) {
    return anyMatches(fail, answer)
        && absent.stream().noneMatch(it -> it.needsBody() && it.matches(answer));
  }

  /** Whether an absent key is indistinguishable from a failure. */
  public boolean absenceLooksLikeFailure() {
    return absent.stream().anyMatch(fail::contains);
  }

  /** Whether the description says what this status means. */
  boolean definesStatus(int status) {
    return patterns().anyMatch(it -> it.status().equals(Optional.of(status)));
  }

  private Stream<AnswerPattern> patterns() {
    return Stream.of(ok, fail, mismatch.orElse(List.of()), absent).flatMap(List::stream);
  }

  private String missingValueAdvice() {
    return valueLocator
        .map(locator ->
            "which has no value at %s: correct 'value', or describe answers for missing keys with 'absent'"
                .formatted(locator.pointer().text()))
        .orElse("which has no value: describe such answers with 'ok', 'fail' or 'absent'");
  }

  private @Nullable Object result(Op op, String text) {
    return switch (StoreOperations.resultKind(op)) {
      case NONE -> op.value();
      case NUMBER -> parseScalar(op.key(), text);
      case LIST -> parseList(op, text);
      case ANY_VALUE -> parseJson(op, text);
      case ANY_VALUE_OR_NONE -> text.isBlank() ? op.value() : parseJson(op, text);
    };
  }

  /**
   * Parses a JSON result. Without a value locator, a non-JSON answer such as {@code OK} becomes a
   * string.
   */
  private @Nullable Object parseJson(Op op, String text) {
    JsonNode root;
    try {
      root = AnswerValues.parse(text);
    } catch (JacksonException e) {
      if (valueLocator.isPresent()) {
        throw e;
      }
      return text.strip();
    }
    JsonNode located = valueLocator.map(locator -> locator.findInJson(root, op.key())).orElse(root);
    if (located.isMissingNode()) {
      throw new IllegalArgumentException("no value");
    }
    return valueLocator.filter(ValueLocator::base64).isPresent()
        ? toHistoryValue(Base64Text.decode(located.asString("")))
        : UserProgram.toValue(located);
  }

  private Object parseList(Op op, String text) {
    JsonNode root = AnswerValues.parse(text);
    JsonNode located = valueLocator.map(locator -> locator.findInJson(root, op.key())).orElse(root);
    if (op.f().equals("read") && (text.isBlank() || root.isNull() || located.isNull())) {
      return List.of(); // The key is absent.
    }
    if (!located.isArray()) {
      throw new IllegalArgumentException("no list");
    }
    return AnswerValues.ofArray(located);
  }

  /**
   * Extracts the value from an answer.
   *
   * <p>A missing field is an error, not an absent key. Otherwise a typo in the description would
   * make every read look wrong.
   *
   * @throws IllegalArgumentException if the answer has no value
   */
  private @Nullable Object parseScalar(@Nullable Object key, String text) {
    String body = TextTemplate.unquoted(text.strip());
    Object wholeAnswer = toHistoryValue(body);
    // An answer of "" or "null" means nil, so there is nothing to locate in it.
    if (valueLocator.isEmpty() || wholeAnswer == null) {
      return wholeAnswer;
    }
    JsonNode located = valueLocator.get().findInText(text, key, AnswerValues::parse);
    if (located.isMissingNode() || located.isContainer()) {
      throw new IllegalArgumentException("no value");
    }
    if (located.isNull()) {
      return null;
    }
    return toHistoryValue(
        valueLocator.get().base64()
            ? Base64Text.decode(located.asString(""))
            : located.asString(""));
  }

  /**
   * The term in the answer to a {@code leads} request, which asks a server whether it is the
   * leader; empty if it is not the leader, and 0 if it is but names no term.
   */
  public OptionalLong leaderTerm(RequestResult response) {
    return isOk(response) ? OptionalLong.of(parseTerm(response)) : OptionalLong.empty();
  }

  /** Whether the outcome of an operation depends on more than the status of the answer. */
  boolean needsBody(RequestResult.Answer answer) {
    boolean carriesResult = returnsValue && isOk(answer) && !anyMatches(absent, answer);
    return carriesResult || patterns().anyMatch(AnswerPattern::needsBody);
  }

  /** Returns the number that the value locator finds in the answer; 0 if there is none. */
  private long parseTerm(RequestResult response) {
    if (!(response instanceof RequestResult.Answer answer) || valueLocator.isEmpty()) {
      return 0;
    }
    return valueLocator
                .get()
                .findString(answer.text())
                .map(RequestDescription::toHistoryValue)
                .orElse(null)
            instanceof Long term
        ? term
        : 0;
  }

  /**
   * Parses a string as a number if possible. Returns null for "" and "null". A value may be stored
   * with the newline that a command such as {@code echo} has added.
   */
  private static @Nullable Object toHistoryValue(String stored) {
    String text = stored.strip();
    return text.isEmpty() || text.equals("null") ? null : AnswerValues.ofText(text);
  }

  private Completion ambiguousOutcome(Op op, String why, String node) {
    return StoreOperations.errorCompletion(
        mayChangeState ? Op.Type.INFO : Op.Type.FAIL, op, why, node);
  }
}
