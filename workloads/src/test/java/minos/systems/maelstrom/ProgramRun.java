package minos.systems.maelstrom;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Verdict;
import minos.cli.InstalledExtensions;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.history.History;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.RunTimeouts;
import minos.run.RunnableTest;
import minos.run.Workload;
import minos.run.loop.Runner;
import minos.time.RealTime;

/**
 * A short run of a program.
 *
 * @param verdict of what clients saw
 */
public record ProgramRun(Verdict verdict, RunResult result) {
  private static final int KEYS = 2;
  private static final int CONCURRENCY = 6;
  private static final Duration LOAD = Duration.ofSeconds(2);

  /** Enough for programs of these tests to tell one another what they know. */
  private static final long QUIET_NANOS = 1_500_000_000;

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  static ProgramRun of(String name, List<String> words, int nodes, String faults, long seed)
      throws Exception {
    return of(new Maelstrom(), name, words, nodes, faults, seed);
  }

  public static ProgramRun of(
      SystemUnderTest system, String name, List<String> words, int nodes, String faults, long seed)
      throws Exception {
    return of(system, name, words, nodes, faults, seed, RunTimeouts.DEFAULT, CONCURRENCY);
  }

  /** One client at one node, so that no overlapping write can explain an answer. */
  public static ProgramRun ofOneClient(SystemUnderTest system, String name, List<String> words)
      throws Exception {
    return of(system, name, words, 1, "none", 1, RunTimeouts.DEFAULT, 1);
  }

  /**
   * Of a program that is not expected to answer.
   *
   * @param patience for each answer that does not come, and for the final reads
   */
  static ProgramRun ofSilent(String name, List<String> words, Duration patience) throws Exception {
    return of(
        new Maelstrom(),
        name,
        words,
        1,
        "none",
        1,
        new RunTimeouts(patience, patience, patience, true),
        CONCURRENCY);
  }

  private static ProgramRun of(
      SystemUnderTest system,
      String name,
      List<String> words,
      int nodes,
      String faults,
      long seed,
      RunTimeouts limits,
      int clients)
      throws Exception {
    Workload workload = workload(name);
    minos.run.Test test =
        new minos.run.Test(
            new Deployment(system.name(), World.PROCESS, nodes, List.of(), "")
                .running(words)
                .numberedFrom(system.firstNode()),
            new ClientPlan(name, clients, 200, KEYS),
            new FaultSelection(
                faults.equals("none") ? List.of() : List.of(faults.split(",")),
                Optional.empty(),
                FaultTiming.DEFAULT),
            LOAD,
            seed);
    Setup setup = new RunnableTest(test, workload, system).setup("test", false, false);
    RunPlan plan =
        hurried(
            RunPlan.of(test, workload, FaultSupport.of(system, test.deployment()), system), limits);
    RealTime time = new RealTime();
    List<Op> history = new ArrayList<>();
    try (Cluster cluster = system.start(setup, time)) {
      RunResult result = new Runner(plan, cluster, time, history::add, status -> {}).run();
      Verdict verdict =
          workload
              .checker(new Workload.Options(KEYS, clients, seed))
              .check(new History(history), new Budget(PATIENCE, time::nanos));
      return new ProgramRun(verdict, result);
    }
  }

  /** With final reads that come sooner than in real runs. */
  private static RunPlan hurried(RunPlan plan, RunTimeouts limits) {
    RunPlan.Operations usual = plan.operations();
    Generator reads = Generators.delay(QUIET_NANOS, withoutWaiting(usual.finalReads()));
    return new RunPlan(
        new RunPlan.Operations(
            usual.load(),
            usual.script(),
            reads,
            usual.nextAttempt(),
            usual.hasUniqueValues(),
            usual.countMin(),
            usual.changesMin(),
            usual.roundsMin()),
        plan.clients(),
        plan.faults(),
        plan.loadDuration(),
        limits,
        RunPlan.BackgroundPlan.NONE);
  }

  private static Generator withoutWaiting(Generator generator) {
    return context ->
        switch (generator.next(new Context(Long.MAX_VALUE / 2, context.process()))) {
          case Next.Wait(long until, Generator rest) ->
              rest.next(new Context(until, context.process()));
          case Next.Invoke invoke -> invoke;
          case Next.Done done -> done;
        };
  }

  private static Workload workload(String name) {
    return InstalledExtensions.fromClassPath().workloads().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
