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
 * Finds sockets in the kernel's tables, which are slow to read. Searches that begin while a table
 * is being read share the next reading, also those that find nothing. Otherwise callers that have
 * given up would make later ones wait until they give up, too.
 */
final class SocketFinder {
  private final TableReader reader;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong readings = new AtomicLong();

  /** Guarded by the lock. */
  private final Map<SocketTable, Reading> latest = new EnumMap<>(SocketTable.class);

  /** Guarded by the lock: the table that had the last socket. */
  private SocketTable usual = SocketTable.IPV4;

  /** Reads the open sockets of a table. */
  interface TableReader {
    List<End> read(SocketTable table) throws IOException;
  }

  private record Reading(long number, List<End> ends) {}

  SocketFinder(TableReader reader) {
    this.reader = reader;
  }

  Optional<End> find(Predicate<End> wanted) throws IOException {
    long before = readings.get();
    lock.lock();
    try {
      for (SocketTable table : List.of(usual, usual.other())) {
        Optional<End> found = readAfter(before, table).stream().filter(wanted).findFirst();
        if (found.isPresent()) {
          usual = table;
          return found;
        }
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /** An earlier reading may have an earlier connection between the same ports. */
  private List<End> readAfter(long before, SocketTable table) throws IOException {
    Reading known = latest.get(table);
    if (known == null || known.number() <= before) {
      known = new Reading(readings.incrementAndGet(), reader.read(table));
      latest.put(table, known);
    }
    return known.ends();
  }
}
