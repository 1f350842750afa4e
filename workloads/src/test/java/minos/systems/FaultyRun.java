package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultTiming;
import minos.history.History;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.Workload;
import minos.run.loop.Runner;
import minos.time.Time;
import minos.workload.ObjectWorkloads;

/** A run of the reference under one kind of fault, or under several, by turns. */
record FaultyRun(RunResult result, Verdict verdict) {

  static FaultyRun of(
      World world, Time time, String fault, Duration length, List<String> flaws, long seed)
      throws Exception {
    return of(world, time, fault, length, flaws, seed, FaultTiming.DEFAULT);
  }

  static FaultyRun of(
      World world,
      Time time,
      String fault,
      Duration length,
      List<String> flaws,
      long seed,
      FaultTiming timing)
      throws Exception {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", world, 5, flaws, ""),
            new ClientPlan("register", 10, 100, 5),
            new FaultSelection(List.of(fault.split(",")), Optional.empty(), timing),
            length,
            seed);
    RaftKv system = new RaftKv();
    RunnableTest run = new RunnableTest(test, ObjectWorkloads.REGISTER, system);
    Setup setup = run.setup("faulty-" + fault + "-" + System.nanoTime(), false, false);

    List<Op> history = new ArrayList<>();
    try (Cluster cluster = system.start(setup, time)) {
      RunResult result =
          new Runner(run.plan(cluster), cluster, time, history::add, status -> {}).run();
      Workload.Options options = new Workload.Options(5, 10, seed);
      Budget budget = new Budget(Duration.ofMinutes(1), System::nanoTime);
      return new FaultyRun(
          result, run.workload().checker(options).check(new History(history), budget));
    }
  }

  /** All evidence of one of its faults. */
  String evidence() {
    return String.join("; ", result.faults().getFirst().injection().evidence());
  }

  /** That it had the fault, proved it, healed it, and that the reference bore it. */
  void assertSurvived() {
    assertNotEquals(Validity.INVALID, verdict.validity(), verdict.toString());
    assertFalse(result.faults().isEmpty());
    for (FaultRecord fault : result.faults()) {
      assertEquals(List.of(), fault.errors(), fault.toString());
      assertEquals(true, fault.proven() && fault.healed(), fault.toString());
      assertFalse(fault.healing().evidence().isEmpty(), fault.toString());
    }
    assertEquals(List.of(), result.servers().exitMessages());
    assertEquals(List.of(), result.recovery().reads().missing());
  }
}
