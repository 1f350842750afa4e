package minos.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import minos.history.format.FieldNames;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A lenient reader")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LenientTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"r\"};oops;{};"
            + "{\"index\":1,\"time\":0,\"process\":0,\"type\":\"ok\",\"f\":\"r\"};|2:|3:",
        "{:process 0 :type :invoke :f :r};{:process 0 :type ]};{:process 0};"
            + "{:process 0 :type :ok :f :r}|2:|3:",
        "[{:process 0 :type :invoke :f :r};{:process 0 :type 1/2}; {:type :ok :f :r :process 0}"
            + ";{:process ]|2:|4:",
        "[{:process 0 :type :invoke :f :r} {:process 0 :type :ok :f :r};:x;#_|2:1:|3:3:",
        "0 :invoke :r nil;hello;0 :ok;0 :ok :r nil|2:1|3:1",
        "process,type,f;0,invoke,r;0,ok;0,\"ok\"x,r;0,ok,r|3:1|4:7",
      })
  void leaves_out_what_is_malformed_and_names_it(String text, String first, String second)
      throws Exception {
    LoadedHistory loaded = load(text);

    assertEquals(1, loaded.columns().size());
    assertEquals(true, loaded.columns().isOk(0));
    assertEquals(2, loaded.missingEvents().lineCount(), loaded.warnings()::toString);
    assertEquals(
        List.of("left out: h:" + first, "left out: h:" + second),
        List.of(
            beginning(loaded.warnings().get(0), first),
            beginning(loaded.warnings().get(1), second)));
  }

  @Test
  void names_a_hundred_and_counts_the_rest() throws Exception {
    LoadedHistory loaded = load("0 :invoke :r nil\n" + "hello\n".repeat(1300));

    assertEquals(1300, loaded.missingEvents().lineCount());
    assertEquals(101, loaded.warnings().size());
    assertEquals("left out: h: 1,200 more", loaded.warnings().getLast());
  }

  @Test
  void forgets_the_brackets_of_what_it_left_out() throws Exception {
    String op = "{:process 0 :type :invoke :f :r :error [[1]]}";

    LoadedHistory loaded = load("{:process [[[[[[[[ }\n".repeat(100) + op);

    assertEquals(100, loaded.missingEvents().lineCount());
    assertEquals(1, loaded.columns().size());
  }

  /** The nemesis, or an invocation, is out of order after completions without invocations. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"index\":3,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\"}|1|1",
        "{\"index\":3,\"process\":1,\"type\":\"invoke\",\"f\":\"r\"}|2|0"
      })
  void leaves_out_what_is_out_of_order(String event, int skipped, int operations) throws Exception {
    LoadedHistory loaded =
        load(
            "{\"index\":5,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"heal\"};"
                + "{\"index\":6,\"process\":0,\"type\":\"ok\",\"f\":\"r\"};"
                + event
                + ";");

    assertEquals(skipped, loaded.missingEvents().lineCount(), loaded.warnings()::toString);
    assertEquals(operations, loaded.columns().size());
  }

  @Test
  void leaves_nothing_out_of_what_is_whole() throws Exception {
    assertEquals(List.of(), load("0 :invoke :r nil").warnings());
  }

  private static String beginning(String warning, String place) {
    return warning.substring(
        0, Math.min(warning.length(), "left out: h:".length() + place.length()));
  }

  private static LoadedHistory load(String text) throws Exception {
    byte[] bytes = text.replace(';', '\n').getBytes(StandardCharsets.UTF_8);
    return HistoryReader.load(new ByteArrayInputStream(bytes), "h", true, FieldNames.DEFAULT);
  }
}
