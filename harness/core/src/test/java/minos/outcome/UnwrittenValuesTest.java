package minos.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.model.Models;
import minos.run.TimedCheck;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A value out of nowhere")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UnwrittenValuesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "register | write 1; read 77; read 1; write 2; read 88; read 2 | false",
        "register | write 1; read 77; write 2; read 88; read 1; read 99; read 1 | true",
        // Only the checker knows that these two are wrong.
        "register | write 1; read 0; read 3; write 2; read 1; write 3 | true",
        "set | add 1; read [1,77]; add 2; read [1,2,77] | false",
        // The wrong element may be a damaged 2.
        "set | add 1; add 2; read [1,77]; add 3; read [1,3,77] | false",
        "set | add 1; read [1,77]; add 2; add 3; read [1,77] | true",
        // The wrong dequeue may have taken the 1.
        "fifo-queue | enqueue 1; enqueue 2; dequeue 77; dequeue 2 | false",
        "fifo-queue | enqueue 1; enqueue 2; enqueue 3; dequeue 77; dequeue 3 | true"
      })
  void hides_no_other_bug_and_invents_none(String model, String steps, boolean hasOtherBug) {
    History history = history(steps);
    Checker checker = new Linearizability(Models.named(model).orElseThrow());
    TimedCheck check = new TimedCheck(Limits.DEFAULT);

    Outcome outcome =
        check.addTo(Outcome.EMPTY, history, check.check(history, checker).verdict(), checker);

    assertEquals(
        hasOtherBug ? List.of(true, false) : List.of(true),
        outcome.findings().stream().map(Finding::isUnwrittenValue).toList(),
        outcome.findings()::toString);
  }

  private static History history(String steps) {
    List<Op> ops = new ArrayList<>();
    for (String step : steps.split("; ", -1)) {
      String[] words = step.split(" ", -1);
      Object value =
          words[1].startsWith("[")
              ? Stream.of(words[1].replaceAll("[\\[\\]]", "").split(",", -1))
                  .map(Long::valueOf)
                  .toList()
              : Long.valueOf(words[1]);
      boolean isAnswer = List.of("read", "dequeue").contains(words[0]);
      ops.add(op(ops.size(), Op.Type.INVOKE, words[0], isAnswer ? null : value));
      ops.add(op(ops.size(), Op.Type.OK, words[0], value));
    }
    return new History(ops);
  }

  private static Op op(int index, Op.Type type, String f, @Nullable Object value) {
    return new Op(index, index, 0, type, f, 1L, value, Map.of());
  }
}
