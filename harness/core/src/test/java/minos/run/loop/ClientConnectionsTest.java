package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.run.MapSystem;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The connections of clients")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ClientConnectionsTest {
  private final MapSystem system = new MapSystem(new VirtualTime(), 3);

  @Test
  void are_separate_without_pipelining() {
    open(new ClientConnections(system, 1), 4);

    assertEquals(List.of(0, 1, 2, 3), system.opened);
  }

  @Test
  void are_shared_by_neighbours_with_pipelining() {
    open(new ClientConnections(system, 3), 7);

    assertEquals(List.of(0, 3, 6), system.opened);
  }

  @Test
  void are_replaced_once_when_processes_leave_them_one_after_the_other() {
    ClientConnections connections = new ClientConnections(system, 2);
    List<Client> clients = open(connections, 2);

    clients.get(0).close();
    Client first = connections.open(0, 10);
    assertEquals(List.of(), system.closed, "the other process still uses it");
    clients.get(1).close();
    Client second = connections.open(1, 11);

    assertEquals(List.of(0, 10), system.opened);
    assertEquals(List.of(0), system.closed);
    first.close();
    second.close();
    second.close();
    assertEquals(List.of(0, 10), system.closed);
  }

  private static List<Client> open(ClientConnections connections, int processes) {
    return IntStream.range(0, processes)
        .mapToObj(process -> connections.open(process, process))
        .toList();
  }
}
