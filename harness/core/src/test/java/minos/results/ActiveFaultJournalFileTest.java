package minos.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import minos.cluster.BrokenOff;
import minos.cluster.ClusterFailed;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.local.OwnerProcess;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The fault journal")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ActiveFaultJournalFileTest {
  private static final Fault CUT = Fault.byLabel("partition-leader").orElseThrow();
  private static final Fault PAUSE = Fault.byLabel("pause-one").orElseThrow();
  private static final Fault JUMP = Fault.byLabel("clock-jump-one").orElseThrow();

  @TempDir private Path results = Path.of(".");

  @Test
  void of_a_run_that_lives_is_nobody_elses_business() throws Exception {
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(folder(), "living", false)) {
      journal.recordInjection(CUT, 1);

      assertEquals(List.of(), KilledRuns.find(results).runs());
    }
  }

  @Test
  void of_a_killed_run_tells_what_was_not_healed() throws Exception {
    RunFolder folder = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(folder, "killed", true)) {
      journal.recordInjection(CUT, 1);
      journal.recordInjection(PAUSE, 2);
      journal.recordHealing(Family.PARTITION, 3);
      killed(folder);
    }

    List<ActiveFaultJournalFile.UnfinishedRun> runs = KilledRuns.find(results).runs();

    assertEquals(1, runs.size());
    assertEquals("killed was killed with active faults: pause-one", runs.getFirst().describe());
  }

  @Test
  void knows_a_fault_before_it_is_injected_but_for_a_line_that_was_cut_off() throws Exception {
    RunFolder folder = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(folder, "killed", true)) {
      journal.recordInjection(CUT, 1);
      killed(folder);
      Path file = folder.path().resolve(ActiveFaultJournalFile.FILE);
      Files.writeString(file, Files.readString(file) + "{\"breaking\":\"pau");
    }

    assertEquals(
        "killed was killed with active faults: partition-leader",
        KilledRuns.find(results).runs().getFirst().describe());
  }

  @Test
  void is_over_when_the_cluster_is_gone_or_stays_whole() throws Exception {
    RunFolder gone = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(gone, "gone", false)) {
      journal.recordInjection(CUT, 1);
    }
    killed(gone);
    RunFolder whole = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(whole, "whole", true)) {
      journal.recordInjection(CUT, 1);
      journal.recordHealing(Family.PARTITION, 2);
    }
    killed(whole);
    RunFolder broken = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(broken, "broken", true)) {
      journal.recordInjection(CUT, 1);
    }
    killed(broken);

    assertEquals(
        List.of("broken"),
        KilledRuns.find(results).runs().stream()
            .map(ActiveFaultJournalFile.UnfinishedRun::runName)
            .toList());
  }

  @Test
  void is_settled_once_all_is_healed_and_not_before() throws Exception {
    RunFolder folder = folder();
    try (ActiveFaultJournalFile journal = ActiveFaultJournalFile.begin(folder, "killed", true)) {
      journal.recordInjection(JUMP, 1);
      killed(folder);
    }
    List<BrokenOff> asked = new ArrayList<>();

    assertThrows(
        ClusterFailed.class,
        () ->
            KilledRuns.find(results)
                .cleanUp(broken -> {
                  throw new ClusterFailed("something stays");
                }));
    List<String> said =
        KilledRuns.find(results)
            .cleanUp(broken -> {
              asked.addAll(broken);
              return List.of("done");
            });

    assertEquals(
        List.of(
            "killed was killed with active faults: clock-jump-one",
            "done",
            "killed: verified that none of its faults is active"),
        said);
    assertEquals(List.of(new BrokenOff("killed", true)), asked, "a clock is within its process");
    assertEquals(List.of(), KilledRuns.find(results).runs());
  }

  @Test
  void is_looked_for_where_there_are_no_results() throws FileAccessException {
    assertTrue(KilledRuns.find(results.resolve("nowhere")).runs().isEmpty());
  }

  private RunFolder folder() throws FileAccessException {
    return RunFolder.create(results, "test", Instant.EPOCH);
  }

  /** Changes a journal as if its process had been killed. */
  private static void killed(RunFolder folder) throws Exception {
    Path file = folder.path().resolve(ActiveFaultJournalFile.FILE);
    OwnerProcess self = OwnerProcess.self();
    OwnerProcess gone = new OwnerProcess(self.pid(), self.startTime() - 1, self.machine());
    Files.writeString(file, Files.readString(file).replace(self.label(), gone.label()));
  }
}
