package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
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

  @ParameterizedTest
  @CsvSource({
    "kill, fsync MANIFEST after write, after 'fsync MANIFEST after write'; hold 0 ms; kill",
    "power-loss, create MANIFEST, restart; after 'create MANIFEST'; hold 0 ms; power loss",
    "power-loss, fsync . after rename, before 'fsync . after rename'; hold 0 ms; power loss"
  })
  void is_aimed_at_the_system_call_that_it_has_met(String type, String call, String aim) {
    Fault crash =
        Fault.Resolved.fromStored(Fault.byLabel(type + "-one").orElseThrow(), List.of("n1"));
    List<String> evidence = List.of("n1: GONE");
    History history =
        new History(
            List.of(
                crashOp(
                    0,
                    crash,
                    Map.of("evidence", evidence, Fault.LAST_CALLS, Map.of("n1", "unlink old"))),
                crashOp(1, crash, Map.of()),
                crashOp(
                    2, crash, Map.of("evidence", evidence, Fault.LAST_CALLS, Map.of("n1", call))),
                crashOp(3, crash, Map.of("evidence", evidence)),
                crashOp(
                    4,
                    crash,
                    Map.of("evidence", evidence, Fault.LAST_CALLS, Map.of("n1", "unlink later")))));
    LongFunction<Optional<Object>> aimFrom =
        nanos ->
            RecordedSchedules.atItsLastCall(
                    new FaultScript.Entry(crash, nanos, OptionalLong.empty()), history)
                .map(it -> ((Fault.Resolved) it.fault()).value().storedForm());

    assertEquals(Optional.of(Map.of("n1", aim)), aimFrom.apply(1));
    assertEquals(Optional.empty(), aimFrom.apply(3));
  }

  private static Op crashOp(long nanos, Fault crash, Map<String, Object> fields) {
    return new Op(
        nanos, nanos, Op.NEMESIS, Op.Type.INFO, crash.operation().f(), null, null, fields);
  }
}
