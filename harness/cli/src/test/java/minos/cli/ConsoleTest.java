package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

@DisplayName("The console")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ConsoleTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Console console =
      new Console(new PrintWriter(out), new PrintWriter(err), false, false, 100);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "::error::x                  | :\\u003aerror::x",
        "n1: ##[error]x              | n1: ##\\u005berror]x",
        "n1: ###VSO[task.complete]   | n1: ###VSO\\u005btask.complete]",
        "n1: ##teamcity[buildStop]   | n1: ##teamcity\\u005bbuildStop]",
        "n1: section_start:1:a       | n1: section_start\\u003a1:a",
        "n1: section_end:1:a         | n1: section_end\\u003a1:a"
      })
  void prints_no_command_of_a_CI_runner(String text, String shown) {
    console.say("before");
    console.say(text);
    console.complain("first line\n" + text);

    assertEquals("before\n" + shown + "\n", out.toString());
    assertEquals("minos: first line\n" + shown + "\n", err.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"    ", "\t", "\u00a0", "\u200b", "wrapped\n  ", "overwritten\r"})
  void finds_a_command_after_what_a_runner_skips(String before) {
    console.print(before + "::error::x");

    assertEquals(before + ":\\u003aerror::x", out.toString());
  }

  @Test
  void finds_a_command_that_is_written_in_pieces_anywhere_in_a_long_line() {
    for (int length = 0; length < 150; length++) {
      console.print("x".repeat(length) + "##team");
      console.out().write(new char[] {'c', 'i', 't', 'y'});
      console.out().write('[');
      console.say("");

      assertTrue(out.toString().endsWith("##teamcity\\u005b\n"), out::toString);
    }
  }

  @Test
  void leaves_other_text_as_it_is() {
    String text = "listens on [::1]:80, std::vector, # #[1], ## [2]\n:\n:";

    console.print(text);

    assertEquals(text, out.toString());
  }

  @Test
  void keeps_the_meaning_of_JSON() throws IOException {
    console.say("{\"error\":\"##[error] section_end:1\"}");

    assertEquals(
        "##[error] section_end:1",
        new ObjectMapper().readTree(out.toString()).path("error").asString());
  }

  @Test
  void prints_annotations_without_commands_inside_them() {
    console.annotate("::error title=kv::n1 wrote ##[group]");
    console.say("::error::x");

    assertEquals("::error title=kv::n1 wrote ##\\u005bgroup]\n:\\u003aerror::x\n", out.toString());
  }

  @Test
  void knows_that_its_output_cannot_be_written() throws IOException {
    Writer closed = Writer.nullWriter();
    closed.close();
    Console broken = new Console(new PrintWriter(closed), new PrintWriter(err), false, false, 100);

    broken.say("lost");

    assertTrue(broken.out().checkError());
  }
}
