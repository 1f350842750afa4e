package minos.check.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The checks that count")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AggregateChecksTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  /** Verdicts of Jepsen's checkers of these names, derived by hand from their rules. */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      nullValues = "",
      textBlock =
          """
          set | VALID   | 0 add 1; 0 ok; 1 add 2; 1 info; 0 read; 0 ok [1]
          set | VALID   | 0 add 1; 0 ok; 1 add 2; 1 info; 0 read; 0 ok [2, 1]
          set | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [9]; 0 read; 0 ok [1]
          set | VALID   | 0 add 1; 0 fail; 0 read; 0 ok [1]
          set | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1, 1]
          set | VALID   | 0 read; 0 ok [1]; 0 add 1; 0 ok; 0 read; 0 ok [1]
          set | VALID   | 0 add 1; 0 ok; 0 read; 1 read; 1 ok []; 0 ok [1]
          set | INVALID | 0 add 1; 0 ok; 0 read; 1 read; 1 ok [1]; 0 ok []
          set | INVALID | 0 add 1; 0 ok; 0 read; 0 ok []
          set | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [1, 9]
          set | INVALID | 0 read; 1 add 1; 1 ok; 0 ok []
          set | UNKNOWN | 0 add 1; 0 ok
          set | UNKNOWN | 0 add 1; 0 ok; 0 read; 0 info
          set | UNKNOWN | 0 add 1; 0 ok; 0 read; 0 ok null
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1]
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 0 ok []; 0 read; 0 ok [1]
          set-full | VALID   | 0 add 1; 1 read; 1 ok []; 0 ok; 1 read; 1 ok [1]
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 1 add 2; 1 ok; 0 ok [1]
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1]; 0 add 2; 0 ok
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1, 1]
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1, 9]
          set-full | VALID   | 0 add 1; 0 fail; 0 read; 0 ok [1]
          set-full | VALID   | 0 add 1; 0 ok; 0 read; 1 read; 1 ok [1]; 0 ok []
          set-full | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [1]; 0 read; 0 ok []
          set-full | INVALID | 0 add 1; 0 info; 1 read; 1 ok [1]; 1 read; 1 ok []
          set-full | INVALID | 0 add 1; 0 ok; 0 read; 0 ok []
          set-full | INVALID | 0 add 1; 0 ok; 0 add 2; 0 ok; 0 read; 0 ok [2]
          set-full | UNKNOWN | 0 read; 1 add 1; 1 ok; 0 ok []
          set-full | UNKNOWN | 0 add 1; 0 fail; 0 read; 0 ok []
          set-full | UNKNOWN | 0 add 1; 0 ok
          set-full:linearizable | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1]
          set-full:linearizable | VALID   | 0 add 1; 1 read; 0 ok; 1 ok []; 1 read; 1 ok [1]
          set-full:linearizable | INVALID | 0 add 1; 0 ok; 0 read; 0 ok []; 0 read; 0 ok [1]
          queue | VALID   | 0 enqueue 1; 1 dequeue; 1 ok 1; 0 ok
          queue | VALID   | 0 enqueue 1; 0 info; 1 dequeue; 1 ok 1
          queue | VALID   | 0 enqueue 1; 0 fail; 1 dequeue; 1 ok 1
          queue | VALID   | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok 1; 1 drain; 1 ok [1]
          queue | INVALID | 1 dequeue; 1 ok 1; 0 enqueue 1; 0 ok
          queue | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok 1; 1 dequeue; 1 ok 1
          total-queue | VALID   | 0 enqueue 1; 0 ok; 0 enqueue 2; 0 ok; 1 drain; 1 ok [2, 1]
          total-queue | VALID   | 0 enqueue 1; 0 info; 1 drain; 1 ok []
          total-queue | VALID   | 0 enqueue 1; 0 ok; 1 drain; 1 ok [1, 1]
          total-queue | VALID   | 1 dequeue; 1 ok 1; 0 enqueue 1; 0 fail
          total-queue | INVALID | 0 enqueue 1; 0 ok; 0 enqueue 2; 0 ok; 1 drain; 1 ok [2]
          total-queue | INVALID | 0 enqueue 1; 0 ok; 0 enqueue 1; 0 ok; 1 drain; 1 ok [1]
          total-queue | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 fail {"extra":"error","is":"exhausted"}
          total-queue | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 info; 2 drain; 2 ok []
          total-queue | INVALID | 0 enqueue 1; 0 ok; 0 enqueue 2; 0 ok; 1 dequeue; 1 ok 1
          total-queue | INVALID | 0 enqueue 1; 0 ok; 1 drain; 1 ok [1, 7]
          total-queue | UNKNOWN | 0 enqueue 1; 0 ok; 1 drain; 1 info; 2 drain; 2 ok []
          counter | VALID   | 0 add 1; 0 ok; 0 read; 0 ok 1
          counter | VALID   | 0 add 1; 1 read; 1 ok 0; 1 read; 1 ok 1; 0 ok
          counter | INVALID | 0 add 1; 0 ok; 0 read; 0 ok 0
          counter | INVALID | 0 add 1; 0 ok; 0 read; 0 ok 2
          counter | INVALID | 0 add 1; 0 fail; 0 read; 0 ok 1
          counter | UNKNOWN | 0 add 1; 0 ok; 0 read; 0 ok "many"
          counter | UNKNOWN | 0 add 1; 0 ok; 0 read; 0 ok null
          unique-ids | VALID   | 0 generate; 0 ok 1; 0 generate; 0 ok 2; 0 generate; 0 info
          unique-ids | INVALID | 0 generate; 0 ok [1, 2]; 0 generate; 0 ok [1, 2]
          bank:10 | VALID   | 0 read; 0 ok {"a":5,"b":5}; 0 read; 0 ok {"a":10,"b":0}
          bank:10 | VALID   | 0 read; 0 ok {"a":10,"b":0}; 0 read; 0 ok {"a":10}
          bank:10 | INVALID | 0 read; 0 ok {"a":5,"b":6}
          bank:10 | INVALID | 0 read; 0 ok {"a":15,"b":-5}
          bank:10 | INVALID | 0 read; 0 ok {"a":10,"b":null}
          bank:10 | INVALID | 0 read; 0 ok {}
          bank:10:negative-balances | VALID | 0 read; 0 ok {"a":15,"b":-5}
          long-fork | VALID   | 0 write [["w",1,1]]; 0 ok; 0 write [["w",2,1]]; 0 ok; 1 read; 1 ok [["r",1,1],["r",2,null]]; 1 read; 1 ok [["r",2,1],["r",1,1]]
          long-fork | VALID   | 0 write [["w",1,1]]; 0 ok; 1 read; 1 ok [["r",1,7],["r",2,null]]
          long-fork | INVALID | 0 write [["w",1,1]]; 0 ok; 0 write [["w",2,1]]; 0 ok; 1 read; 1 ok [["r",1,1],["r",2,null]]; 1 read; 1 ok [["r",2,1],["r",1,null]]
          long-fork | UNKNOWN | 0 write [["w",1,1]]; 0 fail; 0 write [["w",1,2]]; 0 ok; 1 read; 1 ok [["r",1,2],["r",2,null]]
          long-fork | UNKNOWN | 1 read; 1 ok [["r",1,1],["r",2,null]]; 1 read; 1 ok [["r",1,2],["r",2,null]]
          long-fork | UNKNOWN | 1 read; 1 ok [["r",1,1],["r",2,null]]; 1 read; 1 ok [["r",1,1]]
          stats | VALID   | 0 read; 0 ok 1; 0 read; 0 fail; 1 write 1
          stats | INVALID | 0 read; 0 ok 1; 0 write 1; 0 fail
          stats | INVALID | 0 read; 0 ok 1; 0 write 1; 0 info
          unhandled-exceptions | VALID | 0 read; 0 ok 1; 0 read; 0 fail
          unhandled-exceptions | VALID | 0 read; 0 info {"extra":"exception","is":"Oops"}
          """)
  void answer_as_Jepsens_checker_does(String check, Validity expected, String events) {
    answer(check, expected, events);
  }

  /**
   * Cases in which Jepsen's checkers throw, do not know an operation or value, or accept a history
   * that shows nothing.
   */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      nullValues = "",
      textBlock =
          """
          set | UNKNOWN | 0 add 1; 0 ok; 0 remove 1; 0 ok
          queue | VALID   | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok null
          queue | UNKNOWN | 0 enqueue 1; 0 ok
          total-queue | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok null
          total-queue | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok 7; 2 drain; 2 info
          total-queue | UNKNOWN | 0 enqueue 1; 0 info
          counter | VALID   | 0 add -5; 0 info; 1 read; 1 ok -5; 1 read; 1 ok -2
          counter | INVALID | 0 add -5; 0 ok; 1 add 3; 1 info; 0 read; 0 ok -6
          counter | INVALID | 0 decrement; 0 ok; 0 read; 0 ok 0
          counter | UNKNOWN | 0 add 1; 0 ok
          unique-ids | UNKNOWN | 0 generate; 0 fail
          bank | VALID   | 0 read; 0 ok {"a":5,"b":5}; 0 read; 0 ok {"a":4,"b":6}
          bank | INVALID | 0 read; 0 ok {"a":5,"b":5}; 0 read; 0 ok {"a":4,"b":5}
          bank | INVALID | 0 read; 0 ok {"a":5,"b":-5}
          bank | INVALID | 0 read; 0 ok {"a":5,"b":null}
          bank:10 | VALID   | 0 read; 0 ok {"a":2.5,"b":7.5}
          bank:10 | INVALID | 0 read; 0 ok {"a":"ten"}
          bank:10 | UNKNOWN | 0 read; 0 ok {"a":"10"}
          bank | UNKNOWN | 0 transfer {"from":1,"to":2,"amount":3}; 0 ok
          long-fork | UNKNOWN | 0 write [["w",1,1]]; 0 ok
          stats | UNKNOWN | 0 read
          """)
  void answer_where_Jepsen_cannot_or_nothing_was_judged(
      String check, Validity expected, String events) {
    answer(check, expected, events);
  }

  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      nullValues = "",
      textBlock =
          """
          set:strict | VALID   | 0 add 1; 0 ok; 0 read; 0 ok [1]
          set:strict | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [9]; 0 read; 0 ok [1]
          set:strict | INVALID | 0 add 1; 0 fail; 0 read; 0 ok [1]
          set:strict | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [1, 1]
          set:strict | INVALID | 0 read; 0 ok [1]; 0 add 1; 0 ok; 0 read; 0 ok [1]
          set:strict | INVALID | 0 add 1; 0 fail; 0 read; 0 ok [1]; 0 add 1; 0 ok; 0 read; 0 ok [1]
          set-full:strict | VALID   | 0 add 1; 0 ok; 0 read; 0 ok []; 0 read; 0 ok [1]
          set-full:strict | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [1, 1]
          set-full:strict | INVALID | 0 add 1; 0 ok; 0 read; 0 ok [1, 9]
          set-full:strict | INVALID | 0 add 1; 0 fail; 0 read; 0 ok [1]
          set-full:strict:linearizable | INVALID | 0 add 1; 0 ok; 0 read; 0 ok []; 0 read; 0 ok [1]
          queue:strict | INVALID | 0 enqueue 1; 0 fail; 1 dequeue; 1 ok 1
          queue:strict | INVALID | 0 enqueue 1; 0 ok; 1 dequeue; 1 ok 1; 1 drain; 1 ok [1]
          at-least-once | UNKNOWN | 0 enqueue 1; 0 ok; 0 enqueue 2; 0 ok; 1 drain; 2 drain; 2 ok []
          total-queue:strict | VALID   | 0 enqueue 1; 0 ok; 1 drain; 1 ok [1]
          total-queue:strict | INVALID | 0 enqueue 1; 0 ok; 1 drain; 1 ok [1, 1]
          total-queue:strict | INVALID | 1 dequeue; 1 ok 1; 0 enqueue 1; 0 ok
          bank:strict | VALID   | 0 read; 0 ok {"a":5,"b":5}; 0 read; 0 ok {"a":10,"b":0}
          bank:strict | INVALID | 0 read; 0 ok {"a":5,"b":0}; 0 read; 0 ok {"a":5}
          long-fork:strict | INVALID | 0 write [["w",1,1]]; 0 ok; 1 read; 1 ok [["r",1,7],["r",2,null]]
          long-fork:strict | INVALID | 0 write [["w",1,1]]; 0 fail; 1 read; 1 ok [["r",1,1],["r",2,null]]
          unhandled-exceptions:strict | VALID   | 0 read; 0 ok 1; 0 read; 0 fail
          unhandled-exceptions:strict | UNKNOWN | 0 read; 0 info {"extra":"exception","is":"Oops"}
          """)
  void refuse_more_where_they_are_strict(String check, Validity expected, String events) {
    answer(check, expected, events);
  }

  private static void answer(String check, Validity expected, String events) {
    Verdict verdict = check(check, events);

    assertEquals(expected, verdict.validity(), () -> verdict.reasons().toString());
    assertTrue(expected == Validity.VALID || !verdict.reasons().isEmpty());
    assertTrue(verdict.reasons().stream().allMatch(reason -> reason.endsWith(".")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 add 1; 1 info; 0 read; 0 ok [2]",
        "1 add 1; 1 fail; 0 read; 0 ok [2]",
        "0 read; 0 ok [2]; 1 add 1; 1 ok"
      })
  void find_the_loss_of_an_element_that_is_added_again(String rest) {
    Verdict verdict = check("set-full", "0 add 1; 0 ok; 0 add 2; 0 ok; " + rest);

    assertEquals(Validity.INVALID, verdict.validity());
  }

  @Test
  void say_in_words_what_is_lost_and_show_it() {
    Verdict verdict =
        check("set-full", "0 add 1; 0 ok; 0 add 2; 0 ok; 1 read; 1 ok [1]; 1 read; 1 ok [1]");

    assertEquals(
        "Lost: 1 element (2). 2 was certainly there after process 0's add (ops 2-3), but process"
            + " 1's read (ops 6-7) did not find it.",
        verdict.reasons().getFirst());
    assertEquals(
        2, verdict.counterexample().orElseThrow().core().size(), "who added it, who missed it");
  }

  @Test
  void say_between_what_a_counter_lies() {
    assertEquals(
        "process 1's read (ops 3-4) found 9, but the additions by then sum up to between 2 and 5.",
        check("counter", "0 add 2; 0 ok; 0 add 3; 1 read; 1 ok 9").reasons().getFirst());
  }

  @Test
  void name_what_only_the_strict_form_refuses() {
    assertEquals(
        List.of(
            "A violation only with :strict (2 times): process 0's read (ops 0-1) read 1 as 7, which"
                + " nobody wrote."),
        check(
                "long-fork",
                "0 read; 0 ok [[\"r\",1,7],[\"r\",2,null]];"
                    + " 0 read; 0 ok [[\"r\",1,7],[\"r\",2,null]]")
            .reasons());
  }

  @Test
  void say_how_to_end_a_test_that_may_have_lost_nothing() {
    assertEquals(
        List.of(
            "Never dequeued: 1 element (1). The first was enqueued by process 0's enqueue (ops"
                + " 0-1). It may still be in the queue: end the test by draining it."),
        check("total-queue", "0 enqueue 1; 0 ok").reasons());
    assertEquals(
        List.of(
            "Lost: 1 element (1). For example, process 1's add (ops 1-2) was acknowledged, but"
                + " the last read, process 0's read (ops 0-3), lacks its element. But that read"
                + " began before the add was acknowledged, so the set may be right: end the test"
                + " with a read that begins after all adds."),
        check("set", "0 read; 1 add 1; 1 ok; 0 ok []").reasons());
  }

  @Test
  void name_what_a_client_broke_with() {
    assertEquals(
        "Clients threw java.io.EOFException 2 times, first in process 0's read (ops 0-1).",
        check(
                "unhandled-exceptions",
                "0 read; 0 info"
                    + " {\"extra\":\"exception\",\"is\":{\"via\":[{\"type\":\"java.io.EOFException\"}]}};"
                    + " 1 read; 1 info"
                    + " {\"extra\":\"exception\",\"is\":{\"via\":[{\"type\":\"java.io.EOFException\"}]}}")
            .reasons()
            .getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"set", "set-full", "queue", "total-queue", "counter"})
  void judge_each_object_by_itself(String check) {
    History one = HistoryScript.history("0 add 1", "0 ok");
    History keyed =
        new History(
            one.ops().stream()
                .map(op ->
                    new Op(
                        op.index(),
                        op.time(),
                        op.process(),
                        op.type(),
                        op.f(),
                        "k",
                        op.value(),
                        op.extra()))
                .toList());

    Verdict verdict = AggregateChecks.named(check).orElseThrow().check(keyed, AMPLE);

    assertEquals(check + " key k", verdict.checker());
  }

  @Test
  void are_known_by_name() {
    Set<String> names = AggregateChecks.summaries().keySet();

    assertTrue(
        names.stream().allMatch(name -> AggregateChecks.named(name).isPresent()), names::toString);
    assertTrue(AggregateChecks.named("bank:lots").isEmpty());
    assertTrue(AggregateChecks.named("bank:TOTAL").isEmpty());
    assertTrue(AggregateChecks.named("bank:100:200").isEmpty());
    assertTrue(AggregateChecks.named("bank:strict:-100").isPresent());
    assertTrue(AggregateChecks.named("set:linearizable").isEmpty());
    assertTrue(AggregateChecks.named("set:strict:strict").isEmpty());
    assertTrue(AggregateChecks.named("sets").isEmpty());
  }

  private static Verdict check(String name, String events) {
    History history =
        HistoryScript.history(
            Arrays.stream(events.split(";")).map(String::strip).toArray(String[]::new));
    return AggregateChecks.named(name).orElseThrow().check(history, AMPLE);
  }
}
