package minos.history.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.history.AnyHistory;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.HistoryFormat;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A history in another format")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HistoryConverterTest {
  private static final String KEYED =
      """
      {"index":3,"time":10,"process":0,"type":"invoke","f":"write","key":"x","value":3}
      {"index":4,"time":12,"process":"nemesis","type":"info","f":"cut","value":["n1","n2"]}
      {"index":5,"time":20,"process":0,"type":"ok","f":"write","key":"x","value":3,"node":"n1"}
      {"index":6,"time":30,"process":1,"type":"invoke","f":"cas","key":"y","value":[1,2]}
      {"index":7,"time":40,"process":1,"type":"info","f":"cas","key":"y","value":null}
      """;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void is_the_same_in_EDN_and_JSON_lines_whatever_it_holds(int seed) throws Exception {
    Columns columns = Columns.of(AnyHistory.random(new SplittableRandom(seed), 2000));

    for (HistoryFormat format : List.of(HistoryFormat.EDN, HistoryFormat.JSON_LINES)) {
      assertEquals(ops(columns), ops(read(write(columns, format)).columns()), format::title);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {0, 1, 2, 3})
  void is_the_same_in_a_table_whatever_it_holds(int seed) throws Exception {
    List<Op> ops =
        AnyHistory.random(new SplittableRandom(seed), 2000).ops().stream()
            .map(op -> named(op, op.f().strip()))
            .toList();
    Columns columns = Columns.of(new History(ops));

    assertEquals(ops, ops(read(write(columns, HistoryFormat.CSV)).columns()));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"=1+1", "+1", "-x", "-", "@a", "=\"a\",1", "-1", "\"=1\""})
  void is_text_for_spreadsheets_where_they_would_calculate(String text) throws Exception {
    String f = text.startsWith("\"") ? "w" : text;
    Columns columns =
        Columns.of(
            new History(
                List.of(
                    new Op(0, 0, 0, Op.Type.INVOKE, f, text, text, Map.of("x" + f, text)),
                    new Op(1, 0, 0, Op.Type.OK, f, text, -7L, Map.of(f, List.of(text))))));

    String csv = write(columns, HistoryFormat.CSV);

    assertEquals(ops(columns), ops(read(csv).columns()), csv);
    assertFalse(csv.replace(",-7,", ",").matches("(?s).*(^|[,\n])\"?[=+@-].*"), csv);
  }

  @Test
  void has_objects_as_tuples_in_EDN_as_Jepsen_has_them() throws Exception {
    Columns columns = read(KEYED).columns();

    String edn = write(columns, HistoryFormat.EDN);

    assertEquals(
        "{:index 3, :time 10, :process 0, :type :invoke, :f :write, :value [\"x\" 3]}",
        edn.lines().findFirst().orElseThrow());
    assertEquals(ops(columns), ops(read(edn).columns()));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"w\",\"value\":[1,2]}",
        "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"cas\",\"key\":1,\"value\":2}",
        "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"w\",\"key\":[1],\"value\":2}",
      })
  void names_objects_where_tuples_would_be_read_as_something_else(String line) throws Exception {
    Columns columns = read(line + "\n").columns();

    assertEquals(ops(columns), ops(read(write(columns, HistoryFormat.EDN)).columns()));
  }

  @Test
  void loses_its_clock_in_a_log_and_says_so() throws Exception {
    Columns columns = read(KEYED).columns();
    StringWriter out = new StringWriter();

    List<String> notes = HistoryConverter.write(columns, HistoryFormat.JEPSEN_LOG, out);

    assertEquals(
        List.of("Jepsen's log omits field node (1)", "Jepsen's log omits index and time (5)"),
        notes);
    List<Op> again = ops(read(out.toString()).columns());
    assertEquals(
        ops(columns).stream().map(op -> op.f() + op.key() + op.value()).toList(),
        again.stream().map(op -> op.f() + op.key() + op.value()).toList());
    assertEquals(new Op(4, 4, 1, Op.Type.INFO, "cas", "y", null, Map.of()), again.getLast());
  }

  @Test
  void is_of_texts_without_failures_in_porcupines_kv() throws Exception {
    String text =
        """
        {:process 0, :type :invoke, :f :put, :key "0", :value "a"}
        {:process 1, :type :invoke, :f :get, :key "0", :value nil}
        {:process 0, :type :ok, :f :put, :key "0", :value "a"}
        """;
    String more =
        "{:process 2, :type :invoke, :f :put, :key \"0\", :value \"b\"}"
            + "{:process 2, :type :fail, :f :put, :key \"0\", :value \"b\"}"
            + "{:process 1, :type :info, :f :get, :key \"0\"}";
    StringWriter out = new StringWriter();

    List<String> notes = HistoryConverter.write(read(text + more).columns(), HistoryFormat.KV, out);

    assertEquals(text, out.toString());
    assertEquals(
        List.of(
            "porcupine's kv omits completions of unknown outcome (1)",
            "porcupine's kv omits failed operations (2)",
            "porcupine's kv omits index and time (3)"),
        notes);
  }

  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "KV|\"f\":\"put\",\"key\":\"a\",\"value\":1|porcupine's kv needs strings as values, not 1",
        "KV|\"f\":\"put\",\"key\":1,\"value\":\"a\"|porcupine's kv needs strings as keys, not 1",
        "KV|\"f\":\"cas\",\"key\":\"a\",\"value\":\"a\"|porcupine's kv supports get, put and"
            + " append, not cas",
        "JEPSEN_LOG|\"f\":\"w\",\"value\":{\"a\":1}|a Jepsen log cannot represent the value {a=1}",
        "JEPSEN_LOG|\"f\":\"w x\"|a Jepsen log cannot represent the operation w x",
        "JEPSEN_LOG|\"f\":\"cas\",\"key\":1,\"value\":2|a Jepsen log cannot represent keys",
        "JEPSEN_LOG|\"f\":\"read\",\"final?\":true|the verdict may depend on the field final?;"
            + " convert to jsonl, edn or csv",
        "KV|\"f\":\"get\",\"key\":\"a\",\"link\":1|the verdict may depend on the field link;"
            + " convert to jsonl, edn or csv",
        "CSV|\"f\":\"w\",\"Time\":1|CSV cannot have a column named 'Time'",
        "CSV|\"f\":\"w \"|CSV cannot represent the blanks around the operation w ",
      })
  void is_refused_where_it_would_be_another(HistoryFormat format, String fields, String why)
      throws Exception {
    String line = "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\"," + fields + "}\n";
    Columns columns = read(line).columns();

    NotRepresentableException refused =
        assertThrows(NotRepresentableException.class, () -> write(columns, format));

    assertEquals("index 0: " + why.strip(), String.valueOf(refused.getMessage()).strip());
  }

  @Test
  void is_not_written_as_kv_without_a_cas_that_has_read_its_key() throws Exception {
    String cas = "{:process 0, :f :cas, :key \"x\", :value [\"a\" \"b\"], ";
    Columns columns = read(cas + ":type :invoke}" + cas + ":type :fail, :mismatch true}").columns();

    assertThrows(NotRepresentableException.class, () -> write(columns, HistoryFormat.KV));
  }

  private static Op named(Op op, String f) {
    return new Op(
        op.index(), op.time(), op.process(), op.type(), f, op.key(), op.value(), op.extra());
  }

  private static List<Op> ops(Columns columns) {
    return columns.history().ops();
  }

  private static String write(Columns columns, HistoryFormat format) throws Exception {
    StringWriter out = new StringWriter();
    HistoryConverter.write(columns, format, out);
    return out.toString();
  }

  private static LoadedHistory read(String text) throws Exception {
    return HistoryReader.load(
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        "h",
        false,
        FieldNames.DEFAULT);
  }
}
