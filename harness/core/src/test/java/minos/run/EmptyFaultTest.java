package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.Grudge;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript;
import minos.results.FaultsJson;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A partition that cuts no link")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EmptyFaultTest {
  private static final long SECOND = 1_000_000_000;

  @TempDir private Path folder = Path.of(".");

  private static FaultScript.Entry cut(Grudge grudge, long from, long until) {
    return new FaultScript.Entry(
        new Fault.Resolved(
            Fault.byLabel("partition-one").orElseThrow(), new FaultValue.CutLinks(grudge)),
        from,
        OptionalLong.of(until));
  }

  @Test
  void is_not_proven_by_the_links_of_another_one() {
    SimulatedMapRun runs = new SimulatedMapRun();
    runs.faultScript =
        Optional.of(
            new FaultScript(
                "script",
                List.of(
                    cut(new Grudge(Map.of("n1", Set.of("n2"))), SECOND, 5 * SECOND),
                    cut(Grudge.NONE, 2 * SECOND, 3 * SECOND))));

    List<FaultRecord> faults = runs.run().faults();

    assertEquals(List.of(true, false), faults.stream().map(FaultRecord::proven).toList());
    assertTrue(faults.getLast().hitNoNode());
  }

  @Test
  void is_left_out_when_the_faults_of_an_earlier_version_are_read() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("faults.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "partition-reject-", "askedNanos": 1, "appliedNanos": 2, "value": {}, "evidence": ["cut"]},
              {"fault": "kill-n1", "askedNanos": 3, "appliedNanos": 4, "value": ["n1"], "evidence": ["gone"]}
            ]}
            """);

    assertEquals(
        List.of("kill-n1"),
        FaultsJson.read(file, List.of("n1")).entries().stream()
            .map(entry -> entry.fault().label())
            .toList());
  }
}
