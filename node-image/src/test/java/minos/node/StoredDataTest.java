package minos.node;

import static minos.node.TestCluster.done;
import static minos.node.TestCluster.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.kv.StoredCounter;
import minos.kv.StoredList;
import minos.kv.StoredLock;
import minos.kv.StoredQueue;
import minos.kv.StoredSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the promise of docs/reference/raft-store.md that every later build opens data that c94b0640
 * stored. Each cluster is restarted once, to read also the files that the first start has changed.
 */
@DisplayName("Data that commit c94b0640 stored is served whole")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class StoredDataTest {
  private static final int KEYS = 40;
  private static final int PUTS = 400;

  @TempDir private Path folder;

  @Test
  void keys_and_a_counter() throws IOException {
    startTwice(
        StoredData.KEYS,
        client -> {
          for (int key = 0; key < KEYS; key++) {
            assertEquals(value("" + lastPut(key)), client.get("k" + key));
          }
          assertEquals(ok(new Reply.Amount(7)), ask(client, new StoredCounter.Read("c")));
        });
  }

  @Test
  void objects_of_every_kind() throws IOException {
    startTwice(
        StoredData.OBJECTS,
        client -> {
          assertEquals(value("swapped"), client.get("k0"));
          assertEquals(ok(new Reply.Value(Optional.empty())), client.get("k39"));
          for (int key = 1; key < KEYS - 1; key++) {
            assertEquals(value("" + lastPut(key)), client.get("k" + key));
          }
          for (int key = 0; key < 7; key++) {
            assertEquals(value("v".repeat(60) + (294 + key)), client.get("x" + key));
          }
          assertEquals(ok(new Reply.Amount(6)), ask(client, new StoredCounter.Read("c")));
          assertEquals(values("a", "c"), ask(client, new StoredSet.Read("s")));
          assertEquals(values("x", "y", "z", "v", "last"), ask(client, new StoredList.Read("l")));
          assertEquals(values("w"), ask(client, new StoredList.Read("m")));
          assertEquals(
              ok(new Reply.QueueId(OptionalLong.of(1))), ask(client, new StoredQueue.IdOf("q")));
          assertEquals(ok(new Reply.Amount(3)), ask(client, new StoredQueue.Size(1)));
          assertEquals(value("2"), ask(client, new StoredQueue.Top(1)));
          assertEquals(value("5"), ask(client, new StoredQueue.Top(2)));
          assertEquals(holder("anna", 1), ask(client, new StoredLock.Read("door")));
          assertEquals(holder("cleo", 2), ask(client, new StoredLock.Read("gate")));
        });
  }

  private void startTwice(StoredData stored, Consumer<TestCluster.Caller> check)
      throws IOException {
    stored.unpack(folder);
    try (TestCluster three = new TestCluster(folder, 3).startAll()) {
      check.accept(three.client());
      assertEquals(done(), three.client().put("later", "1"));
      three.log.forEach(System.out::println);
      three.stopAll();
      three.startAll();
      check.accept(three.client());
      assertEquals(value("1"), three.client().get("later"));
    }
  }

  /** Of {@code put k(i mod 40) i} for i from 1 to 400. */
  private static int lastPut(int key) {
    return PUTS - (PUTS - key) % KEYS;
  }

  private static CallOutcome ok(Reply reply) {
    return new CallOutcome.Ok(reply);
  }

  private static CallOutcome values(String... elements) {
    return ok(new Reply.Values(List.of(elements)));
  }

  private static CallOutcome holder(String owner, long token) {
    return ok(new Reply.Holder(Optional.of(owner), token));
  }

  private static CallOutcome ask(TestCluster.Caller client, StateQuery query) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    client.client().call(new ClientCall.Read(query, false), outcome::complete);
    return outcome.orTimeout(15, TimeUnit.SECONDS).join();
  }
}
