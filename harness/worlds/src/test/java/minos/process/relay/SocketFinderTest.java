package minos.process.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import minos.process.relay.ConnectionOwners.SocketFinder;
import minos.process.relay.SocketTable.Endpoint;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Searches for sockets")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SocketFinderTest {
  private final AtomicInteger readings = new AtomicInteger();

  @Test
  void share_readings_while_they_wait_also_if_they_find_nothing() throws Exception {
    CompletableFuture<List<Endpoint>> slowTable = new CompletableFuture<>();
    SocketFinder finder =
        new SocketFinder(table -> readings.incrementAndGet() == 1 ? slowTable.join() : List.of());
    List<FutureTask<Optional<Endpoint>>> searches =
        Stream.generate(() -> new FutureTask<>(() -> finder.find(end -> true))).limit(20).toList();
    List<Thread> threads = searches.stream().map(Thread.ofPlatform().daemon()::start).toList();
    assertTrue(
        Polling.until(
            Duration.ofSeconds(60),
            () -> threads.stream().allMatch(it -> it.getState() == Thread.State.WAITING)));

    slowTable.complete(List.of());

    for (FutureTask<Optional<Endpoint>> search : searches) {
      assertEquals(Optional.empty(), search.get());
    }
    assertTrue(readings.get() <= 4, readings + " readings of two tables");
  }

  @Test
  void never_use_a_reading_that_began_before_them() throws IOException {
    SocketFinder finder =
        new SocketFinder(
            table -> List.of(new Endpoint("", "", "", "inode " + readings.incrementAndGet())));

    assertEquals("inode 1", finder.find(end -> true).orElseThrow().inode());
    assertEquals("inode 2", finder.find(end -> true).orElseThrow().inode());
  }
}
