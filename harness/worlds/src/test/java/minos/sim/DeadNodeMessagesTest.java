package minos.sim;

import static minos.sim.SimNetworkTest.N2_IGNORES_N1;
import static minos.sim.SimNetworkTest.asking;
import static minos.sim.ToySystem.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.cluster.Client;
import minos.cluster.Cluster;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The simulated network, if a node has died,")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DeadNodeMessagesTest {
  private final ToySystem toy = new ToySystem();

  @Test
  void tells_the_sender_that_a_node_is_dead() throws Exception {
    Cluster cluster = toy.start(1, SimSettings.RELIABLE);

    cluster.nodes().get(1).kill();
    toy.host("n1").send("n2", "anyone?");
    toy.pass(40 * MS);

    assertEquals(List.of("cannot reach n2"), toy.heardBy("n1"));
    assertEquals(List.of(), toy.heardBy("n3"));
  }

  /** The last one may still arrive: it must not count as never received. */
  @Test
  void tells_the_sender_of_several_messages_only_about_the_last_one() throws Exception {
    Cluster cluster = toy.start(1, SimSettings.RELIABLE);

    cluster.nodes().get(1).kill();
    toy.host("n1").send("n2", "anyone?");
    toy.host("n1").send("n2", "no one?");
    toy.pass(40 * MS);

    assertEquals(List.of("cannot reach n2"), toy.heardBy("n1"));
  }

  @Test
  void tells_everyone_who_had_reached_a_node_once_that_it_died() throws Exception {
    Cluster cluster = toy.start(1, SimSettings.RELIABLE);
    Client client = cluster.open(7);
    client.invoke(asking("silence"), done -> {});
    toy.host("n2").send("n1", "hello");
    toy.pass(20 * MS);

    toy.host("n2").send("n1", "still on its way");
    cluster.nodes().get(0).kill();
    toy.pass(20 * MS);

    assertEquals(List.of("lost n1"), toy.heardBy("client-7"));
    assertEquals(List.of("lost n1"), toy.heardBy("n2"));
    assertEquals(List.of(), toy.heardBy("n3"));
  }

  @Test
  void says_nothing_of_a_death_behind_a_cut() throws Exception {
    Cluster cluster = toy.start(1, SimSettings.RELIABLE);
    toy.host("n2").send("n1", "hello");
    toy.pass(20 * MS);

    cluster.network().drop(N2_IGNORES_N1);
    cluster.nodes().get(0).kill();
    toy.host("n2").send("n1", "anyone?");
    toy.pass(40 * MS);

    assertEquals(List.of(), toy.heardBy("n2"));
  }

  @Test
  void delivers_nothing_after_the_cut_from_a_process_that_has_ended() throws Exception {
    Cluster cluster = toy.start(1, CalmSettings.with(new Retransmission(0, 1)));

    cluster.network().drop(N2_IGNORES_N1);
    toy.host("n1").send("n2", "late");
    toy.pass(1000 * MS);
    cluster.nodes().getFirst().kill();
    cluster.network().heal();
    toy.pass(10_000 * MS);

    assertEquals(List.of(), toy.heardBy("n2"));
  }
}
