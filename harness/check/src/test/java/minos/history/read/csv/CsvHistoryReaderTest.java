package minos.history.read.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A history in a table")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CsvHistoryReaderTest {
  private static final List<Op> WRITE =
      List.of(
          new Op(0, 0, 0, Op.Type.INVOKE, "write", "x", 3L, Map.of()),
          new Op(1, 1, 0, Op.Type.OK, "write", "x", null, Map.of()));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "process,type,f,key,value\n0,invoke,write,x,3\n0,ok,write,x,\n",
        "process,type,f,key,value\r\n0,invoke,write,x,3\r\n\r\n0,ok,write,x,nil\r\n",
        "index;time;process;type;f;key;value\n0;0;0;invoke;write;x;3\n1;1;0;ok;write;x;null",
        "\"Value\"\tF\tType\tProcess\tKey\n3\twrite\tinvoke\t0\tx\n\twrite\tok\t0\tx\n",
        "\uFEFFtype,process,f,key,value,error\ninvoke,0,write,x,3,\nok,0,write,x,,\n",
      })
  void is_read_by_the_names_of_its_columns(String text) throws Exception {
    assertEquals(WRITE, read(text));
  }

  @Test
  void is_refused_if_a_later_part_has_its_columns_in_another_order() {
    String text =
        "process,type,f,key,value\n0,invoke,write,x,3\nprocess,type,f,value,key\n0,ok,write,,x\n";

    String message = assertThrows(MalformedHistoryException.class, () -> read(text)).toString();

    assertTrue(message.contains("3:1: a second header has the columns of line 1"), message);
  }

  /** A blank after each separator means nothing, but leaves every row to the slow parser. */
  @Test
  void means_the_same_to_the_fast_and_the_slow_parser() throws Exception {
    List<String> cells =
        List.of(
            "",
            "0",
            "-3",
            "-0",
            "1.5",
            "1e3",
            "12x",
            "9999999999999999999",
            "nil",
            "nile",
            "null",
            "true",
            "false",
            "k-1",
            "a b",
            "-",
            "\"[1,-2]\"",
            "\"[null,7,8]\"",
            "\"[]\"",
            "\"[1,2.5]\"",
            "\"[4]\"",
            "\"5\"");
    StringBuilder text = new StringBuilder("time;process;type;f;key;value;error\n");
    int process = 0;
    for (String key : List.of("", "7", "x")) {
      for (String cell : cells) {
        String end = process % 2 == 0 ? "\n" : "\r\n";
        String type = List.of("ok", "fail", "info").get(process % 3);
        text.append("%d;%d;invoke;put-2;%s;%s;".formatted(10 * process, process, key, cell) + end);
        text.append("%d;%d;%s;put-2;%s;%s;".formatted(10 * process + 1, process, type, key, cell));
        text.append((process++ % 5 == 0 ? "slow" : "") + end);
      }
    }

    assertEquals(read(text.toString().replace(";", "; ")), read(text.toString()));
  }

  @Test
  void holds_every_kind_of_value() throws Exception {
    List<String> cells =
        List.of(
            "",
            "-7",
            "99999999999999999999",
            "1.5",
            "true",
            "word",
            "\"\"",
            "\"\"\"3\"\"\"",
            "\"[1,[2,null]]\"",
            "\"{\"\"a\"\": 1}\"",
            "\"two\nlines, \"\"quoted\"\"\"",
            "1/2",
            "naïve");
    StringBuilder text = new StringBuilder("process,type,f,value\n");
    for (int process = 0; process < cells.size(); process++) {
      text.append(process).append(",invoke,x,").append(cells.get(process)).append('\n');
    }

    assertEquals(
        Arrays.asList(
            null,
            -7L,
            new BigInteger("99999999999999999999"),
            1.5,
            true,
            "word",
            "",
            "3",
            List.of(1L, Arrays.asList(2L, null)),
            Map.of("a", 1L),
            "two\nlines, \"quoted\"",
            "1/2",
            "naïve"),
        read(text.toString()).stream().map(Op::value).toList());
  }

  @Test
  void keeps_further_columns_and_the_nemesis() throws Exception {
    assertEquals(
        List.of(
            new Op(
                0, 0, Op.NEMESIS, Op.Type.INFO, "cut", null, null, Map.of("node", "n1", "t", 2L))),
        read("process,type,f,node,t\nnemesis,info,cut,n1,2\n"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "process,type,f,f;0,invoke,x,x|1:16: column f occurs twice",
        "process,type,f,;0,invoke,x,x|1:16: a column has no name",
        "process,type,f;0,invoke|2:1: 2 cells, but the header has 3",
        "process,type,f;0,begin,x|2:3: field \"type\" is \"begin\", expected \"invoke\","
            + " \"ok\", \"fail\" or \"info\"; if it means one of them, add for example"
            + " --fields ok=begin",
        "process,type,f;-1,invoke,x|2:1: field \"process\" is -1, expected a non-negative integer"
            + " or \"nemesis\"",
        "process,type,f;0,invoke,|2:10: field \"f\" is null, expected the name of an operation,"
            + " such as \"read\"",
        "process,type,f,value;0,invoke,x,[1|2:12: column value is [1, expected valid JSON, or a"
            + " string that does not begin like JSON",
        "process,type,f;0,ok,x;0,invoke,x|2:1: process 0 completes x without invoking it; record"
            + " the invocation first",
        "process,type,f;0,invoke,\"x\"y|2:13: text after a closing quote, expected the end of the"
            + " cell",
        "process,type,f;0,invoke,\"x|2:12: the file ends within quotes",
      })
  void is_refused_with_the_place_and_what_was_expected(String text, String message) {
    MalformedHistoryException refused =
        assertThrows(MalformedHistoryException.class, () -> read(text.replace(';', '\n')));

    assertEquals("h:" + message, refused.getMessage());
  }

  private static List<Op> read(String text) throws IOException, MalformedHistoryException {
    return HistoryReader.load(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            "h",
            false,
            FieldNames.DEFAULT)
        .columns()
        .history()
        .ops();
  }
}
