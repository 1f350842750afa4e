package minos.shrink;

import static minos.shrink.MadeUpRuns.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each fault hits a node of its own, whose number is the second in which the fault begins. */
@DisplayName("The faults with which shrinking and replays begin")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NearestFaultsTest {
  /** An operation succeeds in the middle of every second. */
  private static final History HISTORY =
      ScheduleHistories.allSucceeding(
          MadeUpRuns.WHOLE.withOps(
              IntStream.range(0, 40)
                  .mapToObj(second ->
                      new Op(
                          0,
                          second * SECOND + SECOND / 2,
                          0,
                          Op.Type.INVOKE,
                          "read",
                          1L,
                          null,
                          Map.of()))
                  .toList()));

  private static final List<FaultScript.Entry> ROUNDS =
      List.of(
          pause(1, 2),
          pause(4, 6),
          pause(5, 7),
          pause(7, 8), // begins before the store has served again
          pause(10, 12),
          pause(11, 12),
          pause(14, 16),
          pause(15, 16),
          pause(18, 20),
          pause(19, 20),
          pause(25, 26));

  @Test
  void are_the_whole_round_of_the_write_then_that_of_the_read_then_more() {
    assertEquals(
        List.of(
            List.of(4, 5, 7),
            List.of(18, 19),
            List.of(1, 4, 5, 7, 18, 19),
            List.of(1, 4, 5, 7, 10, 11, 14, 15, 18, 19)),
        candidates(ROUNDS, List.of(operationAt(4), operationAt(20)), List.of()));
  }

  @Test
  void are_the_next_round_if_no_fault_hit_the_write() {
    assertEquals(
        List.of(10, 11),
        candidates(ROUNDS, List.of(operationAt(8), operationAt(20)), List.of()).getFirst());
  }

  @Test
  void are_those_at_the_answers_of_wrong_ballast() {
    assertEquals(
        List.of(List.of(10, 11), List.of(18, 19)),
        candidates(ROUNDS, List.of(), List.of(11 * SECOND, 21 * SECOND)).subList(0, 2));
  }

  @Test
  void are_single_faults_if_the_store_was_never_left_alone() {
    List<FaultScript.Entry> chain =
        IntStream.range(1, 20).mapToObj(second -> pause(second, second + 2)).toList();

    assertEquals(
        List.of(List.of(17, 18), List.of(18), List.of(13, 14, 15, 16, 17, 18)),
        candidates(chain, List.of(operationAt(18)), List.of()).subList(0, 3));
  }

  @ParameterizedTest
  @CsvSource({"KILL, 2", "POWER_LOSS, 1"})
  void include_the_nearest_power_loss_alone_or_else_the_nearest_kill(
      BuiltInFaultType earlier, int alone) {
    List<FaultScript.Entry> round =
        List.of(fault(earlier, 1, 3), fault(BuiltInFaultType.KILL, 2, 6), pause(5, 7));

    assertEquals(
        List.of(List.of(1, 2, 5), List.of(alone)),
        candidates(round, List.of(operationAt(6)), List.of()));
  }

  private static List<List<Integer>> candidates(
      List<FaultScript.Entry> faults, List<Operation> contradiction, List<Long> findingNanos) {
    FailedRun<String> run =
        new FailedRun<>(
            MadeUpRuns.WHOLE.withFaults(faults),
            HISTORY,
            contradiction,
            findingNanos,
            List.of(),
            "");
    return NearestFaults.candidates(run, Duration.ZERO).stream()
        .map(it ->
            it.schedule().faults().stream()
                .flatMap(entry -> entry.fault().namedNodes().stream())
                .map(node -> Integer.valueOf(node.substring(1)))
                .sorted()
                .toList())
        .toList();
  }

  private static Operation operationAt(int second) {
    return HISTORY.operations().get(second);
  }

  private static FaultScript.Entry pause(int from, int to) {
    return fault(BuiltInFaultType.PAUSE, from, to);
  }

  private static FaultScript.Entry fault(BuiltInFaultType type, int from, int to) {
    return new FaultScript.Entry(
        Fault.onNodes(type, List.of("n" + from)), from * SECOND, OptionalLong.of(to * SECOND));
  }
}
