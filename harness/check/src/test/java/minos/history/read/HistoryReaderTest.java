package minos.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import minos.history.Columns;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.write.JsonLines;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A history in a format of others")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class HistoryReaderTest {
  private static final String INVOKE = "{:process 0, :type :invoke, :f :write, :value 3}";
  private static final String OK = "{:type :ok :value 3 :f :write :process 0}";
  private static final List<Op> WRITE =
      List.of(
          new Op(0, 0, 0, Op.Type.INVOKE, "write", null, 3L, Map.of()),
          new Op(1, 1, 0, Op.Type.OK, "write", null, 3L, Map.of()));

  @ParameterizedTest
  @ValueSource(
      strings = {
        INVOKE + "\n" + OK,
        "[" + INVOKE + "\n " + OK + "]\n",
        "(" + INVOKE + ", " + OK + ")",
        "; a comment\n[" + INVOKE + " ; another }\n" + OK + "]",
        "#knossos.op.Op" + INVOKE + "\n#jepsen.history.Op " + OK + "\n",
        "#_{:process 9} " + INVOKE + " #_ #_ 1 2 " + OK,
        "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0   :ok    :write  3\n",
      })
  void is_known_by_what_it_holds(String text) throws Exception {
    assertEquals(WRITE, read(text));
  }

  @Test
  void is_read_whichever_way_its_text_is_encoded() throws Exception {
    String text = INVOKE.replace("3", "\"\uD83D\uDE00é\"");
    for (Charset wide : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      for (int before = 8_100; before < 8_200; before++) {
        byte[] bytes = ("\uFEFF" + " ".repeat(before) + text).getBytes(wide);
        Columns columns =
            HistoryReader.load(
                    new ByteArrayInputStream(bytes), "wide.edn", false, FieldNames.DEFAULT)
                .columns();
        assertEquals("\uD83D\uDE00é", columns.operation(0).invocation().value());
      }
    }
    assertEquals(WRITE, read("\uFEFF" + INVOKE + "\n" + OK));
  }

  @Test
  void may_have_blank_lines_among_JSON() throws Exception {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    JsonLines.write(WRITE, lines);

    assertEquals(WRITE, read("\n" + lines.toString(StandardCharsets.UTF_8) + " \t\r\n\n  "));
  }

  @Test
  void has_nothing_in_an_empty_cell_of_a_table_that_quotes_everything() throws Exception {
    String table = "process,type,f,value\n0,invoke,write,3\n0,ok,write,";
    String quoted = table.replace(",", "\",\"").replace("\n", "\"\n\"");

    assertEquals("", read(table + "\"\"").getLast().value());
    assertEquals(read(table), read("\"" + quoted + "\""));
  }

  @Test
  void says_what_to_do_about_what_does_not_fit_in_memory() {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            throw new OutOfMemoryError();
          }

          @Override
          public int read(byte[] bytes, int from, int length) {
            throw new OutOfMemoryError();
          }
        };

    IOException refused =
        assertThrows(
            IOException.class,
            () ->
                HistoryReader.load(
                    new SequenceInputStream(
                        new ByteArrayInputStream(new byte[] {'{', '"'}), endless),
                    "soak.jsonl",
                    false,
                    FieldNames.DEFAULT));

    assertTrue(
        String.valueOf(refused.getMessage()).startsWith("soak.jsonl: too long for a heap of "),
        refused::toString);
  }

  @Test
  void fails_if_reading_a_JSON_array_breaks_off_with_an_error() {
    String event = "{\"process\":0,\"type\":\"%s\",\"f\":\"write\",\"value\":1},\n";
    String begun = "[" + (event.formatted("invoke") + event.formatted("ok")).repeat(20_000);
    InputStream broken =
        new InputStream() {
          @Override
          public int read() throws IOException {
            return read(new byte[1], 0, 1);
          }

          @Override
          public int read(byte[] bytes, int from, int length) throws IOException {
            throw new IOException("bad disk");
          }
        };
    InputStream in =
        new SequenceInputStream(
            new ByteArrayInputStream(begun.getBytes(StandardCharsets.UTF_8)), broken);

    IOException failure =
        assertThrows(
            IOException.class, () -> HistoryReader.load(in, "h", false, FieldNames.DEFAULT));

    assertEquals("bad disk", failure.getMessage());
  }

  @Test
  void is_unpacked() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      JsonLines.write(WRITE, gzip);
    }

    assertEquals(
        WRITE,
        HistoryReader.load(
                new ByteArrayInputStream(packed.toByteArray()), "h", false, FieldNames.DEFAULT)
            .columns()
            .history()
            .ops());
  }

  @Test
  void is_empty_in_an_empty_file() throws Exception {
    assertEquals(List.of(), read(""));
    assertEquals(List.of(), read(" \n"));
    assertEquals(List.of(), read("[]"));
    assertEquals(List.of(), read("; nothing"));
  }

  @Test
  void keeps_index_time_and_further_fields_and_never_goes_back_in_time() throws Exception {
    List<Op> ops =
        read(
            "{:process 1 :type :invoke :f :read :value nil :index 4 :time 70}"
                + "{:process 1 :type :fail :f :read :value nil :index 9 :time 60"
                + " :error [:oops \"no\"] :a nil}");

    assertEquals(
        List.of(
            new Op(4, 70, 1, Op.Type.INVOKE, "read", null, null, Map.of()),
            new Op(
                9,
                70,
                1,
                Op.Type.FAIL,
                "read",
                null,
                null,
                Map.of("error", List.of("oops", "no")))),
        ops);
  }

  @Test
  void reads_every_kind_of_value() throws Exception {
    Object value =
        read("{:process 0 :type :invoke :f :x :value [nil true -7 +2 1.5e3 9N"
                + " 99999999999999999999 \"a\\n\\\"\\u0041\" :b {:k 1, \"l\" (2)} #{5} \\c]}")
            .getFirst()
            .value();

    assertEquals(
        Arrays.asList(
            null,
            true,
            -7L,
            2L,
            1500L,
            9L,
            new BigInteger("99999999999999999999"),
            "a\n\"A",
            "b",
            Map.of("k", 1L, "l", List.of(2L)),
            List.of(5L),
            "c"),
        value);
  }

  @Test
  void reads_the_same_transaction_in_every_way() throws Exception {
    String edn = "[[:append :x 3] [:r :y [1 2 3]] [:r :z []] [:r :x [3]]]";
    String json = "[[\"append\",\"x\",3],[\"r\",\"y\",[1,2,3]],[\"r\",\"z\",[]],[\"r\",\"x\",[3]]]";
    // the second event has a form that only the slow parsers know
    for (String text :
        List.of(
            "{:process 0 :type :invoke :f :txn :value %s}{:process 0 :type :ok :f :txn :value %s :node 1}"
                .formatted(edn, edn),
            "0 :invoke :txn %s\n0 :ok :txn %s\n".formatted(edn, edn.replace("1 2", "1 +2")),
            """
            {"process":0,"type":"invoke","f":"txn","value":%s}
            {"process": 0, "type": "ok", "f": "txn", "value": %s}
            {"process":0,"type":"\\u0069nvoke","f":"txn","value":%s}
            """
                .formatted(json, json.replace(",", ", "), json))) {
      InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
      Columns columns = HistoryReader.load(in, "txns", false, FieldNames.DEFAULT).columns();

      assertEquals(columns.argument(0), columns.result(0), text);
      assertEquals(columns.argument(0), columns.argument(columns.size() - 1), text);
      assertEquals(
          Arrays.asList(
              List.of("append", "x", 3L),
              List.of("r", "y", List.of(1L, 2L, 3L)),
              List.of("r", "z", List.of()),
              List.of("r", "x", List.of(3L))),
          columns.values().get(columns.argument(0)));
    }
  }

  @Test
  void takes_independent_tuples_apart() throws Exception {
    List<Op> ops =
        read(
            """
            [{:process 0 :type :invoke :f :cas :value ["x" [1 2]]}
             {:process 1 :type :invoke :f :read :value [7 nil]}
             {:process :nemesis :type :info :f :start :value nil}
             {:process 0 :type :info :f :cas :value :timed-out}
             {:process 1 :type :ok :f :read :value [7 [8 9]]}]
            """);

    assertEquals(Arrays.asList("x", 7L, null, "x", 7L), ops.stream().map(Op::key).toList());
    assertEquals(
        Arrays.asList(List.of(1L, 2L), null, null, "timed-out", List.of(8L, 9L)),
        ops.stream().map(Op::value).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"[1 2]", "[:a 1 2]", "1.5", "1.5M", "99999999999999999999", "{:id 1}", "true"})
  void takes_tuples_apart_whatever_the_key_is(String key) throws Exception {
    List<Op> ops =
        read(
            """
            {:process 0 :type :invoke :f :write :value [KEY 3]}
            {:process 0 :type :ok :f :write :value [KEY 3]}
            {:process 0 :type :invoke :f :read :value [7 nil]}
            {:process 0 :type :ok :f :read :value [7 nil]}
            """
                .replace("KEY", key));

    assertNotNull(ops.getFirst().key());
    assertEquals(Arrays.asList(3L, 3L, null, null), ops.stream().map(Op::value).toList());
    assertEquals(7L, ops.getLast().key());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[[:append 1 2] [:r 3 nil]]",
        "[[:w 1 2] [:w 3 4]]",
        "[[:read :x] [:write :y 1]]",
        "[[:poll] [:send 1 2]]",
        "[nil 3]"
      })
  void leaves_transactions_of_two_as_they_are(String value) throws Exception {
    List<Op> ops = read("{:process 0 :type :invoke :f :txn :value %s}".formatted(value));

    assertNull(ops.getFirst().key());
  }

  @Test
  void leaves_a_cas_of_one_register_as_it_is() throws Exception {
    List<Op> ops = read("{:process 0 :type :invoke :f :cas :value [1 2]}");

    assertEquals(List.of(1L, 2L), ops.getFirst().value());
  }

  @Test
  void takes_an_excuse_in_a_log_for_no_result() throws Exception {
    String begin = "INFO  jepsen.util - 5\t:invoke\t:cas\t[0 1]\n";

    List<Op> ops = read(begin + "INFO  jepsen.util - 5\t:info\t:cas\t:timed-out\n");

    assertEquals(List.of(0L, 1L), ops.getFirst().value());
    assertEquals(new Op(1, 1, 5, Op.Type.INFO, "cas", null, null, Map.of()), ops.get(1));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "hello|1:1: unknown format; expected JSON lines, EDN of Jepsen or Knossos, a Jepsen log,"
            + " or CSV with columns process, type and f",
        "[3]|1:2: expected an operation, such as {:process 0, :type :invoke, :f :read, :value nil}",
        "[{:type :ok} |1:2: key :process is missing",
        "{:process 0 :type :began :f :read}|1:1: key :type is :began, expected :invoke, :ok, :fail"
            + " or :info",
        "{:process -1 :type :ok :f :read}|1:1: key :process is -1, expected a non-negative"
            + " integer or :nemesis",
        "{:process 0 :type :ok :f 3}|1:1: key :f is 3, expected the name of an operation, such as"
            + " :read",
        ", {:process 0 :type :ok :f :read} {:process 0 :type :invoke :f :read}|1:3: process 0"
            + " completes read without invoking it; record the invocation first",
        "{:process 0 :process 1}|1:21: key :process occurs twice",
        "{:process 0 :type :invoke :f :r :process 1}|1:41: key :process occurs twice",
        "{:process 0 :type :invoke :f :r :value :a} {:process 1 :type :invoke :f :r :value"
            + " \"a\"}|1:44: :a and \"a\" would become the same value; use only keywords or only"
            + " strings",
        "{:process 0 :type}|1:18: key :type has no value",
        "{:process 0 :type :ok :f :r :value 1/2}|1:36: 1/2 is not a valid number",
        "{:process 0 :type :ok :f :r :value null}|1:36: EDN has no null; write nil",
        "{:process 0 :type :ok :f :r :value 0x10}|1:36: 0x10 is not a valid number",
        "{:process \"0|1:13: the file ends within a string",
        "{:process ]}|1:11: found ], expected a value",
        "{:process|1:10: the file ends, expected a value",
        "{:process 0|1:12: the file ends, expected }",
        "[] []|1:4: the file continues after the vector of operations",
        "{:process 0 :type :invoke :f :write :value [:a \"a\"]}|1:1: :a and \"a\" would become"
            + " the same value; use only keywords or only strings",
        "INFO  jepsen.util - x|1:1: expected an event, such as \"INFO  jepsen.util - 0 :invoke"
            + " :read nil\"",
        "0 :invoke :cas [1 2] 3|1:22: more than one value, expected the end of the line",
        "0 :invoke :cas [1|1:16: expected a number, a string, a keyword or a list of them",
      })
  void is_refused_with_the_place_and_what_was_expected(String text, String message) {
    assertEquals("h:" + message, refusal(text));
  }

  @Test
  void is_refused_in_the_line_where_an_operation_fails_after_its_info() {
    String begin = "[" + INVOKE + "\n" + INVOKE.replace(":invoke", ":info") + "\n";

    assertEquals(
        "h:3:2: process 0 completes write without invoking it; record the invocation first",
        refusal(begin + " " + INVOKE.replace(":invoke", ":fail") + "]"));
  }

  @Test
  void is_refused_where_brackets_never_end() {
    assertEquals(
        "h:1:502: more than 500 nested brackets, the limit", refusal("[" + "[".repeat(100_000)));
  }

  @Test
  void is_refused_where_it_is_no_text() {
    byte[] bytes = {'[', '"', (byte) 0xff, '"', ']'};

    MalformedHistoryException refused =
        assertThrows(
            MalformedHistoryException.class,
            () ->
                HistoryReader.load(
                    new ByteArrayInputStream(bytes), "h", false, FieldNames.DEFAULT));

    assertEquals("h:1:5: not UTF-8, expected text", refused.getMessage());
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

  private static String refusal(String text) {
    return String.valueOf(
        assertThrows(MalformedHistoryException.class, () -> read(text)).getMessage());
  }
}
