package minos.docker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Ports of nodes on another machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PublishedPortsTest {
  private static final List<Integer> PORTS = List.of(7000, 7100);

  @Test
  void are_shared_by_no_two_nodes_of_any_clusters() {
    Set<Integer> all = new HashSet<>();
    for (Subnet subnet : Subnet.freeSubnets(List.of())) {
      for (String node : subnet.nodeAddresses(100)) {
        PORTS.forEach(port ->
            assertTrue(all.add(PublishedPorts.portFor(node, 2, PORTS.indexOf(port))), node));
      }
    }

    assertEquals(256 * 100 * 2, all.size());
    assertTrue(all.stream().allMatch(port -> port >= 10_240 && port < 65_536));
  }

  @Test
  void are_given_to_no_more_than_a_hundred_nodes_with_two_each() {
    assertThrows(
        IllegalArgumentException.class, () -> PublishedPorts.portFor("10.213.0.102", 2, 0));
  }
}
