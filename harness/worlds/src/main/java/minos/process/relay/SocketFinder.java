package minos.process.relay;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import minos.process.relay.SocketTable.End;

/**
 * Finds sockets in the kernel's tables, which are slow to read. All searches that start while a
 * table is being read share the next snapshot, even if they find nothing. Otherwise searches for
 * abandoned connections would delay later connections until those time out, too.
 */
final class SocketFinder {
  private final TableReader reader;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong snapshotCount = new AtomicLong();

  /** Guarded by the lock. */
  private final Map<SocketTable, TableSnapshot> latest = new EnumMap<>(SocketTable.class);

  /** Guarded by the lock: the table in which the last socket was found. */
  private SocketTable preferredTable = SocketTable.IPV4;

  /** Reads the open sockets of a table. */
  interface TableReader {
    List<End> read(SocketTable table) throws IOException;
  }

  private record TableSnapshot(long number, List<End> ends) {}

  SocketFinder(TableReader reader) {
    this.reader = reader;
  }

  Optional<End> find(Predicate<End> wanted) throws IOException {
    long before = snapshotCount.get();
    lock.lock();
    try {
      for (SocketTable table : List.of(preferredTable, preferredTable.other())) {
        Optional<End> found = readAfter(before, table).stream().filter(wanted).findFirst();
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
   * Returns a snapshot taken after the search started; an older snapshot may list an earlier
   * connection between the same ports.
   */
  private List<End> readAfter(long before, SocketTable table) throws IOException {
    TableSnapshot cached = latest.get(table);
    if (cached == null || cached.number() <= before) {
      cached = new TableSnapshot(snapshotCount.incrementAndGet(), reader.read(table));
      latest.put(table, cached);
    }
    return cached.ends();
  }
}
