package minos.history.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.read.HistoryReader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A history for other tools")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HistoryForToolsTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void has_a_file_without_tuples_for_each_key_for_Knossos() throws Exception {
    knossos("0 :invoke :write [x 1];0 :ok :write [x 1];0 :invoke :cas [a/b [1 2]]");

    assertEquals(
        List.of(
            "{:time 0, :process 0, :type :invoke, :f :write, :value 1}",
            "{:time 1, :process 0, :type :ok, :f :write, :value 1}"),
        lines("x.edn"));
    assertEquals(
        List.of("{:time 2, :process 0, :type :invoke, :f :cas, :value [1 2]}"), lines("a_b.edn"));
  }

  @Test
  void has_a_file_of_its_own_for_each_key_whatever_the_keys_are() throws Exception {
    knossos("0 :invoke :write [a/b 1];1 :invoke :write [a_b-2 2];2 :invoke :write [a_b 3]");

    assertEquals(1, lines("a_b.edn").size());
    assertTrue(lines("a_b-2.edn").getFirst().endsWith(":value 2}"));
    assertTrue(lines("a_b-2-2.edn").getFirst().endsWith(":value 3}"));
  }

  @Test
  void says_that_a_read_found_nil_since_Knossos_takes_nil_for_anything() throws Exception {
    knossos("0 :invoke :read nil;0 :ok :read nil;0 :invoke :write nil");

    assertEquals(
        List.of(
            "{:time 0, :process 1, :type :invoke, :f :write, :value :nil}",
            "{:time 0, :process 1, :type :ok, :f :write, :value :nil}",
            "{:time 0, :process 0, :type :invoke, :f :read, :value nil}",
            "{:time 1, :process 0, :type :ok, :f :read, :value :nil}",
            "{:time 2, :process 0, :type :invoke, :f :write, :value :nil}"),
        lines("history.edn"));
  }

  @Test
  void begins_with_the_empty_text_for_Knossos_where_a_get_found_it() throws Exception {
    knossos("0 :invoke :get nil;0 :ok :get \"\"");

    assertTrue(lines("history.edn").getFirst().endsWith(":f :write, :value \"\"}"));
  }

  @Test
  void keeps_what_an_unfinished_write_wrote() throws Exception {
    knossos("0 :invoke :write 3;0 :info :write :timeout");

    assertEquals(
        "{:time 1, :process 0, :type :info, :f :write, :value 3}", lines("history.edn").getLast());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "0 :invoke :append 1|supports read, write, cas, acquire and release, not append",
        "0 :invoke :cas 1|needs a cas of [old new], not 1",
        "0 :invoke :write [nil 1];0 :ok :write [4 1]|has no registers with versions",
      })
  void is_refused_where_the_command_line_of_Knossos_has_no_model(String history, String why) {
    NotRepresentableException refused =
        assertThrows(NotRepresentableException.class, () -> knossos(history));

    assertTrue(String.valueOf(refused.getMessage()).endsWith("knossos.cli " + why));
  }

  @Test
  void has_transactions_with_keywords_and_the_steps_of_failed_ones_for_Elle() throws Exception {
    StringWriter out = new StringWriter();

    HistoryConverter.writeForElle(
        read("0 :invoke :txn [[:append 3 1] [:read 4 nil]];0 :fail :txn nil"), out);

    assertEquals(
        """
        {:index 0, :time 0, :process 0, :type :invoke, :f :txn, :value [[:append 3 1] [:r 4 nil]]}
        {:index 1, :time 1, :process 0, :type :fail, :f :txn, :value [[:append 3 1] [:r 4 nil]]}
        """,
        out.toString());
  }

  @Test
  void has_an_unknown_outcome_for_each_transaction_without_a_completion_for_Elle()
      throws Exception {
    StringWriter out = new StringWriter();

    HistoryConverter.writeForElle(
        read("0 :invoke :txn [[:append 3 1]];1 :invoke :txn [[:r 3 nil]];1 :ok :txn [[:r 3 [1]]]"),
        out);

    assertEquals(
        """
        {:index 0, :time 0, :process 0, :type :invoke, :f :txn, :value [[:append 3 1]]}
        {:index 1, :time 1, :process 1, :type :invoke, :f :txn, :value [[:r 3 nil]]}
        {:index 2, :time 2, :process 1, :type :ok, :f :txn, :value [[:r 3 [1]]]}
        {:index 3, :time 2, :process 0, :type :info, :f :txn, :value [[:append 3 1]]}
        """,
        out.toString());
  }

  @Test
  void has_balances_by_number_and_names_as_keywords_for_Jepsen() throws Exception {
    Columns columns =
        columns(
            """
            {:process 0, :type :invoke, :f :transfer, :value {:from 0, :amount 5}}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value {0 10, -1 5}, :error "so so"}
            """);

    JepsenFolderWriter.write(columns, "{:valid? true}", folder);

    assertEquals(
        List.of(
            "0\t:invoke\t:transfer\t{:amount 5, :from 0}",
            "1\t:invoke\t:read\tnil",
            "1\t:ok\t:read\t{-1 5, 0 10}\tso so"),
        lines("history.txt"));
    assertTrue(lines("history.edn").getFirst().endsWith(":value {:amount 5, :from 0}}"));
    assertEquals(List.of("{:valid? true}"), lines("results.edn"));
  }

  private void knossos(String history) throws Exception {
    KnossosFolderWriter.write(read(history), folder);
  }

  private List<String> lines(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file));
  }

  /** Reads events that are separated by semicolons instead of lines. */
  private static Columns read(String history) throws Exception {
    return columns(
        history.replaceAll("\\[(x|a/b) ", "[\"$1\" ").replace(' ', '\t').replace(';', '\n') + "\n");
  }

  private static Columns columns(String text) throws Exception {
    return HistoryReader.load(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            "h",
            false,
            FieldNames.DEFAULT)
        .columns();
  }
}
