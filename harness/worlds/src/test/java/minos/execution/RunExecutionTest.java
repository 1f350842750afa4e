package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.check.online.LinearizabilityMonitor.Progress;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.model.Register;
import minos.outcome.Outcome;
import minos.results.FaultsJson;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.MapSystem;
import minos.run.RunStatus;
import minos.run.StoreMemory;
import minos.run.Workload;
import minos.sim.InMemoryRegisterSystem;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("An executed run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunExecutionTest {
  private static final int FOR_EVER = Integer.MAX_VALUE;

  @TempDir private Path results = Path.of(".");

  @Test
  void that_breaks_off_keeps_its_history_and_is_unknown() throws Exception {
    FinishedRun finished = new RunExecution(request(50), RunListener.NONE).execute();

    assertEquals(Validity.UNKNOWN, finished.outcome().validity());
    assertEquals(List.of("The run was aborted: out of ideas."), finished.verdict().reasons());
    assertTrue(finished.history().operations().size() >= 40, finished.history()::toString);
    assertTrue(finished.folder().read("verdict.json").contains("The run was aborted"));
    assertTrue(Files.readString(finished.folder().logFile()).contains("out of ideas"));
  }

  @Test
  void that_breaks_off_keeps_its_faults() throws Exception {
    RunRequest request = request(90, World.SIM, new SingleServer(), "kill-one");

    FinishedRun finished = new RunExecution(request, RunListener.NONE).execute();

    assertTrue(finished.verdict().reasons().contains("The run was aborted: out of ideas."));
    assertEquals("kill-one", FaultsJson.readRecords(finished.folder()).getFirst().label());
  }

  @Test
  void that_breaks_off_in_real_time_keeps_the_start_time_for_the_logs_of_its_nodes()
      throws Exception {
    RunRequest request = request(5, World.PROCESS, new SingleServer());

    FinishedRun finished = new RunExecution(request, RunListener.NONE).execute();

    assertTrue(finished.verdict().reasons().contains("The run was aborted: out of ideas."));
    assertTrue(finished.info().loadStartTime().isPresent());
  }

  @Test
  void that_is_aborted_before_its_check_does_not_count_its_faults_as_tested() throws Exception {
    RunRequest request = request(FOR_EVER, World.PROCESS, new SingleServer(), "kill-one");
    StoreMemory memory = new StoreMemory();
    List<RunExecution> running = new ArrayList<>();
    RunListener aborter =
        new RunListener() {
          @Override
          public void onPhase(String description) {
            if (description.equals("removing the cluster")) {
              running.getFirst().cancel();
            }
          }
        };
    running.add(new RunExecution(request, aborter, memory));

    FinishedRun unused = running.getFirst().execute();

    assertEquals(Set.of(), memory.testedTypes());
  }

  @Test
  void skips_a_test_of_the_clocks_that_failed_twice_and_still_says_why() {
    List<Setup> setups = new ArrayList<>();
    RunRequest request = request(FOR_EVER, World.PROCESS, new Clockless(setups), "clock-jump");
    StoreMemory memory = new StoreMemory();

    for (int run = 0; run < 3; run++) {
      RunExecution execution = new RunExecution(request, RunListener.NONE, memory);
      String message =
          String.valueOf(assertThrows(ClusterFailed.class, execution::execute).getMessage());
      assertTrue(message.contains("n1 reads no clock"), message);
    }

    assertEquals(
        List.of(true, true, false),
        setups.stream().map(setup -> setup.needsAny(Capability.CLOCK_WALL)).toList());
  }

  @Test
  void that_broke_off_says_why_before_what_follows_from_it() {
    Verdict ofHistory = Verdict.unknown("linearizable", "Nothing was checked.");
    Outcome ofRun = Outcome.aborted("The run was aborted: no disk.");

    assertEquals(
        List.of("The run was aborted: no disk.", "Nothing was checked."),
        ofRun.withHistoryVerdict(ofHistory, List.of()).verdict().reasons());
  }

  @Test
  void says_where_the_log_is_that_tells_more_of_a_cluster_that_failed() {
    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class,
            () ->
                new RunExecution(request(FOR_EVER, World.SIM, new Unbuilt()), RunListener.NONE)
                    .execute());

    String message = String.valueOf(failure.getMessage());
    String start = "no such package; details are in ";
    assertTrue(message.startsWith(start), message);
    assertTrue(Files.exists(Path.of(message.substring(start.length()))), message);
  }

  @Test
  void that_goes_on_to_its_end_is_valid() throws Exception {
    FinishedRun finished = new RunExecution(request(FOR_EVER), RunListener.NONE).execute();

    assertEquals(Validity.VALID, finished.outcome().validity(), finished.verdict()::toString);
  }

  @Test
  void of_a_single_node_says_that_it_starts_one() throws Exception {
    List<String> phases = new ArrayList<>();

    FinishedRun unused = new RunExecution(request(50), new Phases(phases)).execute();

    assertEquals("starting 1 node of memory", phases.getFirst());
  }

  @Test
  void keeps_only_what_repeats_it_where_that_is_enough() throws Exception {
    RunFolder folder = new RunExecution(request(FOR_EVER), RunListener.NONE).execute().folder();
    Files.writeString(
        Files.createDirectories(folder.nodesFolder().resolve("n1")).resolve("log"), "");

    folder.deleteAllButSummary();

    try (var files = Files.list(folder.path())) {
      assertEquals(
          List.of("faults.json", "run.json", "verdict.json"),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }

  private RunRequest request(int operations) {
    return request(operations, World.SIM, new InMemoryRegisterSystem());
  }

  private RunRequest request(
      int operations, World world, SystemUnderTest system, String... faults) {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("memory", world, 1, List.of(), ""),
            new ClientPlan("register", 3, 100, 1),
            new FaultSelection(List.of(faults), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(1),
            7);
    return RunRequest.of(test, new Failing(operations), system, results);
  }

  /** A system whose image cannot be built. */
  private record Unbuilt() implements SystemUnderTest {
    @Override
    public String name() {
      return "unbuilt";
    }

    @Override
    public String summary() {
      return "never there";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM);
    }

    @Override
    public Cluster start(Setup setup, Time time) throws ClusterFailed {
      throw ClusterFailed.logged("no such package", new IllegalStateException());
    }
  }

  /** A system with a server that can be killed. */
  private record SingleServer() implements SystemUnderTest {
    @Override
    public String name() {
      return "map";
    }

    @Override
    public String summary() {
      return "a map on one server";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM, World.PROCESS);
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      return new MapSystem(time, 1);
    }
  }

  /** A system that learns at its start, if it is asked, that its clock cannot be shifted. */
  private record Clockless(List<Setup> setups) implements SystemUnderTest {
    @Override
    public String name() {
      return "clockless";
    }

    @Override
    public String summary() {
      return "a map that never reads its clock";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.PROCESS);
    }

    @Override
    public Map<Capability, String> lacks(World world) {
      return Map.of();
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      setups.add(setup);
      MapSystem cluster = new MapSystem(time, 1);
      if (setup.needsAny(Capability.CLOCK_WALL)) {
        cluster.lacks = Map.of(Capability.CLOCK_WALL, "n1 reads no clock");
      }
      return cluster;
    }
  }

  /** Records the phases of a run. */
  private record Phases(List<String> all) implements RunListener {
    @Override
    public void onPhase(String what) {
      all.add(what);
    }

    @Override
    public void onStatus(RunStatus status) {}

    @Override
    public void onCheckProgress(Progress progress) {}

    @Override
    public void notice(String what) {}

    @Override
    public void onWarning(String what) {}
  }

  /** A workload whose generator throws after some operations. */
  private record Failing(int operations) implements Workload {
    @Override
    public String name() {
      return "register";
    }

    @Override
    public String summary() {
      return "reads and writes";
    }

    @Override
    public Generator generator(Options options) {
      return Generators.draw(
          new Seed(options.seed()),
          (number, seed) -> {
            if (number >= operations) {
              throw new IllegalStateException("out of ideas");
            }
            return number % 2 == 0
                ? new Invocation("write", 0L, number)
                : new Invocation("read", 0L, null);
          });
    }

    @Override
    public Generator finalGenerator(Options options) {
      return Generators.once(new Invocation("read", 0L, null));
    }

    @Override
    public Checker checker(Options options) {
      return new Linearizability(new Register());
    }
  }
}
