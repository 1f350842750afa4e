package minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.StoredFaults;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A fault in words")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultPeriodTest {

  @Test
  void names_the_islands_of_a_partition() {
    assertEquals(
        "partition-one n1 | n2 n3",
        label(Map.of("n1", List.of("n2", "n3"), "n2", List.of("n1"), "n3", List.of("n1"))));
  }

  @Test
  void leaves_out_who_hears_both_sides() {
    assertEquals("partition-one n1 | n2", label(Map.of("n1", List.of("n2"), "n2", List.of("n1"))));
  }

  @Test
  void never_calls_a_cut_in_one_direction_an_island() {
    assertEquals("partition-one n1 drops n2 n3", label(Map.of("n1", List.of("n2", "n3"))));
  }

  @Test
  void spells_out_what_is_no_set_of_islands() {
    assertEquals(
        "partition-one n1 drops n2, n2 drops n1 n3, n3 drops n2 n4, n4 drops n3",
        label(
            Map.of(
                "n1",
                List.of("n2"),
                "n2",
                List.of("n1", "n3"),
                "n3",
                List.of("n2", "n4"),
                "n4",
                List.of("n3"))));
  }

  @Test
  void tells_a_power_loss_from_a_kill() {
    assertEquals("kill", family("kill-one"));
    assertEquals("kill", family("kill-for-good-one"));
    assertEquals("power-loss", family("power-loss-one"));
    assertEquals("power-loss", family("power-loss-torn-all"));
  }

  private static String family(String kind) {
    return new FaultPeriod(
            kind,
            kind,
            0,
            0,
            1,
            new FaultPeriod.Proof(true, true, true, List.of()),
            FaultExposure.FULL)
        .family();
  }

  @Test
  void has_the_unit_of_an_amount() {
    assertEquals("packets-delay-one n5 73 ms", label("packets-delay-one", Map.of("n5", 73)));
  }

  @Test
  void names_nodes_once() {
    assertEquals("kill-n1+n3", label("kill-n1+n3", List.of("n1", "n3")));
    assertEquals("kill-n1+n3 n1", label("kill-n1+n3", List.of("n1")), "n3 was already down");
    assertEquals("kill-one n1", label("kill-one", List.of("n1")));
  }

  private static String label(Map<String, List<String>> grudge) {
    return label("partition-one", new TreeMap<>(grudge));
  }

  private static String label(String fault, Object value) {
    return FaultPeriod.of(
            StoredFaults.record(
                Fault.byLabel(fault).orElseThrow(),
                value,
                1,
                1L,
                List.of("seen"),
                2L,
                List.of("seen"),
                List.of(),
                0,
                0,
                false),
            3)
        .label();
  }

  @Test
  void counts_no_time_twice_when_it_is_merged_with_others() {
    List<FaultPeriod> kills = List.of(kill(8, 9), kill(1, 5), kill(2, 3), kill(4, 6));

    assertEquals(List.of(kill(1, 6), kill(8, 9)), FaultPeriod.mergeOverlapping(kills));
  }

  private static FaultPeriod kill(long from, long to) {
    return new FaultPeriod(
        "kill",
        "kill n1",
        from,
        from,
        to,
        new FaultPeriod.Proof(true, true, true, List.of()),
        FaultExposure.FULL);
  }
}
