package minos.process.relay;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import minos.process.relay.SocketTable.Endpoint;

/**
 * Finds sockets in the kernel's tables, which are slow to read. Lookups that queue up during a read
 * all share the next snapshot, and a lookup that finds nothing does not read again. Otherwise
 * lookups for abandoned connections would pile up, and delay new connections until those time out,
 * too.
 */
final class SocketFinder {
  private final TableReader reader;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong snapshotCount = new AtomicLong();

  /** Guarded by the lock. */
  private final Map<SocketTable, TableSnapshot> snapshots = new EnumMap<>(SocketTable.class);

  /** Guarded by the lock: the table in which the last socket was found. */
  private SocketTable preferredTable = SocketTable.IPV4;

  /** Reads the open sockets of a table. */
  interface TableReader {
    List<Endpoint> read(SocketTable table) throws IOException;
  }

  private record TableSnapshot(long id, List<Endpoint> endpoints) {}

  SocketFinder(TableReader reader) {
    this.reader = reader;
  }

  Optional<Endpoint> find(Predicate<Endpoint> filter) throws IOException {
    long lastIdBeforeLookup = snapshotCount.get();
    lock.lock();
    try {
      for (SocketTable table : List.of(preferredTable, preferredTable.other())) {
        Optional<Endpoint> found =
            snapshotNewerThan(lastIdBeforeLookup, table).stream().filter(filter).findFirst();
        if (found.isPresent()) {
          preferredTable = table;
          return found;
        }
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns a snapshot taken after the lookup started; an older snapshot may list an earlier
   * connection between the same ports.
   */
  private List<Endpoint> snapshotNewerThan(long lastIdBeforeLookup, SocketTable table)
      throws IOException {
    TableSnapshot cached = snapshots.get(table);
    if (cached == null || cached.id() <= lastIdBeforeLookup) {
      cached = new TableSnapshot(snapshotCount.incrementAndGet(), reader.read(table));
      snapshots.put(table, cached);
    }
    return cached.endpoints();
  }
}
