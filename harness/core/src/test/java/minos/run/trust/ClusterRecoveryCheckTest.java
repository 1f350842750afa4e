package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minos.check.Checker;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultSchedule.Next;
import minos.fault.schedule.OpeningCoverage;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.Coverage;
import minos.run.FaultPlan;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import minos.run.StoreMemory;
import minos.run.Workload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The liveness check")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClusterRecoveryCheckTest {
  private static final Workload.Options OPTIONS = new Workload.Options(1, 1, 1);

  @Test
  void sees_nothing_wrong_in_a_store_that_does_all_its_work() {
    assertEquals(Optional.empty(), judged(Set.of("read", "write"), Duration.ZERO));
  }

  @Test
  void waits_for_a_patient_client_that_first_asks_who_has_left() {
    assertEquals(Optional.empty(), judged(Set.of("read", "write"), Duration.ofMillis(800)));
  }

  @Test
  void sees_a_store_that_answers_the_final_reads_and_refuses_all_else() {
    assertEquals(
        Optional.of("no response to write after healing"), judged(Set.of("read"), Duration.ZERO));
  }

  @Test
  void sees_a_refused_write_that_is_generated_only_after_a_pause() {
    Generator write = Generators.each(List.of(new Invocation("write", 0, 1)));
    Generator afterPause = context -> new Generator.Next.Wait(context.nanos() + 1, write);

    assertEquals(
        Optional.of("no response to write after healing"),
        judged(
            new ReadsAndWrites(afterPause),
            new Idle(Set.of("read"), Duration.ZERO, new ArrayList<>(), new ArrayList<>())));
  }

  /** A generator may choose by the process, such as the release of a lock by its holder. */
  @Test
  void sends_each_operation_as_the_process_for_which_it_was_generated() {
    List<Integer> generated = new ArrayList<>();
    List<Integer> opened = new ArrayList<>();
    Generator writes =
        new Generator() {
          @Override
          public Next next(Context context) {
            generated.add(context.process());
            return new Next.Invoke(new Invocation("write", 0, 1), this);
          }
        };

    Optional<String> failure =
        judged(
            new ReadsAndWrites(writes),
            new Idle(Set.of(), Duration.ZERO, new ArrayList<>(), opened));

    assertTrue(failure.isPresent());
    assertEquals(generated, opened);
    assertEquals(generated.size(), Set.copyOf(generated).size(), "each attempt is a new process");
  }

  @Test
  void needs_five_nodes_to_settle_with_all_and_then_with_three() {
    RunResult calm = new MadeUpRun().result();

    assertEquals(Optional.empty(), withQuorum(3).checkLiveness(calm));
    assertEquals(Optional.of("with a minority down: no leader"), withQuorum(4).checkLiveness(calm));
    assertEquals(Optional.of("no leader"), withQuorum(6).checkLiveness(calm));
  }

  @Test
  void names_the_first_final_reads_without_a_response() {
    MadeUpRun run = new MadeUpRun();
    IntStream.range(0, 7).forEach(key -> run.missingReads.add(new Invocation("read", key, null)));

    assertTrue(
        withQuorum(3).checkLiveness(run.result()).orElseThrow().endsWith("read of 4 and 2 more"));
  }

  @Test
  void expects_nodes_to_settle_only_if_all_faults_are_healed() {
    MadeUpRun run = new MadeUpRun();
    run.inject("kill-one");
    assertEquals(Optional.empty(), withQuorum(5).checkSettling(run.result()));
    assertTrue(withQuorum(6).checkSettling(run.result()).orElseThrow().endsWith("no leader."));

    run.faults.add(ProvenFaults.active("kill-one", new FaultValue.Nodes(List.of("n1"))));
    assertEquals(Optional.empty(), withQuorum(6).checkSettling(run.result()));
  }

  private static ClusterRecoveryCheck withQuorum(int quorum) {
    return withQuorum(quorum, Optional.empty());
  }

  private static ClusterRecoveryCheck withQuorum(int quorum, Optional<Members> members) {
    List<Node> five = new SimulatedMapRun().system.nodes();
    return new ClusterRecoveryCheck(
        new Idle(
            Set.of(), Duration.ZERO, new ArrayList<>(), new ArrayList<>(), five, quorum, members),
        new ReadsAndWrites(Generators.nothing()),
        OPTIONS);
  }

  private static Optional<String> judged(Set<String> answered, Duration after) {
    Generator byTurns =
        Generators.each(List.of(new Invocation("read", 0, null), new Invocation("write", 0, 1)));
    return judged(
        new ReadsAndWrites(byTurns),
        new Idle(answered, after, new ArrayList<>(), new ArrayList<>()));
  }

  private static Optional<String> judged(Workload workload, Cluster cluster) {
    RunResult calm =
        new RunResult(
            new RunResult.Operations(Map.of(), Map.of(), Coverage.NONE, false),
            new FaultPlan(
                List.of(),
                FaultSchedule.NONE,
                Optional.empty(),
                new Seed(0),
                false,
                true,
                List.of(),
                new StoreMemory(),
                OpeningCoverage.NONE),
            List.of(),
            new RunResult.Servers(
                List.of(), Set.of(), Set.of(), List.of(), Optional.empty(), 1, false),
            List.of(),
            new RunResult.Recovery(
                new RunResult.Reads(1, List.of(), 1L, Optional.empty(), Map.of()),
                Map.of(),
                1,
                false,
                false,
                false,
                Optional.empty()),
            false,
            /* innerFindings= */ List.of());
    return new ClusterRecoveryCheck(cluster, workload, OPTIONS).checkLiveness(calm);
  }

  private record ReadsAndWrites(Generator work) implements Workload {
    @Override
    public String name() {
      return "reads-and-writes";
    }

    @Override
    public String summary() {
      return "by turns";
    }

    @Override
    public Generator generator(Options options) {
      return work;
    }

    @Override
    public Generator finalGenerator(Options options) {
      return Generators.each(List.of(new Invocation("read", 0, null)));
    }

    @Override
    public Checker checker(Options options) {
      throw new UnsupportedOperationException();
    }
  }

  /**
   * A cluster that responds only to some operations.
   *
   * @param after time until a response
   * @param answers responses that are pending
   * @param opened processes of the clients so far
   * @param quorum how many nodes must run for it to settle
   */
  private record Idle(
      Set<String> answered,
      Duration after,
      List<Runnable> answers,
      List<Integer> opened,
      List<Node> nodes,
      int quorum,
      Optional<Members> members)
      implements Cluster {
    Idle(Set<String> answered, Duration after, List<Runnable> answers, List<Integer> opened) {
      this(answered, after, answers, opened, List.of(), 0, Optional.empty());
    }

    @Override
    public Optional<String> unrest() {
      long running =
          nodes.stream().filter(it -> assertDoesNotThrow(it::state) == Node.State.RUNNING).count();
      return running >= quorum ? Optional.empty() : Optional.of("no leader");
    }

    @Override
    public Network network() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Client open(int process) {
      opened.add(process);
      return new Client() {
        @Override
        public void invoke(Op op, Consumer<Completion> done) {
          if (answered.contains(op.f())) {
            answers.add(() -> done.accept(new Completion(Op.Type.OK, op.value(), Map.of())));
          }
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public Optional<String> leader() {
      return Optional.empty();
    }

    @Override
    public boolean await(Duration limit, BooleanSupplier condition) {
      if (limit.compareTo(after) >= 0) {
        answers.forEach(Runnable::run);
        answers.clear();
      }
      return condition.getAsBoolean();
    }

    @Override
    public Map<String, String> description() {
      return Map.of();
    }

    @Override
    public void collectLogs(Path folder) {}

    @Override
    public void close() {}
  }

  /** The first requests for its three voters are lost. */
  private record ThreeVoters(AtomicInteger losses) implements Members {
    @Override
    public SortedSet<String> voters() throws FaultNotInjected {
      if (losses.getAndDecrement() > 0) {
        throw new FaultNotInjected("no answer");
      }
      return new TreeSet<>(List.of("n1", "n2", "n3"));
    }

    @Override
    public List<String> ask(List<Members.Wish> changes) {
      throw new UnsupportedOperationException();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4 | 0 | ''",
        "5 | 0 | with a minority down: no leader",
        "5 | 9 | with a minority down: no leader",
        "4 | 10 | after healing: no answer",
      })
  void kills_a_minority_of_the_voters_and_asks_for_them_ten_times(
      int quorum, int losses, String failure) {
    Members members = new ThreeVoters(new AtomicInteger(losses));

    assertEquals(
        failure,
        withQuorum(quorum, Optional.of(members))
            .checkLiveness(new MadeUpRun().result())
            .orElse(""));
  }
}
