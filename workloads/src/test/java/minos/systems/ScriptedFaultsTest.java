package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultScript.Entry;
import minos.fault.schedule.FaultTiming;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import minos.time.VirtualTime;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The faults of a script")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScriptedFaultsTest {
  private static final int SCRIPTS = Integer.getInteger("histories", 12);
  private static final long SEED = Long.getLong("seed", 0);

  private static final int FAULTS = 12;
  private static final Duration TIME = Duration.ofSeconds(15);
  private static final long GRID = 100_000_000;
  private static final long MOMENT = 1_000_000;
  private static final long SECOND = 1_000_000_000;
  private static final List<String> NODES = Deployment.nodeNames(5);
  private static final Pattern CUT = Pattern.compile("(\\w+) to (\\w+): probe dropped");
  private static final Pattern LOSSY =
      Pattern.compile("(n\\d) to (n\\d): \\w+ affected \\d+ of \\d+ probes");

  private final List<String> wrong = new ArrayList<>();

  @Test
  @Tag("long")
  void begin_and_end_at_their_own_times_however_they_overlap() throws ClusterFailed {
    int overlaps = 0;
    for (long seed = SEED; seed < SEED + SCRIPTS; seed++) {
      List<Entry> script = random(new Seed(seed));
      List<Op> history = new ArrayList<>();

      RunResult result = run(script, history);

      assertEquals(FAULTS, result.faults().size(), "seed " + seed);
      for (int number = 0; number < FAULTS; number++) {
        requireTimes(script.get(number), result.faults().get(number));
      }
      history.stream()
          .filter(op -> op.extra().containsKey("evidence"))
          .forEach(op -> requireLinks(op, script));
      assertEquals(List.of(), wrong, "seed " + seed + " " + script);
      assertEquals(
          Verdict.valid("faults"), RunTrustCheck.check(result).runVerdict().parts().getFirst());
      overlaps += overlapsOfOneFamily(script);
    }
    assertTrue(overlaps >= 3 * SCRIPTS, overlaps + " overlaps are too few to show anything");
  }

  /** It has lost its votes, so under its old name it could help to elect a second leader. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "disk-slow-one, slow 100",
    "crash-before-log-force-one, before-log-force",
    "cpu-throttle-one, cpu 0.1"
  })
  void leave_a_wiped_node_down_when_another_fault_of_it_is_healed(String fault, String how)
      throws ClusterFailed {
    long healed = 7 * SECOND;
    List<Entry> script =
        List.of(
            new Entry(chosen(fault, Map.of("n2", how)), 2 * SECOND, OptionalLong.of(healed)),
            new Entry(
                chosen("wipe-one", Map.of("n2", "wipe")),
                4 * SECOND,
                OptionalLong.of(10 * SECOND)));

    RunResult result = run(script, new ArrayList<>());

    assertFalse(wrong.contains("at " + (healed + MOMENT) + " n2 is RUNNING"), wrong::toString);
    assertEquals(
        Verdict.valid("faults"), RunTrustCheck.check(result).runVerdict().parts().getFirst());
  }

  @Test
  void leave_a_killed_node_down_when_the_crash_of_another_one_is_healed() throws ClusterFailed {
    long healed = 7 * SECOND;
    List<Entry> script =
        List.of(
            new Entry(
                chosen("crash-before-log-force-one", Map.of("n2", "before-log-force")),
                2 * SECOND,
                OptionalLong.of(healed)),
            new Entry(chosen("kill-one", List.of("n3")), 4 * SECOND, OptionalLong.of(10 * SECOND)));

    RunResult result = run(script, new ArrayList<>());

    assertFalse(wrong.contains("at " + (healed + MOMENT) + " n3 is RUNNING"), wrong::toString);
    assertEquals(
        Verdict.valid("faults"), RunTrustCheck.check(result).runVerdict().parts().getFirst());
  }

  private RunResult run(List<Entry> script, List<Op> history) throws ClusterFailed {
    FaultScript faults = new FaultScript("random", script);
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, NODES.size(), List.of(), ""),
            new ClientPlan("register", 5, 50, 3),
            new FaultSelection(faults.labels(), Optional.of(faults), FaultTiming.DEFAULT),
            TIME,
            7);
    RaftKv system = new RaftKv();
    VirtualTime time = new VirtualTime();
    try (Cluster cluster =
        system.start(
            new RunnableTest(test, ObjectWorkloads.REGISTER, system)
                .setup("scripted", false, false),
            time)) {
      RunPlan plan =
          RunPlan.of(test, ObjectWorkloads.REGISTER, new FaultSupport(5, Map.of()), new RaftKv());
      Runner runner = new Runner(plan, cluster, time, history::add, status -> {});
      script.stream()
          .flatMap(entry -> Stream.of(entry.startNanos(), entry.endNanos().orElseThrow()))
          .forEach(change ->
              time.after(change + MOMENT, () -> requireStates(cluster, change + MOMENT, script)));
      return runner.run();
    }
  }

  private static void requireTimes(Entry asked, FaultRecord fault) {
    assertEquals(asked.fault(), fault.fault());
    long late = fault.requestedNanos() - asked.startNanos();
    long longer = fault.activeNanos() - (asked.endNanos().orElseThrow() - asked.startNanos());
    assertTrue(0 <= late && late < MOMENT, fault.toString());
    assertTrue(Math.abs(longer) < MOMENT, fault.toString());
    assertTrue(fault.proven() && fault.healed(), fault.toString());
  }

  /** A node is down while any fault ends its process, else paused while any pauses it. */
  private void requireStates(Cluster cluster, long now, List<Entry> script) {
    Set<String> down = named(open(script, Family.KILL, now));
    down.addAll(named(open(script, Family.WIPE, now)));
    Set<String> paused = named(open(script, Family.PAUSE, now));
    for (Node node : cluster.nodes()) {
      State expected =
          down.contains(node.name())
              ? State.GONE
              : paused.contains(node.name()) ? State.PAUSED : State.RUNNING;
      try {
        if (node.state() != expected) {
          wrong.add("at " + now + " " + node.name() + " is " + node.state());
        }
      } catch (FaultNotInjected e) {
        wrong.add(String.valueOf(e.getMessage()));
      }
    }
  }

  /** What probes met after each change of the network, which is all that is open then. */
  private void requireLinks(Op change, List<Entry> script) {
    if (change.f().endsWith("-partition")) {
      Set<String> cut = new TreeSet<>();
      open(script, Family.PARTITION, change.time())
          .forEach(value ->
              ((Map<?, ?>) value)
                  .forEach((node, dropped) ->
                      ((List<?>) dropped).forEach(source -> cut.add(source + ">" + node))));
      compare(change, cut, CUT);
    } else if (change.f().endsWith("-packets")) {
      Set<String> troubled = named(open(script, Family.PACKETS, change.time()));
      Set<String> lossy = new TreeSet<>();
      for (String source : NODES) {
        NODES.stream()
            .filter(target -> !target.equals(source))
            .filter(target -> troubled.contains(source) || troubled.contains(target))
            .forEach(target -> lossy.add(source + ">" + target));
      }
      compare(change, lossy, LOSSY);
    }
  }

  private void compare(Op change, Set<String> expected, Pattern line) {
    Set<String> seen = new TreeSet<>();
    Matcher each = line.matcher(String.valueOf(change.extra().get("evidence")));
    while (each.find()) {
      seen.add(each.group(1) + ">" + each.group(2));
    }
    if (!seen.equals(expected)) {
      wrong.add(change + ": expected " + expected + ", seen " + seen);
    }
  }

  private static List<Object> open(List<Entry> script, Family family, long now) {
    return script.stream()
        .filter(entry -> entry.fault().family() == family)
        .filter(entry -> entry.startNanos() <= now && now < entry.endNanos().orElseThrow())
        .map(entry -> ((Fault.Resolved) entry.fault()).value().storedForm())
        .toList();
  }

  private static Set<String> named(List<Object> values) {
    Set<String> nodes = new TreeSet<>();
    for (Object value : values) {
      Set<?> some = value instanceof Map<?, ?> map ? map.keySet() : Set.copyOf((List<?>) value);
      some.forEach(node -> nodes.add(node.toString()));
    }
    return nodes;
  }

  private static int overlapsOfOneFamily(List<Entry> script) {
    return (int)
        script.stream()
            .flatMap(one ->
                script.stream()
                    .filter(other -> other.fault().family() == one.fault().family())
                    .filter(other ->
                        one.startNanos() < other.startNanos()
                            && other.startNanos() < one.endNanos().orElseThrow()))
            .count();
  }

  /** By their beginnings; no two change anything at the same moment. */
  private static List<Entry> random(Seed seed) {
    List<Long> moments =
        seed.shuffle(
            IntStream.range(5, (int) (TIME.toNanos() / GRID) - 5)
                .mapToObj(step -> step * GRID)
                .toList());
    List<Entry> script = new ArrayList<>();
    Seed chance = seed;
    int used = 0;
    while (script.size() < FAULTS) {
      chance = chance.next();
      long one = moments.get(used % moments.size());
      long other = moments.get((used + 1) % moments.size());
      List<Entry> more = new ArrayList<>(script);
      more.add(
          new Entry(fault(chance), Math.min(one, other), OptionalLong.of(Math.max(one, other))));
      if (new FaultScript("random", more).findConflict().isEmpty() && isFree(script, one, other)) {
        script = more;
      }
      used += 1;
    }
    return new FaultScript("random", script).entriesByStartTime();
  }

  private static boolean isFree(List<Entry> script, long... moments) {
    return script.stream()
        .noneMatch(entry ->
            Arrays.stream(moments)
                .anyMatch(it -> it == entry.startNanos() || it == entry.endNanos().orElseThrow()));
  }

  private static Fault fault(Seed seed) {
    List<String> some = seed.child("nodes").shuffle(NODES);
    String first = some.getFirst();
    return switch (seed.child("kind").below(8)) {
      case 0 -> chosen("kill-one", List.of(first));
      case 1 -> chosen("stop-minority", List.copyOf(new TreeSet<>(some.subList(0, 2))));
      case 2, 3 -> chosen("pause-one", List.of(first));
      case 4 -> chosen("packets-loss-one", Map.of(first, 300L));
      case 5 -> chosen("partition-client-one", Map.of(first, List.of("clients")));
      case 6 -> chosen("partition-one", Map.of(first, some.subList(1, 3)));
      default -> {
        Map<String, List<String>> drops = new TreeMap<>();
        some.subList(1, 5).forEach(node -> drops.put(node, List.of(first)));
        yield chosen("partition-one", drops);
      }
    };
  }

  private static Fault chosen(String label, Object value) {
    return Fault.Resolved.fromStored(Fault.byLabel(label).orElseThrow(), value);
  }
}
