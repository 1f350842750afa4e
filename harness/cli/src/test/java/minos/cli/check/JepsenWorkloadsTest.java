package minos.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos check of a workload of Jepsen or Maelstrom")
@DisplayNameGeneration(ReplaceUnderscores.class)
class JepsenWorkloadsTest {
  private static final String STALE_COUNTER =
      "0 add 2; 1 read nil > ok 0; 1 read nil > ok 2 + :time 10000000000";
  private static final String STALE_SET = "0 add 2; 1 read nil > ok []; 1 read nil > ok [2]";
  private static final String STALE_LIST =
      "0 txn [[:append 1 1]]; 1 txn [[:r 1 nil]]; 1 txn [[:r 1 nil]] > ok [[:r 1 [1]]]";

  @TempDir Path folder;

  @ParameterizedTest(name = "{2}: {3}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "| 1 | but got | 0 echo \"a\" > ok {:echo \"b\"}",
        "| 0 | Maelstrom counts that | 0 echo \"a\" > ok {:echo \"a\"}; 0 echo \"b\" > info",
        "| 1 | Lost: 1 element | 0 broadcast 1; 0 broadcast 2; 1 read nil > ok [1]",
        "--checks broadcast | 0 | VALID | 0 broadcast 1; 1 read nil > ok [1 1] + :final? true",
        "--checks broadcast | 1 | process 1 never received | 0 broadcast 1; 1 read nil > ok [] +"
            + " :final? true; 2 read nil > ok [1] + :final? true",
        "| 0 | only with --checks broadcast | 0 broadcast 1; 1 read nil > ok [] + :final? true; 2"
            + " read nil > ok [1] + :final? true",
        "--checks broadcast | 2 | no final read | 0 broadcast 1; 1 read nil > ok [1]",
        "--checks broadcast | 0 | VALID | 0 add 1 + :time 5; 1 read nil > ok [1] + :time"
            + " 10000000000",
        "| 1 | has 2 in the end | 0 add 2; 0 add -1; 1 read nil > ok 2 + :final? true",
        "| 0 | eventual-counter | 0 add 2; 0 add 3 > info; 1 read nil > ok 5 + :final? true; 2 read"
            + " nil > ok 2 + :final? true",
        "| 1 | skipped the message at offset 1 | 0 txn [[:send 7 1] [:send 7 2] [:send 7 3]] > ok"
            + " [[:send 7 [0 1]] [:send 7 [1 2]] [:send 7 [2 3]]]; 1 poll [[:poll]] > ok [[:poll {7"
            + " [[0 1]]}]]; 1 poll [[:poll]] > ok [[:poll {7 [[2 3]]}]]",
        "| 1 | although later ones arrived | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 0 send"
            + " [[:send 7 2]] > ok [[:send 7 [1 2]]]; 1 poll [[:poll]] > ok [[:poll {7 [[1 2]]}]]",
        "| 1 | returned offset 0 of log 7 after offset 0 | 0 send [[:send 7 1]] > ok [[:send 7 [0"
            + " 1]]]; 1 poll [[:poll]] > ok [[:poll {7 [[0 1]]}]]; 1 assign [7]; 1 poll [[:poll]] >"
            + " ok [[:poll {7 [[0 1]]}]]",
        "| 0 | kafka | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 1 poll [[:poll]] > ok [[:poll"
            + " {7 [[0 1]]}]]; 1 assign [7] + :seek-to-beginning? true; 1 poll [[:poll]] > ok"
            + " [[:poll {7 [[0 1]]}]]",
        "| 0 | kafka | 1 subscribe [7]; 0 send [[:send 7 1]] > info; 1 poll [[:poll]] > ok [[:poll"
            + " {7 [[0 1]]}]]; 1 poll [[:poll]] > ok [[:poll {7 [[0 1]]}]]",
        "| 1 | Nobody ever received 1 element (2) | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 0"
            + " send [[:send 7 2]] > ok [[:send 7 [1 2]]]; 1 assign [7] + :seek-to-beginning? true;"
            + " 1 poll [[:poll]] > ok [[:poll {7 [[0 1]]}]]",
        "| 0 | delivery of the last 1 | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 1"
            + " assign [7] + :seek-to-beginning? true; 1 poll [[:poll]]",
        // A transaction of unknown outcome has committed if one of its messages was polled.
        "| 1 | Nobody ever received 1 element (2) of log 8 | 0 txn [[:send 7 1] [:send 8 2]] > info"
            + " [[:send 7 [0 1]] [:send 8 [0 2]]]; 1 send [[:send 8 3]] > ok [[:send 8 [1 3]]]; 1"
            + " poll [[:poll]] > ok [[:poll {7 [[0 1]] 8 [[1 3]]}]]",
        "| 0 | kafka | 0 txn [[:send 7 1] [:send 8 2]] > info [[:send 7 [0 1]] [:send 8 [0 2]]]; 1"
            + " send [[:send 8 3]] > ok [[:send 8 [1 3]]]; 1 poll [[:poll]] > ok [[:poll {8 [[1"
            + " 3]]}]]",
        // The final polls do not wait for its other messages.
        "| 0 | kafka | 0 txn [[:send 7 1] [:send 8 2]] > info [[:send 7 [0 1]] [:send 8 [0 2]]]; 1"
            + " assign [7 8] + :seek-to-beginning? true; 1 poll [[:poll]] > ok [[:poll {7 [[0"
            + " 1]]}]]",
        "| 1 | Offset 0 of log 7 has two messages | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 2"
            + " send [[:send 7 2]] > info; 1 txn [[:poll]] > fail [[:poll {7 [[0 2]]}]]",
        "| 0 | kafka | 0 send [[:send 7 1]] > ok [[:send 7 [0 1]]]; 1 txn [[:poll]] > fail [[:poll"
            + " {7 [[0 1]]}]]; 1 poll [[:poll]] > ok [[:poll {7 [[0 1]]}]]; 1 txn [[:poll]] > fail"
            + " :timeout",
        "| 1 | not yet committed | 0 txn [[:send 7 1] [:poll]] > ok [[:send 7 [0 1]] [:poll {7 [[0"
            + " 1]]}]]",
        "| 1 | (G1c) | 0 txn [[:send 7 1] [:poll]] > ok [[:send 7 [0 1]] [:poll {8 [[0 2]]}]]; 1"
            + " txn [[:send 8 2] [:poll]] > ok [[:send 8 [0 2]] [:poll {7 [[0 1]]}]]",
        "| 0 | monotonic | 0 inc 0 > ok {0 0}; 0 inc 0 > ok {0 1}; 1 read {0 nil} > ok {0 1}",
        "| 1 | A counter decreased | 0 inc 0 > ok {0 0}; 0 inc 0 > ok {0 1}; 1 read {0 nil} > ok {0"
            + " 0}",
        "| 0 | monotonic | 0 add nil > ok {:val 1 :sts 5}; 0 add nil > ok {:val 2 :sts 6}; 1 read"
            + " nil > ok [{:val 1 :sts 5} {:val 2 :sts 6}]",
        "| 1 | must rise | 0 add nil > ok {:val 1 :sts 6}; 0 add nil > ok {:val 2 :sts 5}; 1 read"
            + " nil > ok [{:val 2 :sts 5} {:val 1 :sts 6}]",
        "| 1 | lacks the row | 0 add nil > ok {:val 1 :sts 5}; 0 add nil > ok {:val 2 :sts 6}; 1"
            + " read nil > ok [{:val 1 :sts 5}]",
        "| 0 | adya-g2 | 0 insert [0 [nil 1]]; 1 insert [0 [2 nil]] > fail; 1 insert [1 [3 nil]]",
        "--checks adya-g2 | 2 | at index 2, an insert takes | 0 insert [0 [nil 1]]; 1 insert 7",
        "| 0 | causal | 0 read-init nil > ok 0 + :link :init :position 1; 0 write 1 + :link 1"
            + " :position 2; 0 read nil > ok 1 + :link 2 :position 2",
        "| 1 | the register held 1 | 0 read-init nil > ok 0 + :link :init :position 1; 0 write 1 +"
            + " :link 1 :position 2; 0 read nil > ok 0 + :link 2 :position 2",
        "| 1 | follows position 7 | 0 read-init nil > ok 0 + :link :init :position 1; 0 write 1 +"
            + " :link 7 :position 2",
        "| 1 | before process 0 | 1 poll [[:poll]] > ok [[:poll {7 [[0 1]]}]]; 0 send [[:send 7 1]]"
            + " > ok [[:send 7 [0 1]]]",
        "| 1 | A counter decreased | 0 inc 0 > ok {0 1}; 1 read {0 nil} > ok {0 nil}",
        "| 0 | found nil after a write | 0 read-init nil > ok 0 + :link :init :position 1; 0 write"
            + " 1 + :link 1 :position 2; 0 read nil > ok nil + :link 2 :position 2",
        "| 0 | set-full | 0 add 1; 1 read nil > ok []; 1 read nil > ok [1] + :final? true",
        "| 1 | whose write failed | 0 write 1; 0 write 2 > fail; 1 read nil > ok [1 2]",
        "| 0 | causal-reverse | 0 write 1; 0 write 2; 1 read nil > ok #{1}; 1 read nil > ok #{1 2}",
        "| 1 | only one may exist | 0 upsert nil > ok 7; 1 upsert nil > info; 2 read nil > ok [7"
            + " 8]",
        "| 0 | upsert | 1 upsert nil > info; 2 read nil > ok []; 2 read nil > ok [8]",
        "--checks upsert | 0 | only with :strict | 0 upsert nil > ok 7; 2 read nil > ok []",
        "--checks upsert:strict | 1 | the id is 7 | 0 upsert nil > ok 7; 2 read nil > ok [8]",
        "--checks upsert:strict | 1 | none was created | 0 upsert nil > fail; 2 read nil > ok [8]",
        "--checks upsert:strict | 1 | none was created | 2 read nil > ok [7]; 0 upsert nil > ok 7",
        "| 1 | account 1 holds lost | 0 transfer {}; 1 read nil > ok [1 :lost]; 1 read nil > ok [1"
            + " 2]",
        "| 1 | found 2, but not 1 | 0 write 1; 0 write 2; 1 read nil > ok #{2}",
        "| 0 | sequential | 0 write 4; 1 read 4 > ok [4 [nil \"4_1\" \"4_0\"]]",
        "| 1 | missed a subkey | 0 write 4; 1 read 4 > ok [4 [\"4_2\" nil \"4_0\"]]",
        "| 0 | dirty-read | 0 write 1; 0 write 2 > fail; 1 read nil > ok [1 1 1]",
        "| 1 | had failed | 0 write 1; 0 write 2 > fail; 1 read nil > ok [2 2 2]",
        "| 0 | dirty-read | 0 write 1; 0 write 2 > info; 1 read 2; 1 refresh nil; 1 strong-read nil"
            + " > ok #{1 2}",
        "| 1 | lacks 1 element (2) | 0 write 1; 0 write 2 > info; 1 read 2; 1 refresh nil; 1"
            + " strong-read nil > ok #{1}",
        "| 1 | --checks bank:negative-balances | 0 transfer {:from 0 :to 1 :amount 3}; 1 read nil >"
            + " ok [-1 5]"
      })
  void needs_no_option(@Nullable String options, int code, String said, String operations)
      throws IOException {
    CheckedText.of(folder.resolve("history.edn"), options, CheckedText.edn(operations))
        .assertIs(code, said);
  }

  @Test
  void names_the_weaker_check_that_a_history_alone_passes() throws IOException {
    run("run", "", "", STALE_COUNTER).assertIs(1, "--checks eventual-counter");
    run("run", "", "", STALE_SET).assertIs(1, "--checks set-full");
  }

  @Test
  void takes_the_promise_from_the_name_of_the_test() throws IOException {
    run("g-set", "", "", STALE_SET).assertIs(0, "set-full");
  }

  @Test
  void takes_the_promise_from_the_results() throws IOException {
    run("a", "", ":stable-count 1", STALE_SET).assertIs(0, "set-full");
    run("b", "", ":recovered \"#{}\"", STALE_SET).assertIs(0, " set (inferred");
    run("c", "", ":reads [] :errors []", STALE_COUNTER).assertIs(1, "between 2 and 2");
  }

  @Test
  void takes_the_promise_from_the_log() throws IOException {
    run("a", "lein run test --consistency-models read-committed", "", STALE_LIST)
        .assertIs(0, "READ-COMMITTED");
    run("b", " :consistency-models [:strict-serializable]", "", STALE_LIST)
        .assertIs(1, "level from jepsen.log");
    run("c", "", "", STALE_LIST)
        .assertIs(1, "with --consistency serializable the history is valid");
    run("d", " :total-amount 5", "", "0 transfer {}; 0 read nil > ok [1 3]")
        .assertIs(1, "the total is 4, not 5");
  }

  @Test
  void tells_the_verdict_of_the_workload_from_that_of_plots() throws IOException {
    Files.writeString(
        folder.resolve("results.edn"),
        "{:perf {:valid? :unknown} :workload {:valid? true} :valid? :unknown}");

    CheckedText.of(folder.resolve("history.edn"), null, CheckedText.edn("0 generate nil > ok 1"))
        .assertIs(0, "agrees about the workload, but is unknown (perf)");
  }

  /** Checks a run that Jepsen found valid. */
  private CheckedText run(String test, String log, String results, String operations)
      throws IOException {
    Path run = Files.createDirectories(folder.resolve(test).resolve("20260101T000000.000Z"));
    Files.writeString(run.resolve("jepsen.log"), log);
    Files.writeString(
        run.resolve("results.edn"),
        "{:workload {:valid? true %s} :valid? true}".formatted(results));
    return CheckedText.of(run.resolve("history.edn"), null, CheckedText.edn(operations));
  }
}
