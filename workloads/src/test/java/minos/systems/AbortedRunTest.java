package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Validity;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultTiming;
import minos.outcome.Outcome;
import minos.results.FinishedRun;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunStatus;
import minos.scenario.RetryWithoutDamage;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A run that is aborted while a node with a damaged file is down")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AbortedRunTest {
  @TempDir private Path results = Path.of(".");

  @Test
  void does_not_claim_that_clients_saw_the_damage() throws Exception {
    FaultRecord damage = abortDuringFault(request()).faults().getLast();

    assertEquals(Optional.of("Minos ended this run early"), damage.exposure().unobservedReason());
  }

  @Test
  void is_unknown_and_blames_no_failure_of_minos() throws Exception {
    Outcome outcome = abortDuringFault(request()).outcome();

    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertEquals(List.of("Minos ended this run early."), outcome.runVerdict().reasons());
  }

  @Test
  void is_retried_unchanged_since_no_restart_has_failed() throws Exception {
    RunRequest request = request();

    FinishedRun aborted = abortDuringFault(request);

    assertEquals(1, FaultRecord.unhealedDamagedNodes(aborted.faults()).size());
    assertSame(request, RetryWithoutDamage.of(request, aborted.folder()));
  }

  private RunRequest request() {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, 3, List.of(), ""),
            new ClientPlan("register", 3, 20, 1),
            new FaultSelection(List.of("disk-flip-log-one"), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(30),
            /* seed= */ 1);
    return RunRequest.of(test, ObjectWorkloads.REGISTER, new RaftKv(), results);
  }

  private static FinishedRun abortDuringFault(RunRequest request) throws Exception {
    List<RunExecution> running = new ArrayList<>();
    RunListener aborter =
        new RunListener() {
          @Override
          public void onStatus(RunStatus status) {
            if (!status.faults().isEmpty()) {
              running.getFirst().cancel();
            }
          }
        };
    running.add(new RunExecution(request, aborter));
    return running.getFirst().execute();
  }
}
