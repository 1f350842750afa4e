package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.check.Validity;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.OpScript;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The schedule of figure 8 of the paper, by cuts where that has crashes: these replicas forget all
 * when they end. It begins with n1 in office, as it has the least patience.
 */
@Tag("long")
@Tag("alone")
@DisplayName("In figure 8 a replica that commits")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("nightly")
class FigureEightTest {
  private static final long MILLI = 1_000_000;
  private static final int PLACES = 10;

  @TempDir private Path folder = Path.of(".");

  @Test
  void what_a_majority_holds_of_any_term_loses_what_it_has_acknowledged() throws Exception {
    assertEquals(Validity.INVALID, run("any-term"));
  }

  @Test
  void only_what_ends_with_an_entry_of_its_own_term_loses_nothing() throws Exception {
    assertEquals(Validity.VALID, run("own-term"));
  }

  /** They overlap, since one heartbeat between two cuts would spread an entry to all. */
  private static FaultScript cuts() {
    return new FaultScript(
        "figure 8",
        List.of(
            // (a) A write reaches n1 and n2 only, and n3 is elected by the others;
            cut(900, 1_800, "n1 n2", "n3 n4 n5"),
            // (b) it is alone with what it is asked to write.
            cut(1_700, 2_700, "n1 n2", "n3", "n4 n5"),
            // (c) n1 is elected again, and spreads its first write to a majority.
            cut(2_600, 3_700, "n1 n2 n4 n5", "n3"),
            // (d) n3 is elected again, and overwrites it.
            cut(3_600, 5_000, "n1 n2", "n3 n4 n5")));
  }

  /** Between groups of nodes. */
  private static FaultScript.Entry cut(long fromMillis, long toMillis, String... groups) {
    Map<String, List<String>> drops = new TreeMap<>();
    for (String group : groups) {
      List<String> others = new ArrayList<>(List.of("n1", "n2", "n3", "n4", "n5"));
      List<String> together = List.of(group.split(" "));
      others.removeAll(together);
      together.forEach(node -> drops.put(node, others));
    }
    return new FaultScript.Entry(
        Fault.Resolved.fromStored(Fault.byLabel("partition-halves").orElseThrow(), drops),
        fromMillis * MILLI,
        OptionalLong.of(toMillis * MILLI));
  }

  /** The second write is the one that gets lost; of the others, some ask n1 and some n3. */
  private static OpScript operations() {
    List<Op> load = new ArrayList<>();
    load.add(op(700, 0, "write", 0, 1L));
    load.add(op(1_100, 0, "write", 0, 2L));
    List<Op> finals = new ArrayList<>();
    finals.add(op(0, 0, "read", 0, null));
    for (int place = 1; place < PLACES; place++) {
      load.add(op(1_900 + 50 * place, place, "write", place, 1L));
      finals.add(op(0, 0, "read", place, null));
    }
    return new OpScript(load, finals);
  }

  private static Op op(long millis, int place, String f, long key, @Nullable Long value) {
    return new Op(0, millis * MILLI, place, Op.Type.INVOKE, f, key, value, Map.of());
  }

  private Validity run(String rule) throws Exception {
    FaultScript cuts = cuts();
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("cs3700", World.PROCESS, 5, List.of(), "")
                .running(
                    List.of(
                        InstalledInterpreter.needed("python3"),
                        "src/test/programs/course/raft.py",
                        rule)),
            new ClientPlan("read-write", PLACES, 0, PLACES).withOps(operations()),
            new FaultSelection(cuts.labels(), Optional.of(cuts), FaultTiming.DEFAULT),
            Duration.ofSeconds(10),
            1);
    return Cs3700Programs.judged(test, folder);
  }
}
