package minos.host.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import minos.cluster.Grudge.Manner;
import minos.host.net.PartitionScripts.Counter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The rules of a node")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class PartitionScriptsTest {
  @Test
  void drop_some_peers_and_only_count_the_others_all_in_one_transaction() {
    String script =
        PartitionScripts.setRules(
            List.of("10.0.0.2", "10.0.0.3"),
            Set.of("10.0.0.3"),
            Manner.DROP,
            Set.of("10.0.0.1"),
            OptionalInt.empty());

    assertTrue(
        script.contains(
            """
            *filter
            :MINOS-IN - [0:0]
            :MINOS-OUT - [0:0]
            -A MINOS-IN -s 10.0.0.2
            -A MINOS-IN -s 10.0.0.3 -j DROP
            -A MINOS-OUT -d 10.0.0.1 -j DROP
            COMMIT
            """),
        script);
    assertTrue(script.contains("--noflush"), "rules of others stay");
    assertFalse(script.contains("ip6tables"), "a kernel without IPv6 will do");
  }

  @Test
  void give_each_address_to_the_tables_of_its_version() {
    List<String> peers = List.of("10.0.0.3", "fd00::3");
    String[] parts =
        PartitionScripts.setRules(
                peers, Set.copyOf(peers), Manner.DROP, Set.of(), OptionalInt.of(22))
            .split("ip6tables-restore", -1);

    assertTrue(parts[0].contains("10.0.0.3 -j DROP") && !parts[0].contains("fd00"), parts[0]);
    assertTrue(parts[1].contains("fd00::3 -j DROP") && !parts[1].contains("10.0"), parts[1]);
    assertTrue(parts[1].contains("--dport 22 -j RETURN"), parts[1]);
  }

  @Test
  void answer_by_resets_but_never_to_one() {
    String script =
        PartitionScripts.setRules(
            List.of("10.0.0.3"), Set.of("10.0.0.3"), Manner.REJECT, Set.of(), OptionalInt.empty());

    assertTrue(
        script.contains(
            """
            -A MINOS-IN -s 10.0.0.3 -p tcp --tcp-flags RST RST -j RETURN
            -A MINOS-IN -s 10.0.0.3 -p tcp -j REJECT --reject-with tcp-reset
            -A MINOS-IN -s 10.0.0.3 -j DROP
            """),
        script);
  }

  @Test
  void tell_resets_from_packets_that_vanished() {
    String printed =
        """
        -A MINOS-IN -s 10.213.0.3/32 -p tcp -m tcp --tcp-flags RST RST -c 8 320 -j RETURN
        -A MINOS-IN -s 10.213.0.3/32 -p tcp -c 5 300 -j REJECT --reject-with tcp-reset
        -A MINOS-IN -s 10.213.0.3/32 -c 2 60 -j DROP
        """;

    assertEquals(
        Map.of("10.213.0.3", new Counter(2, true, 5)), PartitionScripts.parseCounters(printed));
  }

  @Test
  void are_removed_by_name_so_that_others_stay() {
    String script = PartitionScripts.remove();

    assertTrue(script.contains("'INPUT MINOS-IN' 'OUTPUT MINOS-OUT'"), script);
    assertFalse(script.contains("-F\n") || script.contains("-F $1"), script);
  }

  @Test
  void tell_how_many_packets_of_each_peer_they_saw() {
    String printed =
        """
        -N MINOS-IN
        -A MINOS-IN -s 10.213.0.3/32 -c 17 1020 -j DROP
        -A MINOS-IN -s 10.213.0.4/32 -c 4 240
        """;

    assertEquals(
        Map.of("10.213.0.3", new Counter(17, true), "10.213.0.4", new Counter(4, false)),
        PartitionScripts.parseCounters(printed));
  }

  @Test
  void tell_nothing_where_there_are_none() {
    assertEquals(Map.of(), PartitionScripts.parseCounters(""));
  }
}
