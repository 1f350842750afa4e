package minos.systems.cs3700;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A client of the course CS3700 sends its request")
@DisplayNameGeneration(ReplaceUnderscores.class)
class Cs3700ProtocolTest {
  private static final int CLIENT = 1;

  private final Cs3700Protocol protocol = new Cs3700Protocol(List.of("n0", "n1", "n2", "n3"));

  @Test
  void to_the_leader_that_the_replicas_named_last() {
    names("n0", "0000");
    names("n2", "0002");
    names("n1", "FFFF");

    assertEquals("n2", protocol.chooseReplica(CLIENT, "0000", node -> true));
  }

  @Test
  void during_an_election_to_the_leader_that_answered_it_last() {
    names("n0", "0000");
    names("n0", "FFFF");

    assertEquals("n0", protocol.chooseReplica(CLIENT, "0000", node -> true));
  }

  @Test
  void to_a_replica_of_its_own_if_it_knows_no_leader_that_runs() {
    names("n3", "0000");
    List<String> running = List.of("n2", "n3");

    assertEquals("n3", protocol.chooseReplica(CLIENT, "FFFF", running::contains));
  }

  private void names(String node, String leader) {
    protocol.interpret(
        node, protocol.message(protocol.id(node), "FFFF", "hello").put("leader", leader));
  }
}
