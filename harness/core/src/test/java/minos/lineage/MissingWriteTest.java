package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The write that a wrong answer lacks")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MissingWriteTest {
  /** Its value, and the operation after which clients could count on it. */
  private static String missingIn(String... events) {
    RunSketch run = RunSketch.of(events);
    return MissingWrite.in(run.counterexample(), run.facts().history())
        .map(it -> MissingWrite.valueOf(it.write()) + " by " + it.promise().f())
        .orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 by write | 1-8 n1 write 1; 8-9 n1 read nil !",
        "none | 1-8.5 n1 write 1; 8-9 n1 read nil !",
        "2 by write | 1-2 n1 write 1; 3-4 n1 write 2; 8-9 n1 read nil !",
        "2 by cas | 1-2 n1 write 1; 3-4 n1 cas [1,2]; 8-9 n1 read 1 !",
        "1 by add | 1-2 n1 add 1; 3-4 n1 add 2; 8-9 n1 read [2] !",
        "1 by read | 1-2 n1 write 1 info; 3-4 n1 read 1; 8-9 n1 read nil !",
        "1 by read | 1-12 n1 write 1; 3-4 n1 read 1; 8-9 n1 read nil !",
        "1 by write | 1-2 n1 write 1; 3-4 n1 read 1; 8-9 n1 read nil !",
        "none | 1-2 n1 write 1 fail; 3-4 n1 read 1; 8-9 n1 read nil !",
        // 1 was rightly overwritten.
        "none | 1-3 n1 write 1; 3-4 n1 write 2; 8-9 n1 read 2 !",
        // The read took effect after 2 was requested.
        "1 by add | 1-3 n1 add 1; 4-5 n1 add 2; 2-9 n1 read [2] !",
        "none | 1-4.5 n1 add 1; 4-5 n1 add 2; 2-9 n1 read [2] !",
        // Either may be missing.
        "none | 1-2 n1 add 1; 3-4 n1 add 1; 8-9 n1 read 0 !",
      })
  void is_the_last_one_that_was_promised_before_the_request(String missing, String events) {
    assertEquals(missing, missingIn(events));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 by enqueue | 8-9 n1 dequeue nil !",
        "2 by enqueue | 8-9 n1 dequeue 3 !",
        "none | 8-9 n1 dequeue 1 !",
        "1 by enqueue | 8-9 n1 dequeue 3 !; 9-10 n1 dequeue 2",
        "2 by enqueue | 8-9 n1 dequeue 3 !; 10-11 n1 dequeue 2",
        "2 by enqueue | 6-7 n1 dequeue 2 on-y; 8-9 n1 dequeue 3 !",
      })
  void is_the_newest_element_that_a_dequeue_has_passed_over(String missing, String events) {
    assertEquals(
        missing, missingIn("1-2 n1 enqueue 1; 3-4 n1 enqueue 2; 4-5 n1 enqueue 3", events));
  }
}
