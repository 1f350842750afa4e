package minos.node;

import static minos.node.TestCluster.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.client.socket.DecodedLogEntry;
import minos.client.socket.Subscription;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.raft.Entry;
import minos.raft.NodeId;
import minos.secure.Credentials;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A subscription to committed entries")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class SubscriptionTest {
  @TempDir private Path folder;

  /** Takes entries until so many are changes; checks that none is missing from this index on. */
  private static List<Change> changes(Subscription subscription, long from, int count)
      throws IOException {
    List<Change> changes = new ArrayList<>();
    for (long index = from; changes.size() < count; index++) {
      DecodedLogEntry entry = subscription.take();
      assertEquals(index, entry.index());
      if (entry.command().orElse(null) instanceof Command.InSession command) {
        changes.add(command.change());
      }
    }
    return changes;
  }

  @Test
  void delivers_every_entry_once_in_order_from_each_server() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 3).startAll()) {

      List<Subscription> subscriptions = new ArrayList<>();
      for (NodeId node : cluster.addresses.keySet()) {
        subscriptions.add(open(cluster, node, 1));
      }
      var anna = cluster.client();
      List<Change> puts = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        puts.add(new Change.Put("x", "" + i));
        assertEquals(done(), anna.put("x", "" + i));
      }

      for (Subscription subscription : subscriptions) {
        DecodedLogEntry first = subscription.take();
        assertEquals(Entry.Kind.MEMBERSHIP, first.kind());
        assertTrue(first.term() >= 1);
        assertEquals(puts, changes(subscription, 2, 50));
      }
      subscriptions.forEach(Subscription::close);
    }
  }

  @Test
  void continues_at_another_server_after_the_last_entry_received() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 3).startAll()) {
      var anna = cluster.client();
      assertEquals(done(), anna.put("x", "before"));
      NodeId leader = cluster.leader();
      long next = 1;
      try (Subscription first = open(cluster, leader, 1)) {
        while (!(first.take().command().orElse(null) instanceof Command.InSession)) {
          next++;
        }
        cluster.stop(leader);
        assertThrows(
            IOException.class,
            () -> {
              while (true) {
                assertEquals(Optional.empty(), first.take().command());
              }
            });
      }
      assertEquals(done(), anna.put("x", "after"));

      try (Subscription second = open(cluster, cluster.leader(), next + 1)) {
        assertEquals(List.of(new Change.Put("x", "after")), changes(second, next + 1, 1));
      }
    }
  }

  @Test
  void waits_for_an_entry_that_is_yet_to_come() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 1).startAll()) {
      NodeId leader = cluster.leader();
      Subscription subscription = open(cluster, leader, 5);
      var anna = cluster.client();
      for (String value : List.of("a", "b", "c")) {
        assertEquals(done(), anna.put("x", value)); // entries 4, 5 and 6: no-op, members, session
      }

      assertEquals(
          List.of(new Change.Put("x", "b"), new Change.Put("x", "c")), changes(subscription, 5, 2));
      subscription.close();
    }
  }

  @Test
  void of_a_subscriber_that_does_not_read_blocks_nobody() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, 1).startAll()) {
      NodeId leader = cluster.leader();
      Subscription stuck = open(cluster, leader, 1);
      var anna = cluster.client();
      String large = "v".repeat(1 << 20);
      for (int i = 0; i < 40; i++) {
        assertEquals(done(), anna.put("x", large)); // far more than the sockets hold
      }
      assertEquals(40, changes(stuck, 1, 40).size());
      stuck.close();
    }
  }

  @Test
  void that_nobody_listens_for_says_so() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 1)) {
      assertThrows(IOException.class, () -> open(cluster, new NodeId("n1"), 1));
      assertThrows(IllegalArgumentException.class, () -> open(cluster, new NodeId("n1"), 0));
    }
  }

  @Test
  void ends_when_its_reader_is_interrupted() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 1).startAll();
        Subscription waiting = open(cluster, cluster.leader(), 1000)) {
      Thread.currentThread().interrupt();
      assertThrows(IOException.class, waiting::take);
      assertTrue(Thread.interrupted());
    }
  }

  private static Subscription open(TestCluster cluster, NodeId node, long from) throws IOException {
    return Subscription.open(
        Objects.requireNonNull(cluster.addresses.get(node)).resolve(), Credentials.NONE, from);
  }
}
