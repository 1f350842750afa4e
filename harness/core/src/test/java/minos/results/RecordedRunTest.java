package minos.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.Test;
import minos.run.WorkloadSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A recorded run of 60 s")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedRunTest {
  private static final Test WITH_BALLAST =
      new Test(
          new Deployment("raft-kv", World.DOCKER, 3, List.of(), "store:1"),
          new ClientPlan("register", 7, 0.5, 2)
              .with(new WorkloadSettings(Map.of(WorkloadSettings.BALLAST, "8k"))),
          new FaultSelection(List.of("kill"), Optional.empty(), FaultTiming.DEFAULT),
          Duration.ofSeconds(60),
          1);

  @TempDir private Path results = Path.of(".");

  @ParameterizedTest(name = "ended at {0} s, wrote ballast: {1}")
  @CsvSource({"10, false, false", "10, true, true", "40, false, true"})
  void is_repeated_with_ballast_unless_it_ended_before_its_ballast_began(
      long endSeconds, boolean wroteBallast, boolean keepsBallast) throws FileAccessException {
    RecordedRun run = RecordedRun.read(record(endSeconds, wroteBallast));

    WorkloadSettings settings = run.testWithoutUnusedBallast().clients().settings();
    assertEquals(keepsBallast, settings.ballastBytes().isPresent());
  }

  private RunFolder record(long endSeconds, boolean wroteBallast) throws FileAccessException {
    RunInfo info =
        new RunInfo(
            WITH_BALLAST,
            Instant.EPOCH,
            new SoftwareVersions("1.0", "25", "Linux"),
            Map.of(),
            Optional.empty());
    RunFolder folder = RunFolder.create(results, "t", info.startTime());
    folder.write("run.json", info.toJson("results/t"));
    folder.write("faults.json", "{\"schemaVersion\": 1, \"faults\": []}");
    folder.write(
        "history.jsonl",
        """
        {"index":0,"time":%d,"process":0,"type":"invoke","f":"read","key":0,"value":null}
        """
            .formatted(Duration.ofSeconds(endSeconds).toNanos()));
    folder.write(
        "verdict.json",
        """
        {"schemaVersion": 1, "verdict": "unknown", "tested": {%s}}
        """
            .formatted(wroteBallast ? "\"ballast\": {\"changes\": 12}" : ""));
    return folder;
  }
}
