package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A fault of a recorded run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedEventsTest {
  @ParameterizedTest(name = "election at {0}, write from {1} to {2}")
  @CsvSource({
    "12, 13, 14, leader write",
    "15, 13, 14, leader",
    "12, 13, 21, leader",
    "21, 16, 17, write",
    "21, 11, 14, ''",
    " 5, 21, 22, ''"
  })
  void awaits_the_election_during_it_and_a_whole_write_after_that(
      long elected, long sent, long answered, String awaited) {
    List<Op> ops =
        new ArrayList<>(
            List.of(
                new Op(
                    0,
                    elected,
                    Op.NEMESIS,
                    Op.Type.INFO,
                    Op.LEADERS,
                    null,
                    List.of("n2"),
                    Map.of()),
                new Op(1, sent, 0, Op.Type.INVOKE, "write", 1L, 7L, Map.of()),
                new Op(2, answered, 0, Op.Type.OK, "write", 1L, 7L, Map.of())));
    ops.sort(Comparator.comparingLong(Op::time));
    ops.replaceAll(op ->
        new Op(
            ops.indexOf(op),
            op.time(),
            op.process(),
            op.type(),
            op.f(),
            op.key(),
            op.value(),
            op.extra()));
    FaultScript.Entry pause =
        new FaultScript.Entry(Fault.byLabel("pause-leader").orElseThrow(), 10, OptionalLong.of(20))
            .withLeader(Optional.of("n1"));

    FaultScript.Entry waiting = RecordedSchedules.awaitingItsEvents(pause, new History(ops));

    assertEquals(
        awaited,
        waiting.until().stream()
            .map(StoreEvent.Kind::label)
            .sorted()
            .collect(Collectors.joining(" ")));
  }
}
