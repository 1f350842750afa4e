package minos.disk;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * A simulated disk whose write cache is lost in a power failure. Unsynced writes stay in this
 * process's memory, so {@code kill -9} acts like a power failure. On a real file system, the kernel
 * would keep them.
 */
public final class VolatileDisk implements Disk {
  /** The size of a sector, which a drive writes completely or not at all. */
  public static final int SECTOR_BYTES = 512;

  final Disk backingDisk;
  private final Map<String, VolatileFile> openFiles = new TreeMap<>();
  private final List<VolatileFile> filesInOpenOrder = new ArrayList<>();

  /** The unsynced file creations, renames and removals, in order, like a file system journal. */
  private final List<NameChange> unsyncedNameChanges = new ArrayList<>();

  /** Picks the sectors that reach the disk before an fsync; empty disables torn writes. */
  private final Optional<SplittableRandom> tearRandom;

  /**
   * Creates a disk that writes nothing before an fsync.
   *
   * @param backingDisk holds the fsynced data; a {@link MemoryDisk} in the simulation
   */
  public VolatileDisk(Disk backingDisk) {
    this(backingDisk, Optional.empty());
  }

  private VolatileDisk(Disk backingDisk, Optional<SplittableRandom> tearRandom) {
    this.backingDisk = backingDisk;
    this.tearRandom = tearRandom;
  }

  /**
   * Creates a disk that writes random sectors before an fsync, so that killing the process leaves
   * partly written data.
   */
  public static VolatileDisk withTornWrites(Disk backingDisk, SplittableRandom random) {
    return new VolatileDisk(backingDisk, Optional.of(random));
  }

  private sealed interface NameChange {
    record Created(String name, VolatileFile file) implements NameChange {}

    record Removed(String name) implements NameChange {}

    record Renamed(String from, String to) implements NameChange {}
  }

  @Override
  public synchronized File open(String name) throws IOException {
    return openCached(name);
  }

  private VolatileFile openCached(String name) throws IOException {
    VolatileFile cached = openFiles.get(name);
    if (cached != null) {
      return cached;
    }
    VolatileFile file = new VolatileFile(tearRandom.map(SplittableRandom::split));
    if (names().contains(name)) {
      file.attachBackingFile(backingDisk.open(name));
    } else {
      unsyncedNameChanges.add(new NameChange.Created(name, file));
    }
    openFiles.put(name, file);
    filesInOpenOrder.add(file);
    return file;
  }

  @Override
  public synchronized SortedSet<String> names() throws IOException {
    SortedSet<String> names = new TreeSet<>(backingDisk.names());
    for (NameChange change : unsyncedNameChanges) {
      switch (change) {
        case NameChange.Created(String name, VolatileFile ignored) -> names.add(name);
        case NameChange.Removed(String name) -> names.remove(name);
        case NameChange.Renamed(String from, String to) -> {
          names.remove(from);
          names.add(to);
        }
      }
    }
    return names;
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    if (names().contains(name)) {
      discardFile(name);
      unsyncedNameChanges.add(new NameChange.Removed(name));
    }
  }

  private void discardFile(String name) throws IOException {
    VolatileFile file = openFiles.remove(name);
    if (file != null) {
      filesInOpenOrder.remove(file);
      file.abandon();
    }
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    if (!names().contains(from)) {
      throw new NoSuchFileException(from);
    }
    // Open the file before its name changes on the backing disk.
    VolatileFile file = openCached(from);
    discardFile(to);
    openFiles.remove(from);
    openFiles.put(to, file);
    unsyncedNameChanges.add(new NameChange.Renamed(from, to));
  }

  @Override
  public synchronized void fsyncFolder() throws IOException {
    syncNameChanges(unsyncedNameChanges.size());
  }

  private void syncNameChanges(int count) throws IOException {
    for (NameChange change : unsyncedNameChanges.subList(0, count)) {
      switch (change) {
        case NameChange.Created(String name, VolatileFile file) ->
            file.attachBackingFile(backingDisk.open(name));
        case NameChange.Removed(String name) -> backingDisk.delete(name);
        case NameChange.Renamed(String from, String to) -> backingDisk.rename(from, to);
      }
    }
    unsyncedNameChanges.subList(0, count).clear();
    backingDisk.fsyncFolder();
  }

  /** Discards a file's unsynced writes, to simulate a failed fsync. */
  public synchronized void loseUnsynced(String name) throws IOException {
    openCached(name).loseUnsynced();
  }

  /**
   * Simulates a power failure. For each file, {@code random} decides which unsynced writes survive:
   * none (half of the time), a prefix that may end in a torn write, or random sectors. A random
   * prefix of the unsynced creations, renames and removals survives. Files must be reopened.
   */
  public synchronized void crash(RandomGenerator random) throws IOException {
    int survivingNameChanges =
        unsyncedNameChanges.isEmpty() ? 0 : random.nextInt(unsyncedNameChanges.size() + 1);
    syncNameChanges(survivingNameChanges);
    unsyncedNameChanges.clear();
    for (VolatileFile file : filesInOpenOrder) {
      file.crash(random);
    }
    filesInOpenOrder.clear();
    openFiles.clear();
  }
}
