package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.check.Validity;
import minos.cli.TestCommandLine;
import minos.library.Histories;
import minos.library.HistoryCheck;
import minos.model.Models;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("A history with several plausible readings")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Isolated // It replaces standard input.
class ReadingsTest {
  /** Two logs one after the other: by its time, the read came between the writes. */
  private static final String CONCATENATED =
      "0 write 1 1000 2000; 0 write 2 5000 6000; 1 read 1 3000 4000";

  @TempDir Path folder;

  private CheckedText check(@Nullable String options, String text) throws IOException {
    return CheckedText.of(folder.resolve("history"), options, text);
  }

  /** The history is unknown, and names two options that give it opposite verdicts. */
  private void assertDepends(String text, String valid, String invalid) throws IOException {
    check(null, text).assertIs(2, valid);
    check(null, text).assertIs(2, invalid);
    check(valid, text).assertIs(0, "");
    check(invalid, text).assertIs(1, "");
  }

  private void assertQuietly(int code, String text) throws IOException {
    CheckedText checked = check(null, text);
    checked.assertIs(code, "");
    assertFalse(checked.said().contains("warning"), checked.said());
  }

  /** Events in a format, for operations of the form {@code process f value start end}. */
  private static String events(String format, String operations) {
    StringBuilder text = new StringBuilder();
    for (String operation : operations.split("; ", -1)) {
      String[] it = operation.split(" ", -1);
      text.append(format.formatted(it[0], "invoke", it[1], it[2], it[3]));
      text.append(format.formatted(it[0], "ok", it[1], it[2], it[4]));
    }
    return text.toString();
  }

  private static String json(String operations) {
    return events(
        "{\"process\":%s,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s,\"time\":%s}\n", operations);
  }

  /** Records of porcupine that follow each other, each as {@code f value output}. */
  private static String records(String... operations) {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < operations.length; at++) {
      String[] it = operations[at].replace('\'', '"').split(" ", 3);
      text.append(
          "{\"ClientId\":0,\"Input\":{\"Op\":\"%s\",\"Value\":%s},\"Output\":{%s},\"Call\":%d,\"Return\":%d}\n"
              .formatted(it[0], it[1], it[2], 2 * at, 2 * at + 1));
    }
    return text.toString();
  }

  @Test
  void may_be_in_the_order_of_its_lines_or_of_its_times() throws IOException {
    String lines = "--fields order=lines";
    String time = "--fields order=time";
    assertDepends(json(CONCATENATED), time, lines);
    assertDepends(
        events("{:process %s :type :%s :f :%s :value %s :time %s}\n", CONCATENATED), time, lines);
    assertDepends(
        "process,type,f,value,time\n" + events("%s,%s,%s,%s,%s\n", CONCATENATED), time, lines);
    assertDepends(
        events(
            "2024-05-01 12:00:0%5$.1s,000 INFO jepsen.util - %1$s\t:%2$s\t:%3$s\t%4$s\n",
            CONCATENATED),
        time,
        lines);
    assertDepends(json("0 write 1 1 2; 1 read 1 7 8; 0 write 2 5 6"), lines, time);
    assertQuietly(0, json("0 write 1 1 2; 1 read 1 7 8; 2 read 1 5 6"));
    assertQuietly(1, json("0 write 1 1 2; 1 read 1 7 8; 2 read 3 5 6"));
  }

  /** The same events in JSON lines, a JSON array, EDN and CSV, with one more field. */
  private static List<String> inAllFormats(String field, String operations) {
    String lines = json(operations).replace("\"time\"", '"' + field + '"');
    return List.of(
        lines,
        "[" + lines.strip().replace("\n", ",") + "]",
        events("{:process %s :type :%s :f :%s :value %s :" + field + " %s}\n", operations),
        "process;type;f;value;" + field + "\n" + events("%s;%s;%s;%s;%s\n", operations));
  }

  @Test
  void may_have_its_times_in_another_field() throws IOException {
    String lines = "--fields order=lines";
    String time = "--fields order=time,time=";
    String dates = CONCATENATED.replaceAll("(\\d)000", "\"2024-05-01T12:00:0$1Z\"");
    for (String operations :
        List.of(
            CONCATENATED,
            dates,
            dates.replace("Z", ""),
            "0 write 1 1 2; 0 write 2 5 6.5; 1 read 1 2.5 3")) {
      for (String text : inAllFormats("seen", operations)) {
        assertDepends(text, time + "seen", lines);
      }
    }
    for (String text : inAllFormats("ts", "1 read 1 10 11; 0 write 1 1 2; 0 write 2 3 4")) {
      check(null, text).assertIs(1, "");
    }
    String stale = inAllFormats("ts", "0 write 1 1 2; 1 read 1 10 11; 0 write 2 3 4").getFirst();
    assertDepends(stale, lines, time + "ts");
    check("--fields order=time", stale).assertIs(2, time + "ts");
    assertEquals(2, checkPiped(stale, "--follow", "--model=register"));
  }

  @Test
  void has_no_times_in_counters_ids_or_durations() throws IOException {
    for (String operations :
        List.of(
            "0 write 1 1 2; 0 write 2 3 4; 1 read 2 1 2; 1 read 2 3 4; 2 read 2 0 1",
            "0 write 1 3 3; 0 write 2 7 7; 0 read 2 9 9; 1 read 2 1 1",
            "0 write 1 5 9; 0 write 2 7 20; 1 read 2 1 2")) {
      check(null, inAllFormats("n", operations).getFirst()).assertIs(0, "");
    }
  }

  @Test
  void may_have_the_answer_of_a_cas_beside_its_value() throws IOException {
    String refused =
        "0 write 1 0 0; 1 cas [5,2] null false; 1 read 1 0 0".replace(" 0 0", " null null");
    for (String field : List.of("result", "applied", "cas_succeeded", "success")) {
      for (String text : inAllFormats(field, refused)) {
        check(null, text).assertIs(0, "");
        check(null, text.replace("[5,2]", "[1,2]")).assertIs(1, "");
      }
    }
    String lines = inAllFormats("result", refused).getFirst();
    check(null, lines.replace("false", "0")).assertIs(2, "--fields refused=0");
    assertEquals(0, checkPiped(lines, "--follow", "--model=cas-register"));
    check(null, "process;f;value;call;return;applied\n0;write;1;1;2;\n0;cas;[5,2];3;4;False\n")
        .assertIs(0, "");
  }

  @Test
  void may_spell_the_result_of_a_cas_in_capitals() throws IOException {
    for (String word : List.of("False", "FALSE")) {
      String rows =
          """
          process;f;value;call;return;res
          0;write;1;1;2;
          0;cas;[5,2];3;4;WORD
          0;cas;[1,3];5;6;True
          1;read;;7;8;3
          """;
      check("--fields result=res", rows.replace("WORD", word)).assertIs(0, "");
      String events = "0 write 1 null null; 1 cas [5,2] null " + word + "; 1 read null null 1";
      check("--fields result=res", inAllFormats("res", events).getLast()).assertIs(0, "");
    }
  }

  @Test
  void is_refused_with_advice_if_an_operation_ends_at_zero() throws IOException {
    check(null, "process,f,value,call,return\n0,write,1,5,0\n")
        .assertIs(254, "leave its end empty");
  }

  @Test
  void may_have_times_in_any_unit_which_only_a_bound_in_seconds_cares_about() throws IOException {
    String stale = json("0 write 1 0 5; 0 write 2 10 15; 1 read 1 9000 9005");
    String bound = "--consistency bounded-staleness:2s";

    check(bound, stale).assertIs(2, "--fields unit=ms");
    check(bound + " --fields unit=ms", stale).assertIs(1, "");
    check(bound + " --fields unit=us", stale).assertIs(0, "");
    check(bound, json("0 write 1 0 1000000; 0 write 2 2000000 3000000; 1 read 1 4000000 5000000"))
        .assertIs(0, "");
    assertQuietly(1, stale);
  }

  @Test
  void has_no_age_without_times_in_any_unit() throws IOException {
    String stale =
        """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1}
        {"process":"nemesis","type":"info","f":"cut"}
        {"process":1,"type":"invoke","f":"read"}
        {"process":1,"type":"ok","f":"read","value":null}
        """;

    check("--consistency bounded-staleness:2s", stale).assertIs(2, "has no times");
    check("--consistency bounded-staleness:2s --fields unit=ms", stale).assertIs(2, "has no times");
  }

  @Test
  void may_mean_an_answer_a_failure_or_a_timeout_by_a_false_flag() throws IOException {
    String put = "put 1 'Ok':true";
    String miss = "get null 'Value':0,'Ok':false";
    String hit = "get null 'Value':1,'Ok':true";
    assertDepends(records(put, hit, miss), "--fields fail=false", "--fields ok=false");
    assertDepends(
        records("put 2 'Ok':true", "put 1 'Ok':false", hit),
        "--fields info=false",
        "--fields fail=false");
    assertDepends(
        CheckedText.edn("0 write 1 + :success true; 0 write 2 + :success false; 1 read nil > ok 2"),
        "--fields info=false",
        "--fields fail=false");
    assertQuietly(0, records(miss, put, hit));
    assertQuietly(0, records(miss, "put 1 'Value':0,'Ok':false", hit));
    assertQuietly(1, records("put 1 'Ok':false", "put 2 'Ok':false", hit));
  }

  @Test
  void may_have_text_or_numbers_in_a_table() throws IOException {
    String table =
        """
        process,type,f,key,value
        0,invoke,write,%s,1
        0,ok,write,%1$s,1
        0,invoke,write,%s,2
        0,ok,write,%2$s,2
        1,invoke,read,%1$s,
        1,ok,read,%1$s,1
        """;
    assertDepends(table.formatted("007", "7"), "--fields numbers=text", "--fields numbers=value");
    assertDepends(
        table.formatted("1.10", "1.1"), "--fields numbers=text", "--fields numbers=value");
    assertQuietly(0, table.formatted("007", "008"));
    assertQuietly(
        0,
        "process,type,f,value,time\n"
            + events("%s,%s,%s,%s,%s\n", "0 write 1.50 01 02; 0 read 1.5 03 04"));
  }

  @Test
  void may_have_an_outcome_or_a_value_as_result() throws IOException {
    String table =
        """
        process,f,value,call,return,result
        0,write,%s,1,2,ok
        0,write,9,3,4,fail
        1,read,%s,5,6,ok
        """;
    assertQuietly(0, table.formatted(1, 1));
    assertQuietly(1, table.formatted(1, 9));
    assertDepends(
        "process,f,value,call,return,result\n0,write,ok,1,2,ok\n1,read,,5,6,ok\n",
        "--fields result=result",
        "--fields type=result");
  }

  @Test
  void may_mean_empty_or_nothing_by_a_read_of_nil() throws IOException {
    String lost = CheckedText.edn("0 add 1; 1 read nil > ok 1; 1 read nil");
    assertDepends(lost, "--nil-reads any", "--nil-reads null");
    check("--model counter", lost).assertIs(2, "--nil-reads null");
    assertQuietly(0, CheckedText.edn("0 add 1; 0 remove 1; 1 read nil"));
  }

  @Test
  void may_be_of_a_priority_queue_unless_its_elements_are_serial_numbers() throws IOException {
    assertDepends(
        CheckedText.edn("0 enqueue 7; 0 enqueue 2; 1 dequeue nil > ok 7"),
        "--model fifo-queue",
        "--model priority-queue");
    StringBuilder serial = new StringBuilder();
    for (int at = 0; at < 5; at++) {
      serial.append("1 enqueue %d; 0 enqueue %d; ".formatted(100 + at, at));
    }
    assertQuietly(0, CheckedText.edn(serial + "2 dequeue nil > ok 100"));
  }

  @Test
  void may_have_keys_in_pairs_or_in_another_field() throws IOException {
    assertDepends(
        CheckedText.edn("0 acquire [:a 5]; 1 acquire [:b 5]"),
        "--fields pairs=split",
        "--fields key=none");
    assertDepends(
        CheckedText.edn(
            "0 write 1 + :object 1; 0 write 2 + :object 2; 1 read nil > ok 1 + :object 1"),
        "--fields key=object",
        "--fields key=none");
    assertQuietly(
        0, CheckedText.edn("0 write 1 + :k 1; 0 write 2 + :k 2; 1 read nil > ok 2 + :k 2"));
    check(null, CheckedText.edn("0 write 1 + :id 1; 1 read nil > ok 1 + :id 2")).assertIs(0, "");
  }

  @Test
  void may_end_in_a_truncated_value() throws IOException {
    String operations = "0 write 12 0 0; 1 read 12 0 0; 1 read 1 0 0";
    for (String text :
        List.of(
            "process,type,f,value\n" + events("%s,%s,%s,%s\n", operations),
            events("%s\t:%s\t:%s\t%s\n", operations))) {
      assertDepends(text.strip(), "--fields last-line=truncated", "--fields last-line=whole");
      assertQuietly(1, text);
      assertQuietly(1, text.strip() + "7");
    }
  }

  @Test
  void is_read_again_from_standard_input() {
    assertEquals(2, checkPiped(json(CONCATENATED)));
    assertEquals(0, checkPiped(json("0 write 1 1 2; 1 read 1 7 8; 2 read 1 5 6")));
  }

  @Test
  void is_unknown_as_a_stream() {
    String nilRead = json("0 add 1 1 2; 0 read null 3 4");
    assertEquals(2, checkPiped(json(CONCATENATED), "--follow", "--model=register"));
    assertEquals(
        1, checkPiped(json(CONCATENATED), "--follow", "--model=register", "--fields=order=lines"));
    assertEquals(2, checkPiped(nilRead, "--follow", "--model=counter"));
    assertEquals(1, checkPiped(nilRead, "--follow", "--model=counter", "--nil-reads=null"));
    assertEquals(0, checkPiped(nilRead, "--follow", "--model=counter", "--nil-reads=any"));
  }

  private static int checkPiped(String text, String... options) {
    InputStream original = System.in;
    System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    try {
      return TestCommandLine.withoutDocker()
          .run(("check - " + String.join(" ", options)).strip().split(" ", -1))
          .code();
    } finally {
      System.setIn(original);
    }
  }

  @Test
  void is_neither_converted_nor_given_to_a_program_in_a_guessed_reading() throws IOException {
    Path file = Files.writeString(folder.resolve("two-logs.jsonl"), json(CONCATENATED));
    String target = folder.resolve("sorted.edn").toString();
    TestCommandLine minos = TestCommandLine.withoutDocker();
    var register = Models.named("register").orElseThrow();

    assertEquals(254, minos.run("convert", file.toString(), target).code());
    assertEquals(0, minos.run("convert", "--fields=order=time", file.toString(), target).code());
    assertEquals(0, minos.run("check", target).code());
    assertEquals(Validity.UNKNOWN, HistoryCheck.of(file).verdict().validity());
    IOException refusal =
        assertThrows(IOException.class, () -> Histories.read(file, register, warning -> {}));
    assertTrue(refusal.toString().contains("order=time"), refusal::toString);
    assertEquals(
        Validity.VALID,
        HistoryCheck.of(Histories.read(file, register, "order=time", warning -> {}))
            .verdict()
            .validity());
  }

  @Test
  void loses_the_order_at_tied_times_in_a_log_only_if_told_so() throws IOException {
    String ties =
        """
        process,f,value,call,return
        1,write,1,0,10
        2,write,2,0,10
        1,read,2,10,20
        2,read,1,10,20
        """;
    String file = Files.writeString(folder.resolve("ties.csv"), ties).toString();
    String log = folder.resolve("ties.log").toString();
    TestCommandLine minos = TestCommandLine.withoutDocker();

    assertEquals(1, minos.run("check", file).code());
    assertEquals(254, minos.run("convert", file, log).code());
    assertEquals(0, minos.run("convert", "--fields=ties=concurrent", file, log).code());
    assertEquals(0, minos.run("check", log).code());
  }

  @Test
  void is_refused_with_an_unknown_answer() throws IOException {
    check("--fields order=size", json(CONCATENATED)).assertIs(254, "order=lines|time|process");
  }
}
