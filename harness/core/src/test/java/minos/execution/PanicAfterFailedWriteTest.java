package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.cluster.LogLineRules;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import minos.results.logs.NodeLogs;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A forbidden log line")
class PanicAfterFailedWriteTest {
  @ParameterizedTest
  @CsvSource({
    "error-at-call-n1, n1, 0, true",
    "error-at-call-n1, n2, 0, false",
    "error-at-call-n1, n1, 5, false",
    "crash-at-call-n1, n1, 0, false"
  })
  void is_excused_only_on_the_node_whose_write_fails_and_until_its_restart(
      String fault, String node, long seconds, boolean isExcused) {
    FaultRecord healed =
        ProvenFaults.healed(ProvenFaults.active(fault, new FaultValue.Nodes(List.of("n1"))));
    NodeLogs.Line panic = new NodeLogs.Line(seconds * 1_000_000_000, node, "panic: no space left");

    assertEquals(
        isExcused,
        new LogLineCheck(LogLineRules.NONE, List.of(healed), World.PROCESS)
            .isExcusedByFault(panic));
  }

  @ParameterizedTest
  @CsvSource({
    "DOCKER, power-loss-at-call-n1, 9, true",
    "DOCKER, power-loss-n1, 9, true",
    "DOCKER, power-loss-at-call-n1, 5, false",
    "DOCKER, power-loss-at-call-n1, 11, false",
    "DOCKER, crash-at-call-n1, 9, false",
    "PROCESS, power-loss-at-call-n1, 9, false"
  })
  void is_excused_while_a_server_outlives_the_power_of_its_disk(
      World world, String fault, long seconds, boolean isExcused) {
    FaultRecord record =
        new FaultRecord(
            Fault.fromRecordedLabel(fault).orElseThrow(),
            new FaultValue.Nodes(List.of("n1")),
            /* requestedNanos= */ 0,
            new FaultRecord.Proof(10_000_000_000L, List.of("n1: GONE")),
            FaultRecord.Proof.NONE,
            /* errors= */ List.of(),
            FaultRecord.StoreAvailability.NONE,
            FaultExposure.FULL);
    NodeLogs.Line panic = new NodeLogs.Line(seconds * 1_000_000_000, "n1", "PANIC: I/O error");

    assertEquals(
        isExcused,
        new LogLineCheck(LogLineRules.NONE, List.of(record), world).isExcusedByFault(panic));
  }
}
