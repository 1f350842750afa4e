package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.run.series.TestRunner;
import minos.scenario.RunShrinker;
import minos.suite.finding.Symptom;
import minos.systems.RaftKv;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The scenario of a run that there was no time to shrink")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class WholeRunScenarioTest {
  @Test
  void lasts_for_all_faults_and_names_no_file_that_a_fix_may_remove(@TempDir Path results)
      throws Exception {
    String run =
        "run --in sim --nodes 3 --time 2s --seed 1 --fault-schedule dense --faults available";
    EmbeddedCommandLine.Result ended =
        EmbeddedCommandLine.execute(
            Stream.concat(Stream.of(run.split(" ")), Stream.of("--results=" + results)).toList());
    assertEquals(0, ended.exitCode(), ended.text());
    RecordedRun recorded = RecordedRun.read(new RunFolder(results.resolve("latest")));
    var symptom =
        new Symptom("raft-kv", Finding.Kind.CRASH, new Signature("any", List.of()), false);
    var shrinker =
        new RunShrinker(
            recorded,
            ObjectWorkloads.REGISTER,
            new RaftKv(),
            new TestRunner().within(Duration.ZERO),
            RunShrinker.Listener.NONE);

    minos.run.Test scenario =
        shrinker.shrink(symptom, any -> false, any -> false, results).scenario().test();

    List<FaultScript.Entry> faults = scenario.faults().script().orElseThrow().entriesByStartTime();
    assertTrue(faults.getLast().startNanos() > recorded.info().test().time().toNanos());
    assertTrue(faults.getLast().startNanos() < scenario.time().toNanos());
    assertEquals(faults.stream().map(FaultScript.Entry::withDamageAnywhere).toList(), faults);
    assertTrue(faults.stream().anyMatch(it -> it.fault().type().damagesFile()));
  }
}
