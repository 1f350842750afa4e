package minos.store.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.cluster.Client.Completion;
import minos.cluster.StoreChoices;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("What a client makes of an answer")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RequestDescriptionTest {
  private static final Path PROGRAMS = Path.of("..", "..", "docs", "programs");

  @ParameterizedTest(name = "{0} of {1}, {2}: {3}")
  @CsvSource({
    "store, write, answered 200, OK",
    "store, write, answered 500, INFO",
    "store, write, silence, INFO",
    "store, write, unsent, FAIL",
    "store, cas, answered 409, FAIL",
    "store, cas, answered 404, INFO",
    "store, read, answered 404, OK",
    "store, read, answered 500, FAIL",
    "store, read, silence, FAIL",
    "etcd, cas, answered 200, FAIL",
    "etcd, cas, answered 503, INFO",
  })
  void is_a_failure_only_if_it_certainly_did_not_happen(
      String store, String operation, String came, Op.Type outcome) throws Exception {
    RequestResult said =
        switch (came) {
          case "silence" -> new RequestResult.NoAnswer("no answer");
          case "unsent" -> new RequestResult.NotSent("refused");
          default ->
              new RequestResult.Answer(
                  Integer.parseInt(came.substring("answered ".length())), "", "");
        };

    assertEquals(outcome, completion(store, operation, said).type());
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"read, OK", "delete, OK", "cas, FAIL", "write, FAIL"})
  void of_a_missing_key_is_a_success_only_if_it_needs_none(String operation, Op.Type outcome)
      throws Exception {
    StringBuilder text = new StringBuilder("command: ./store\n");
    for (String each : List.of("read", "delete", "cas", "write")) {
      text.append(each + ": {http: 'PUT http://127.0.0.1/', absent: 404}\n");
    }
    StoreDescription store =
        StoreDescriptionParser.read("store.yaml", text.toString(), Path.of("."), StoreChoices.NONE);

    assertEquals(
        outcome, completion(store, operation, new RequestResult.Answer(404, "", "")).type());
  }

  @Test
  void is_the_value_that_is_found_where_the_file_says() throws Exception {
    String none = "{\"header\":{\"revision\":\"1\"}}";
    String three = "{\"kvs\":[{\"key\":\"MQ==\",\"value\":\"Mw==\"}]}";

    assertEquals(3L, completion("etcd", "read", new RequestResult.Answer(200, three, "")).value());
    assertEquals(null, completion("etcd", "read", new RequestResult.Answer(200, none, "")).value());
    assertEquals(3L, completion("store", "read", new RequestResult.Answer(200, "3\n", "")).value());
    assertEquals(
        "x3", completion("store", "read", new RequestResult.Answer(200, "x3", "")).value());
  }

  @Test
  void is_no_value_if_there_is_nothing_where_the_file_says() throws Exception {
    RequestResult said = new RequestResult.Answer(200, "{\"kvs\":[{\"val\":\"Mw==\"}]}", "");

    Completion completion = completion("etcd", "read", said);

    assertEquals(Op.Type.FAIL, completion.type());
    assertEquals(
        "answered 200: {\"kvs\":[{\"val\":\"Mw==\"}]}, which has no value at /kvs/0/value: correct"
            + " 'value', or describe answers for missing keys with 'absent'",
        completion.extra().get("error"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{\"kvs\":[{\"value\":null}]}"})
  void is_nil_if_it_is_empty_or_has_null_there(String text) throws Exception {
    Completion completion = completion("etcd", "read", new RequestResult.Answer(200, text, ""));

    assertEquals(null, completion.value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(is {value}) | key 1 (is 7), (n2) | OK | 7",
        "Value: {value} | Value: 17 | OK | 17",
        "is [{value}] | it is [] | OK |",
        "Value: {value} | no leader | FAIL |"
      })
  void is_the_value_within_a_text(String form, String answer, Op.Type outcome, @Nullable Long value)
      throws Exception {
    String text =
        "command: ./store\nwrite: {command: w}\nread: {command: r, value: '" + form + "'}";
    StoreDescription store =
        StoreDescriptionParser.read("store.yaml", text, Path.of("."), StoreChoices.NONE);

    Completion completion =
        completion(store, "read", new RequestResult.Answer(0, answer + "\n", ""));

    assertEquals(outcome, completion.type());
    assertEquals(value, completion.value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <html>                                      | is not JSON
          {"kvs":[{"value":NaN}]}                     | is not JSON
          {"kvs":[{"value":"NA==","value":"Mw=="}]}   | has a key twice, or text after its JSON
          {"kvs":[{"value":"Mw=="}]} {"error":"lost"} | has a key twice, or text after its JSON
          """)
  void is_unreadable_if_it_is_not_one_plain_JSON_value(String text, String reason)
      throws Exception {
    Completion completion = completion("etcd", "read", new RequestResult.Answer(200, text, ""));

    assertEquals(true, completion.extra().get(UnreadableAnswerException.MARKER_FIELD));
    assertTrue(String.valueOf(completion.extra().get("error")).contains(", which " + reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd | {\"kvs\":[{\"value\":\"Mwo=\"}]}",
        "etcd | \uFEFF{\"kvs\":[{\"value\":\"Mw==\"}]}",
        "store | \uFEFF3"
      })
  void is_the_same_with_a_stored_newline_or_a_byte_order_mark(String store, String text)
      throws Exception {
    assertEquals(3L, completion(store, "read", new RequestResult.Answer(200, text, "")).value());
  }

  private static Completion completion(String store, String operation, RequestResult said)
      throws Exception {
    return completion(
        StoreDescriptionParser.read(PROGRAMS.resolve(store + ".yaml")), operation, said);
  }

  private static Completion completion(
      StoreDescription description, String operation, RequestResult said) {
    RequestDescription call =
        Objects.requireNonNull(description.clients().requests().get(operation));
    Object value = operation.equals("cas") ? List.of(1L, 2L) : null;
    return call.completion(
        new Op(0, 0, 0, Op.Type.INVOKE, operation, 1L, value, Map.of()), said, "n1");
  }
}
