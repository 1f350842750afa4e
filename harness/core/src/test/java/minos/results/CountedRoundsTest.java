package minos.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import minos.cluster.StoreEvent;
import minos.cluster.World;
import minos.fault.FaultRecord;
import minos.fault.ProvenFaults;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Outcome;
import minos.run.Coverage;
import minos.run.RunDescription;
import minos.run.RunOptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The rounds of a passed run that count for a fix")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CountedRoundsTest {
  @Test
  void need_no_election_if_the_damaged_server_refused_to_start() {
    FaultRecord accepted = ProvenFaults.damage("the node is running");
    FaultRecord refused = ProvenFaults.damage(FaultRecord.NOT_RUNNING);
    FaultScript.Entry damage =
        new FaultScript.Entry(refused.fault(), 1, OptionalLong.of(2))
            .lastingUntil(Set.of(StoreEvent.Kind.LEADER));
    minos.run.Test calm = test("none");
    minos.run.Test scripted =
        calm.with(
            calm.faults()
                .withScript(
                    Optional.of(new FaultScript("test", List.of(damage), /* repeats= */ true))));

    assertEquals(0, counted(scripted, Collections.nCopies(4, accepted), 0));
    assertEquals(3, counted(scripted, Collections.nCopies(4, refused), 0));
  }

  @Test
  void are_every_hundred_operations_only_without_faults() {
    assertEquals(4, counted(test("none"), List.of(), 450));
    assertEquals(1, counted(test("kill"), List.of(), 450));
  }

  private static minos.run.Test test(String faults) {
    return minos.run.Test.of(
        RunDescription.EMPTY
            .with(RunOptions.WORLD, World.SIM)
            .with(RunOptions.SEED, 1L)
            .with(RunOptions.FAULTS, faults));
  }

  /** Of a run in which the leader never changed. */
  private static int counted(minos.run.Test test, List<FaultRecord> faults, int operations) {
    List<Op> ops = new ArrayList<>();
    for (int index = 0; index < 2 * operations; index++) {
      Op.Type type = index % 2 == 0 ? Op.Type.INVOKE : Op.Type.OK;
      ops.add(new Op(index, index, 0, type, "read", null, null, Map.of()));
    }
    Coverage none = Coverage.NONE;
    Coverage coverage =
        new Coverage(
            none.nodes(),
            none.total(),
            OptionalInt.of(0),
            none.readBack(),
            none.background(),
            none.notTested(),
            none.tested(),
            none.syncedWrites());
    RunInfo info =
        new RunInfo(test, Instant.EPOCH, SoftwareVersions.current(), Map.of(), Optional.empty());
    return new FinishedRun(
            new RunFolder(Path.of("run")),
            info,
            new History(ops),
            Outcome.EMPTY,
            faults,
            coverage,
            0)
        .countedRounds();
  }
}
