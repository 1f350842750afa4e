package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small histories made after ones that people published: each stands for a kind of file. */
@DisplayName("minos check of a history that others recorded")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedElsewhereTest {
  private static final String FOLDER = "src/test/resources/recorded/";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "crashed-writes.txt              | 0 | 8 ops (5 ok, 0 fail, 3 info)",
        "jepsen.log                      | 0 | 2 ops (2 ok",
        "jepsen-operations.log           | 0 | 2 ops (2 ok",
        "nemesis-values.txt              | 0 | 3 ops (2 ok",
        "began-with-0.edn                | 1 | add --initial 0: the history is then linearizable",
        "transactions-began-with-0.edn   | 1 | add --initial 0: the history is then linearizable",
        "transactions-named-by-kind.edn  | 0 | multi-register",
        "nothing-answered.edn            | 2 | None of 3 operations succeeded",
        "transactions-without-f.edn      | 1 | NOT STRICT-SERIALIZABLE",
        "completions-only.edn            | 1 | G1c",
        "completions-only-with-f.edn     | 1 | G1c",
        "array.json                      | 0 | 2 ops (2 ok",
        "array-indented.json             | 0 | 1 ops (1 ok",
        "cas-from-empty-text.jsonl       | 1 | nobody had written \"\" before",
        "time-minus-one.edn              | 0 | 2 ops (2 ok",
        "failed-write.txt                | 1 | dirty read",
        "--lenient failed-write.txt      | 1 | dirty read",
        "time-goes-back.jsonl            | 0 | mutex",
        "time-goes-back.edn              | 0 | mutex",
        "transactions-5000.edn.gz        | 0 | 5,000 ops",
        "jepsen-store                    | 0 | Jepsen's results.edn agrees",
        "bank.edn                        | 1 | bank (inferred from the operations, change with"
            + " --checks)",
        "long-fork.edn                   | 1 | long-fork (inferred",
        "queue-drained.edn               | 1 | total-queue (inferred",
        "versioned.edn                   | 0 | versioned-register (inferred",
        "dbcop-sessions.json             | 0 | STRONG-SESSION-SERIALIZABLE",
        "dbcop-write-skew.json           | 1 | G2-item",
        "--consistency snapshot-isolation dbcop-write-skew.json | 0 | SNAPSHOT-ISOLATION",
        "dbcop.hist                      | 1 | NOT STRONG-SESSION-SERIALIZABLE",
        "polysi-initial.txt              | 0 | STRONG-SESSION-SERIALIZABLE",
        "polysi.txt                      | 1 | NOT STRONG-SESSION-SERIALIZABLE",
        "porcupine-named.json            | 0 | 3 ops (3 ok",
        "etcd-operations.json            | 0 | 1 ops (1 ok",
        "etcd-report                     | 0 | etcd (inferred from the operations, change with"
            + " --model) · 6 ops (5 ok, 0 fail, 1 info)",
        "etcd-report-stale               | 1 | but the state was revision 3 {x=2}",
        "spreadsheet.csv                 | 0 | 2 ops (2 ok",
        "--fields process=client,f=op,value=arg,result=res,call=start,return=end team.jsonl"
            + " | 1 | stale read",
        "versioned-writes.edn            | 1 | versioned-register (inferred",
        "versioned-lost-write.edn        | 1 | versioned-register (inferred",
      })
  void gets_the_right_answer(String arguments, int code, String said) {
    TestCommandLine.Result result = check(arguments);

    assertEquals(code, result.code(), result.out() + result.err());
    assertTrue(result.out().contains(said), result.out());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "team.jsonl                      | use --fields call=start,return=end,result=res",
        "porcupine-operations.json       | use --fields get=0,put=1",
        "etcd-report/client-2/operations.json | contains only one client's operations",
        "--model register polysi.txt     | use --consistency serializable",
        "--fields f=op,what=arg team.jsonl | \"what=arg\": expected NAME=FIELD",
      })
  void is_refused_with_what_to_do(String arguments, String said) {
    TestCommandLine.Result result = check(arguments);

    assertEquals(254, result.code(), result.out() + result.err());
    assertTrue(result.err().contains(said), result.err());
  }

  @Test
  void is_checked_once_however_often_the_folder_has_it() {
    assertEquals(1, check("jepsen-store").out().lines().count());
  }

  @Test
  void is_compared_with_the_verdict_of_Jepsen(@TempDir Path folder) throws IOException {
    Files.copy(Path.of(FOLDER + "failed-write.txt"), folder.resolve("history.txt"));
    Files.writeString(
        folder.resolve("results.edn"),
        "{:workload {:linear {:valid? :unknown, :error #<x>}, :valid? :unknown},"
            + " :stats {:valid? true}, :valid? :unknown}");

    TestCommandLine.Result result = TestCommandLine.withoutDocker().run("check", folder.toString());

    assertEquals(1, result.code(), result.err());
    assertTrue(
        result.out().contains(" · Jepsen's results.edn differs: unknown (linear) · "),
        result.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{} | used a stateless model", "{:value 1} | differs: valid"})
  void is_not_contradicted_by_a_model_that_accepts_everything(
      String model, String note, @TempDir Path folder) throws IOException {
    Files.copy(Path.of(FOLDER + "failed-write.txt"), folder.resolve("history.txt"));
    Files.writeString(
        folder.resolve("results.edn"), "{:valid? true, :configs ({:model " + model + "})}");

    TestCommandLine.Result result = TestCommandLine.withoutDocker().run("check", folder.toString());

    assertEquals(1, result.code(), result.err());
    assertTrue(result.out().contains(" · Jepsen's results.edn " + note), result.out());
  }

  /** Checks a file of the folder, which is the last argument. */
  private static TestCommandLine.Result check(String arguments) {
    List<String> words = new ArrayList<>(List.of("check"));
    words.addAll(List.of(arguments.split(" ", -1)));
    words.set(words.size() - 1, FOLDER + words.getLast());
    return TestCommandLine.withoutDocker().run(words.toArray(String[]::new));
  }
}
