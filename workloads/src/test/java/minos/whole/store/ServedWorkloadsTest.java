package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.driver.StoreProtocol;
import minos.store.parse.StoreDescriptionParser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store in the application")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ServedWorkloadsTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void serves_the_workloads_of_its_client() throws Exception {
    StoreDescription store = read("client: {redis: '{address}:{client}'}");

    assertEquals(StoreProtocol.REDIS, store.clients().driver().orElseThrow().protocol());
    assertTrue(store.clients().program().isEmpty());
    assertTrue(
        new StoreWorkloads(store)
            .runnableNames()
            .toList()
            .containsAll(List.of("register", "queue", "txn-list-append")),
        new StoreWorkloads(store).runnableNames().toList()::toString);
  }

  @Test
  void serves_fewer_if_the_store_has_fewer_operations() throws Exception {
    StoreDescription store =
        read("client: {redis: '{address}:{client}'}\noperations: [read, write, add]");

    assertEquals(
        List.of("counter", "read-write", "set"),
        new StoreWorkloads(store).runnableNames().toList());
  }

  @Test
  void never_offers_a_workload_that_its_client_lacks() throws Exception {
    StoreDescription store =
        read("client: {etcd: 'http://{address}:{client}'}\noperations: [read, add]");

    assertEquals(List.of("set"), new StoreWorkloads(store).runnableNames().toList());
  }

  @Test
  void serves_the_workloads_whose_operations_its_client_program_has() throws Exception {
    StoreDescription store = read("client: ./client\noperations: [enqueue, dequeue, txn]");

    assertEquals(
        List.of("long-fork", "queue", "txn-list-append", "txn-rw-register"),
        new StoreWorkloads(store).runnableNames().toList());
  }

  private StoreDescription read(String client) throws Exception {
    Path file = folder.resolve("store.yaml");
    Files.writeString(file, "command: ./server {client}\nports: [client]\n" + client + "\n");
    return StoreDescriptionParser.read(file);
  }
}
