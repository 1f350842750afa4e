package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.cluster.LogLineRules;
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
        isExcused, new LogLineCheck(LogLineRules.NONE, List.of(healed)).isExcusedByFault(panic));
  }
}
