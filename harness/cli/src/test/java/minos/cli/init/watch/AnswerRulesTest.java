package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import minos.cli.init.project.DescriptionText;
import minos.store.request.RequestResult.Answer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The rules that init writes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AnswerRulesTest {
  private final DescriptionText text = new DescriptionText();
  private final AnswerRules rules =
      new AnswerRules(new CurlCommand("GET", false, 1, "/", List.of(), ""), text);

  @Test
  void do_not_call_the_answer_for_an_absent_key_a_failure() {
    Answer missing = new Answer(404, "", "");
    rules.describeRead(
        List.of(new Answer(200, RequestProbe.PROBE_VALUE, ""), missing), 111, missing, 222);

    assertFalse(text.toString().contains("fail:"), text::toString);
    assertTrue(text.toString().contains("OPEN: do followers serve reads?"), text::toString);
  }

  @Test
  void take_no_error_for_a_value_if_the_store_answers_200_for_an_absent_key() {
    List<Answer> value = List.of(new Answer(200, RequestProbe.PROBE_VALUE, ""));
    rules.describeRead(value, 111, new Answer(404, "", ""), 222);
    assertFalse(text.toString().contains("ok:"), text::toString);

    rules.describeRead(value, 111, new Answer(200, "Error: no rows", ""), 222);
    assertTrue(text.toString().contains("ok: {status: 200, lacks: '(?i)\\b(err"), text::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"not the leader", "ErrWrongLeader", "leadership lost", ""})
  void leave_it_to_the_user_whether_a_refused_write_never_takes_effect(String error) {
    String reply = "{\"success\":%s,\"hint\":\"%s\"}";
    rules.describeWrite(
        List.of(new Answer(200, reply.formatted(true, ""), "")),
        List.of(new Answer(200, reply.formatted(false, error), "")));

    assertTrue(
        text.toString().contains("ok: {status: 200, has: '\"success\": *true'}"), text::toString);
    assertFalse(text.toString().contains("\n  fail:"), text::toString);
    assertTrue(text.toString().contains("\n  # fail:"), text::toString);
  }

  @Test
  void know_an_absent_key_within_the_log_of_a_client() {
    String log = "10:00:0%d connected%nget %d, got {%s}%n10:00:09 closed";

    rules.describeRead(
        List.of(new Answer(200, log.formatted(1, 111111111, RequestProbe.PROBE_VALUE), "")),
        111111111,
        new Answer(200, log.formatted(2, 222222222, ""), ""),
        222222222);

    assertTrue(text.toString().contains("has: '(?m)\\Q, got {}\\E$'"), text::toString);
  }
}
