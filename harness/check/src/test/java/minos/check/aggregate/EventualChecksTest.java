package minos.check.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The checks of what nodes have in the end")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EventualChecksTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "echo | VALID   | 0 echo \"a\"; 0 ok \"a\"; 0 echo 5; 0 fail",
        "echo | INVALID | 0 echo \"a\"; 0 ok \"b\"",
        "echo | INVALID | 0 echo \"a\"; 0 ok null",
        "echo | UNKNOWN | 0 echo \"a\"; 0 info",
        "broadcast | VALID | 0 broadcast 1; 0 ok; 0 read-all; 0 ok {\"n1\":[1],\"n2\":[1]}",
        "broadcast | VALID | 0 add 1; 0 ok; 1 read; 1 ok []; 0 read-all; 0 ok {\"n1\":[1]}",
        "broadcast | VALID | 0 add 1; 0 info; 1 add 2; 1 ok; 1 read-all; 1 ok {\"n1\":[2]}",
        "broadcast | VALID | 0 add 1; 0 info; 1 read-all; 1 ok {\"n1\":[]}; 1 add 2; 1 ok;"
            + " 1 read-all; 1 ok {\"n1\":[2]}",
        "broadcast | INVALID | 0 add 1; 0 ok; 0 read-all; 0 ok {\"n1\":[1],\"n2\":[]}",
        "broadcast | INVALID | 0 add 1; 0 info; 1 read; 1 ok [1]; 1 read-all; 1 ok {\"n1\":[]}",
        "broadcast | INVALID | 0 add 1; 0 ok; 0 read-all; 0 ok {\"n1\":[1,1]}",
        "broadcast | INVALID | 0 add 1; 0 ok; 0 read-all; 0 ok {\"n1\":[1,2]}",
        "broadcast | INVALID | 0 add 1; 0 ok; 1 read; 1 ok [7]; 0 read-all; 0 ok {\"n1\":[1]}",
        "broadcast | INVALID | 0 add 1; 0 fail; 1 add 2; 1 ok; 1 read-all; 1 ok {\"n1\":[1,2]}",
        "broadcast | UNKNOWN | 0 add 1; 0 ok; 1 read; 1 ok [1]",
        "broadcast | UNKNOWN | 0 add 1; 0 info; 1 read-all; 1 ok {\"n1\":[]}",
        "broadcast | UNKNOWN | 0 add 1; 0 ok; 1 read-all; 1 ok {\"n1\":7}",
        "eventual-counter | VALID | 0 add 2; 0 ok; 0 read; 0 ok 0; 0 read-all; 0 ok {\"n1\":2}",
        "eventual-counter | VALID | 0 add 2; 0 info; 1 add 5; 1 ok; 1 read-all;"
            + " 1 ok {\"n1\":5,\"n2\":7}",
        "eventual-counter | VALID | 0 add -2; 0 info; 1 add 5; 1 info; 2 add 1; 2 ok;"
            + " 2 read-all; 2 ok {\"n1\":-1,\"n2\":1,\"n3\":4,\"n4\":6}",
        "eventual-counter | INVALID | 0 add -2; 0 info; 1 add 5; 1 info; 2 add 1; 2 ok;"
            + " 2 read-all; 2 ok {\"n1\":0}",
        "eventual-counter | INVALID | 0 add 2; 0 ok; 0 read-all; 0 ok {\"n1\":2,\"n2\":0}",
        "eventual-counter | INVALID | 0 add 2; 0 ok; 0 read-all; 0 ok {\"n1\":3}",
        "eventual-counter | INVALID | 0 add 2; 0 fail; 0 read-all; 0 ok {\"n1\":2}",
        "eventual-counter | INVALID | 0 read; 0 ok 3; 0 add 3; 0 ok; 0 read-all; 0 ok {\"n1\":3}",
        "eventual-counter | INVALID | 0 add 3; 0 ok; 0 read; 0 ok -1; 0 read-all; 0 ok {\"n1\":3}",
        "eventual-counter | UNKNOWN | 0 add 3; 0 ok; 0 read; 0 ok 3",
        "eventual-counter | UNKNOWN | 0 add 3; 0 ok; 0 read-all; 0 ok {\"n1\":\"many\"}",
        "kafka | VALID | 0 send [1,7]; 0 ok 3; 0 assign [1]; 0 ok; 0 poll; 0 ok {\"1\":[[3,7]]};"
            + " 1 send [1,8]; 1 ok 5; 0 poll; 0 ok {\"1\":[[5,8]]}; 0 poll-all;"
            + " 0 ok {\"1\":[[3,7],[5,8]]}",
        "kafka | VALID | 0 send [1,7]; 0 ok 0; 0 poll; 0 ok {\"1\":[[0,7]]}; 0 assign [2]; 0 ok;"
            + " 0 assign [1]; 0 ok; 0 poll; 0 ok {\"1\":[[0,7]]}; 0 poll-all; 0 ok {\"1\":[[0,7]]}",
        // One of the final polls may lag behind, but none may begin in the middle of a log.
        "kafka | VALID | 0 send [1,7]; 0 ok 0; 0 poll-all; 0 ok {\"1\":[[0,7]]}; 1 poll-all;"
            + " 1 ok {}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 send [1,8]; 0 ok 1; 0 poll-all;"
            + " 0 ok {\"1\":[[0,7],[1,8]]}; 1 poll-all; 1 ok {\"1\":[[1,8]]}",
        // A message is lost although a client had received it.
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 poll; 0 ok {\"1\":[[0,7]]}; 0 poll-all; 0 ok {}",
        "kafka | INVALID | 0 send [1,7]; 0 info; 1 poll; 1 ok {\"1\":[[0,7]]}; 1 poll-all; 1 ok {}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 poll-all; 0 ok {\"1\":[[0,7]]}; 0 send [2,8];"
            + " 0 ok 0; 0 poll-all; 0 ok {\"2\":[[0,8]]}",
        "kafka | VALID | 0 send [1,7]; 0 info; 1 poll-all; 1 ok {\"1\":[[0,7]]}",
        "kafka | VALID | 0 send [1,7]; 0 ok 0; 1 poll-all; 1 ok {\"1\":[[0,7]]}; 0 send [1,8];"
            + " 0 ok 1",
        "kafka | VALID | 0 send [1,7]; 1 send [1,7]; 0 ok 0; 1 fail; 1 poll-all; 1 ok"
            + " {\"1\":[[0,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 send [1,8]; 0 ok 1; 0 poll-all;"
            + " 0 ok {\"1\":[[1,8]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 poll-all; 0 ok {}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 1 send [1,8]; 1 ok 0; 0 poll-all;"
            + " 0 ok {\"1\":[[0,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 poll-all; 0 ok {\"1\":[[0,7],[1,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 fail; 0 poll-all; 0 ok {\"1\":[[0,7]]}",
        "kafka | INVALID | 0 poll-all; 0 ok {\"1\":[[0,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 1; 0 send [1,8]; 0 ok 0; 0 poll-all;"
            + " 0 ok {\"1\":[[0,8],[1,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 poll; 0 ok {\"1\":[[0,7]]}; 0 assign [1]; 0 ok;"
            + " 0 poll; 0 ok {\"1\":[[0,7]]}; 0 poll-all; 0 ok {\"1\":[[0,7]]}",
        "kafka | INVALID | 0 send [1,7]; 0 ok 0; 0 send [1,8]; 0 ok 1; 0 send [1,9]; 0 ok 2;"
            + " 0 poll; 0 ok {\"1\":[[0,7]]}; 0 poll; 0 ok {\"1\":[[2,9]]}; 0 poll-all;"
            + " 0 ok {\"1\":[[0,7],[1,8],[2,9]]}",
        "kafka | UNKNOWN | 0 send [1,7]; 0 ok 0; 0 poll; 0 ok {\"1\":[[0,7]]}",
        "kafka | UNKNOWN | 0 send [1,7]; 0 fail; 0 poll-all; 0 ok {}",
        "kafka | UNKNOWN | 0 send 7; 0 ok 0; 0 poll-all; 0 ok {}",
      })
  void answer(String check, Validity expected, String events) {
    Verdict verdict = check(check, events);

    assertEquals(expected, verdict.validity(), () -> verdict.reasons().toString());
    assertTrue(expected == Validity.VALID || !verdict.reasons().isEmpty());
  }

  @Test
  void say_which_node_misses_what_and_who_sent_it() {
    Verdict verdict =
        check("broadcast", "0 broadcast 4; 0 ok; 0 read-all; 0 ok {\"n1\":[4],\"n2\":[]}");

    assertEquals(
        "n2 never received 1 element (4). For example, 4 was certainly sent by process 0's"
            + " broadcast (ops 0-1), but process 0's read-all (ops 2-3) did not find it there.",
        verdict.reasons().getFirst());
    assertEquals(2, verdict.counterexample().orElseThrow().core().size());
  }

  @Test
  void say_which_message_a_client_did_not_receive() {
    Verdict verdict =
        check(
            "kafka",
            "0 send [1,7]; 0 ok 0; 0 send [1,8]; 0 ok 1; 0 send [1,9]; 0 ok 2; 1 poll-all;"
                + " 1 ok {\"1\":[[0,7],[2,9]]}");

    assertEquals(
        List.of(
            "process 1's poll-all (ops 6-7) returned offset 2 of log 1 after offset 0, and skipped"
                + " the message at offset 1, which is known from process 0's send (ops 2-3).",
            "Nobody ever received 1 element (8) of log 1. For example, process 0's send (ops 2-3)"
                + " was acknowledged before process 1's poll-all (ops 6-7)."),
        verdict.reasons());
  }

  @Test
  void say_which_received_message_is_gone_in_the_end() {
    Verdict verdict =
        check("kafka", "0 send [1,7]; 0 ok 0; 0 poll; 0 ok {\"1\":[[0,7]]}; 0 poll-all; 0 ok {}");

    assertEquals(
        List.of(
            "The final polls lack 1 element (7) of log 1, which clients had received. For example,"
                + " process 0's send (ops 0-1) was acknowledged before process 0's poll-all"
                + " (ops 4-5)."),
        verdict.reasons());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          send-commit | ok [0,0] | {"1":[[0,7]],"2":[[0,8]]} | VALID   |
          send-commit | info     | {"1":[[0,7]],"2":[[0,8]]} | VALID   |
          send-commit | info     | {}                        | VALID   |
          send-abort  | ok       | {}                        | VALID   |
          send-commit | ok [0,0] | {"1":[[0,7]]}             | INVALID | Nobody ever received
          send-commit | info     | {"1":[[0,7]]}             | INVALID | but never 8 of log 2
          send-commit | fail     | {"1":[[0,7]],"2":[[0,8]]} | INVALID | had failed
          send-abort  | ok       | {"1":[[0,7]]}             | INVALID | never committed
          send-abort  | info     | {"1":[[0,7]],"2":[[0,8]]} | INVALID | never committed
          """)
  void want_all_messages_of_a_transaction_or_none(
      String f, String end, String polled, Validity expected, @Nullable String reason) {
    String all = polled.replace("{", "{\"3\":[[0,9]],").replace(",}", "}");
    String sends = "2 send [3,9]; 2 ok 0; 0 %s [[1,7],[2,8]]; 0 %s".formatted(f, end);

    Verdict verdict = check("kafka", sends + ("; 1 poll-all; 1 ok " + all).repeat(2));

    assertEquals(expected, verdict.validity(), verdict::toString);
    assertTrue(reason == null || verdict.reasons().getFirst().contains(reason), verdict::toString);
  }

  @Test
  void say_between_what_a_sum_may_lie() {
    Verdict verdict =
        check(
            "eventual-counter",
            "0 add 4; 0 info; 1 add -1; 1 info; 2 add 9; 2 ok; 2 read-all; 2 ok {\"n1\":10}");

    assertEquals(
        "n1 has 10 in the end, but the acknowledged additions sum up to 9, and with those of"
            + " unknown outcome to between 8 and 13.",
        verdict.reasons().getFirst());
  }

  @Test
  void allow_exactly_the_sums_of_unknown_additions_of_any_size() {
    SplittableRandom random = new SplittableRandom(1);
    long[] sizes = {1, 3, -2, 5_000_000, -5_000_001, 1L << 40};
    for (int round = 0; round < 50; round++) {
      long[] unknown = random.ints(4, 0, sizes.length).mapToLong(i -> sizes[i]).toArray();
      List<Long> sums = new ArrayList<>(List.of(0L));
      for (long added : unknown) {
        List.copyOf(sums).forEach(sum -> sums.add(sum + added));
      }
      long found = sums.get(random.nextInt(sums.size())) + random.nextInt(2);

      assertEquals(
          sums.contains(found) ? Validity.VALID : Validity.INVALID, counter(unknown, found));
    }
  }

  @Test
  void do_not_decide_among_too_many_large_sums() {
    long[] unknown = LongStream.range(30, 50).map(bit -> 1L << bit).toArray();

    assertEquals(Validity.UNKNOWN, counter(unknown, 1L << 49));
    assertEquals(Validity.INVALID, counter(unknown, 1L << 50));
  }

  private static Validity counter(long[] unknown, long found) {
    StringBuilder events = new StringBuilder("0 add 1; 0 ok; ");
    for (int i = 0; i < unknown.length; i++) {
      events.append("%1$d add %2$d; %1$d info; ".formatted(i + 1, unknown[i]));
    }
    return check("eventual-counter", events + "0 read-all; 0 ok {\"n1\":" + (found + 1) + "}")
        .validity();
  }

  private static Verdict check(String name, String events) {
    return AggregateChecks.named(name)
        .orElseThrow()
        .check(HistoryScript.history(events.split("; ")), AMPLE);
  }
}
