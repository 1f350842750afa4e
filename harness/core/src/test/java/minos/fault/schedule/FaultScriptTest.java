package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.generate.Generator.Invocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A fault script")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultScriptTest {
  private static final long SECOND = 1_000_000_000;
  private static final Map<String, Object> N1_DEAF = Map.of("n1", List.of("n2"));
  private static final Fault.Resolved CUT = chosen("partition-one", N1_DEAF);
  private static final Fault.Resolved KILL = chosen("kill-leader", List.of("n3"));

  @Test
  void begins_and_ends_each_fault_at_its_time_also_where_they_overlap() {
    FaultScript script =
        new FaultScript(
            "s.json",
            List.of(
                new FaultScript.Entry(KILL, 30, OptionalLong.empty()),
                new FaultScript.Entry(CUT, 10, OptionalLong.of(40))));

    assertEquals(
        List.of("10 start-partition " + N1_DEAF, "30 kill [n3]", "40 stop-partition null"),
        told(script.schedule()));
  }

  @Test
  void ends_one_fault_alone_as_long_as_another_of_its_family_is_to_go_on() {
    FaultScript script =
        new FaultScript(
            "s.json",
            List.of(
                entry(chosen("kill-one", List.of("n1")), 10, 40),
                entry(chosen("kill-one", List.of("n2")), 20, 30),
                entry(chosen("stop-one", List.of("n3")), 25, 40),
                entry(chosen("pause-one", List.of("n4")), 26, 50)));

    assertEquals(
        List.of(
            "10 kill [n1]",
            "20 kill [n2]",
            "25 stop [n3]",
            "26 pause [n4]",
            "30 start null {fault=2}",
            "40 start null",
            "40 start null",
            "50 resume null"),
        told(script.schedule()));
  }

  @Test
  void takes_the_usual_time_unless_it_needs_more() {
    assertEquals(30, seconds(entry(KILL, 29, 30)), "it has come, and has lasted");
    assertEquals(
        30, seconds(entry(KILL, 25, 33)), "so a run ends that heals when its time is over");
    assertEquals(61, seconds(entry(KILL, 25, 60)));
    assertEquals(81, seconds(entry(KILL, 71, 80)));
    assertEquals(31, seconds(entry(KILL, 30, 30)));
  }

  private static long seconds(FaultScript.Entry entry) {
    FaultScript.Entry real =
        new FaultScript.Entry(
            entry.fault(),
            entry.startNanos() * SECOND,
            OptionalLong.of(entry.endNanos().orElseThrow() * SECOND));
    return new FaultScript("s", List.of(real)).runTime(Duration.ofSeconds(30)).toSeconds();
  }

  @ParameterizedTest(name = "{0} and {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "kill-n1 | kill-n2 |",
        "kill-n1 | partition-n1 |",
        "pause-n1 | kill-n1 |",
        "partition-n1 | partition-client-n2 |",
        "kill-one | kill-n1 |",
        "clock-jump-n1 | clock-fast-n2 |",
        "members-remove-n1 | members-remove-n2 |",
        "kill-n1 | wipe-n1 |",
        "kill-n1+n2 | stop-n2+n3 | n2 is down at that time",
        "kill-n1 | pause-n1 | n1 is down at that time",
        "crash-after-log-force-n1 | disk-slow-n1 | n1 is down at that time",
        "pause-n1 | pause-n1 | n1 can have only one such fault at a time",
        "clock-jump-n1 | clock-fast-n1 | n1 can have only one such fault at a time",
        "partition-n1 | partition-reject-n2 | simultaneous partitions must all drop, all reject or"
            + " all flap",
        "packets-loss-n1 | packets-delay-n2 | simultaneous packet faults must have the same type"
            + " and amount, or the same type and nodes"
      })
  void says_which_faults_cannot_overlap(String first, String second, @Nullable String why) {
    Fault one = Fault.byLabel(first).orElseThrow();
    Fault other = Fault.byLabel(second).orElseThrow();
    long second3 = 3 * SECOND;
    FaultScript apart =
        new FaultScript("s", List.of(entry(one, 0, second3), entry(other, second3, 2 * second3)));
    FaultScript overlapping =
        new FaultScript("s", List.of(entry(other, second3, 9 * SECOND), entry(one, 0, 4 * SECOND)));

    assertEquals(Optional.empty(), apart.findConflict());
    assertEquals(
        Optional.ofNullable(why)
            .map(it ->
                "%s at 3.0 s cannot begin while %s at 0.0 s is active: %s"
                    .formatted(second, first, it)),
        overlapping.findConflict());
  }

  @Test
  void may_have_two_troubles_of_packets_of_one_amount() {
    Fault one = chosen("packets-loss-one", Map.of("n1", 200L));
    Fault same = chosen("packets-loss-one", Map.of("n2", 200L));
    Fault more = chosen("packets-loss-one", Map.of("n2", 300L));

    assertEquals(
        Optional.empty(),
        new FaultScript("s", List.of(entry(one, 1, 5), entry(same, 2, 6))).findConflict());
    assertTrue(
        new FaultScript("s", List.of(entry(one, 1, 5), entry(more, 2, 6)))
            .findConflict()
            .isPresent());
  }

  @Test
  void may_raise_the_delay_of_a_node() {
    Fault small = chosen("packets-delay-one", Map.of("n1", 200L));
    Fault large = chosen("packets-delay-one", Map.of("n1", 400L));

    assertEquals(
        Optional.empty(),
        new FaultScript("s", List.of(entry(small, 1, 5), entry(large, 2, 5))).findConflict());
  }

  private static FaultScript.Entry entry(Fault fault, long begin, long end) {
    return new FaultScript.Entry(fault, begin, OptionalLong.of(end));
  }

  @Test
  void asks_for_exactly_what_was_chosen() {
    assertEquals(
        new Invocation("kill", null, List.of("n3"), Map.of("as", "kill-leader")), KILL.operation());
    assertEquals(
        new Invocation("start-partition", null, N1_DEAF, Map.of("as", "partition-one")),
        CUT.operation());
    assertEquals("kill-leader", KILL.label());
    assertEquals(Set.of("n1", "n2"), CUT.namedNodes());
    assertEquals(Set.of("n3"), KILL.namedNodes());
    Fault.Resolved clients = chosen("partition-client-one", Map.of("n2", List.of("clients")));
    assertEquals(Set.of("n2"), clients.namedNodes(), "clients are no node");
  }

  @Test
  void counts_each_kind_of_fault_once() {
    FaultScript.Entry kill = new FaultScript.Entry(KILL, 1, OptionalLong.of(2));
    FaultScript.Entry cut = new FaultScript.Entry(CUT, 3, OptionalLong.of(4));

    assertEquals(
        List.of("kill-leader", "partition-one"),
        new FaultScript("s", List.of(kill, cut, kill))
            .distinctFaults().stream().map(NamedFaults::name).toList());
  }

  @Test
  void refuses_what_cannot_be() {
    assertRefused("the script has no faults", () -> new FaultScript("s", List.of()));
    assertRefused("a partition maps each node", () -> chosen("partition-one", List.of("n1")));
    assertRefused("n1 needs a list of nodes", () -> chosen("partition-one", Map.of("n1", "n2")));
    assertRefused("the fault needs a list of nodes", () -> chosen("kill-one", Map.of("n1", "n2")));
    assertRefused("the fault needs a list of nodes", () -> chosen("pause-one", List.of()));
    assertRefused(
        "a fault cannot begin at 5 ns and end at 4 ns",
        () -> new FaultScript.Entry(KILL, 5, OptionalLong.of(4)));
  }

  private static void assertRefused(String why, Executable act) {
    String message = assertThrows(IllegalArgumentException.class, act).getMessage();

    assertEquals(why, String.valueOf(message).substring(0, why.length()));
  }

  private static Fault.Resolved chosen(String label, Object value) {
    return Fault.Resolved.fromStored(Fault.byLabel(label).orElseThrow(), value);
  }

  /** All actions of a schedule, each with its time. */
  private static List<String> told(FaultSchedule schedule) {
    return ScheduledAction.of(schedule, Long.MAX_VALUE).stream()
        .map(begun -> {
          Invocation invocation = begun.action().operation();
          String one = invocation.extra().containsKey("fault") ? " " + invocation.extra() : "";
          return begun.nanos() + " " + invocation.f() + " " + invocation.value() + one;
        })
        .toList();
  }
}
