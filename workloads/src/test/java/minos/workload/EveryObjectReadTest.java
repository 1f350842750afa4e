package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.InstalledExtensions;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultTiming;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.OperationEffect;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.run.loop.Runner;
import minos.systems.RaftKv;
import minos.time.Time;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Each workload")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EveryObjectReadTest {
  private static final int NODES = 3;

  static Stream<String> names() {
    // The state of a lock without tokens cannot be read; a run says so.
    return installed().map(Workload::name).filter(name -> !name.equals("mutex"));
  }

  private static Stream<Workload> installed() {
    return InstalledExtensions.fromClassPath().workloads().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  void reads_all_that_it_has_changed_after_the_load(String name) {
    Workload workload = installed().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    Map<String, String> settings =
        workload.settings().containsKey(WorkloadSettings.CHANGES_PER_KEY)
            ? Map.of(WorkloadSettings.CHANGES_PER_KEY, "3")
            : Map.of();
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, NODES, List.of(), ""),
            new ClientPlan(name, 6, 200, 4).with(new WorkloadSettings(settings)),
            new FaultSelection(List.of(), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(10),
            1);
    VirtualTime time = new VirtualTime();
    List<Op> history = new ArrayList<>();
    RunPlan plan = RunPlan.of(test, workload, new FaultSupport(NODES, Map.of()), new RaftKv());

    RunResult result =
        new Runner(plan, new AgreeingCluster(time), time, history::add, status -> {}).run();

    long healed = result.phases().getLast().beginNanos();
    Set<Object> unread = objects(history, op -> op.time() < healed, false);
    Set<Object> read = objects(history, op -> op.time() >= healed, true);
    assertFalse(unread.isEmpty() || read.isEmpty());
    unread.removeIf(object -> read.contains(object) || read.contains(OperationEffect.NO_KEY));
    assertEquals(Set.of(), unread);
  }

  private static Set<Object> objects(List<Op> history, Predicate<Op> when, boolean read) {
    return history.stream()
        .filter(op -> op.type() == Op.Type.INVOKE && when.test(op))
        .filter(op ->
            read
                ? OperationEffect.of(op.f(), op.value()).reads()
                : OperationEffect.of(op.f(), op.value()).mayWrite())
        .flatMap(op -> OperationEffect.accessedKeys(op, read).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Answers every request with ok. */
  private record AgreeingCluster(Time time) implements Cluster {
    @Override
    public List<Node> nodes() {
      return List.of();
    }

    @Override
    public Network network() {
      throw new AssertionError("the run has no faults");
    }

    @Override
    public Optional<String> leader() {
      return Optional.empty();
    }

    @Override
    public Map<String, String> description() {
      return Map.of();
    }

    @Override
    public void collectLogs(Path folder) {}

    @Override
    public void close() {}

    @Override
    public Client open(int process) {
      return new Client() {
        @Override
        public void invoke(Op op, Consumer<Completion> done) {
          time.after(
              1_000_000, () -> done.accept(new Completion(Op.Type.OK, op.value(), Map.of())));
        }

        @Override
        public void close() {}
      };
    }
  }
}
