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
 * A simulated disk with a write cache, which loses its content in a power failure. Writes without
 * an fsync stay in this process's memory, so {@code kill -9} has the effect of a power failure;
 * with a real file system it does not, since the kernel keeps the data.
 */
public final class VolatileDisk implements Disk {
  /** The size of a sector, which a drive writes completely or not at all. */
  public static final int SECTOR_BYTES = 512;

  private final Disk below;
  private final Map<String, VolatileFile> open = new TreeMap<>();
  private final List<VolatileFile> ever = new ArrayList<>();

  /**
   * Created, renamed and removed files that are not durable yet, in order, as in a file system's
   * journal.
   */
  private final List<NameChange> unforced = new ArrayList<>();

  /** Chooses the sectors that are written before an fsync; empty if none are. */
  private final Optional<SplittableRandom> tearing;

  /**
   * @param below holds the fsynced data; a {@link MemoryDisk} in the simulation
   */
  public VolatileDisk(Disk below) {
    this(below, Optional.empty());
  }

  private VolatileDisk(Disk below, Optional<SplittableRandom> tearing) {
    this.below = below;
    this.tearing = tearing;
  }

  /**
   * Creates a disk that writes random sectors before an fsync, so that killing the process leaves
   * partly written data.
   */
  public static VolatileDisk tearing(Disk below, SplittableRandom random) {
    return new VolatileDisk(below, Optional.of(random));
  }

  private sealed interface NameChange {
    record Made(String name, VolatileFile file) implements NameChange {}

    record Removed(String name) implements NameChange {}

    record Renamed(String from, String to) implements NameChange {}
  }

  @Override
  public synchronized File open(String name) throws IOException {
    return cached(name);
  }

  private VolatileFile cached(String name) throws IOException {
    VolatileFile known = open.get(name);
    if (known != null) {
      return known;
    }
    VolatileFile file = new VolatileFile(tearing.map(SplittableRandom::split));
    if (names().contains(name)) {
      file.standOn(below.open(name));
    } else {
      unforced.add(new NameChange.Made(name, file));
    }
    open.put(name, file);
    ever.add(file);
    return file;
  }

  @Override
  public synchronized SortedSet<String> names() throws IOException {
    SortedSet<String> names = new TreeSet<>(below.names());
    for (NameChange change : unforced) {
      switch (change) {
        case NameChange.Made(String name, VolatileFile ignored) -> names.add(name);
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
      forget(name);
      unforced.add(new NameChange.Removed(name));
    }
  }

  private void forget(String name) throws IOException {
    VolatileFile file = open.remove(name);
    if (file != null) {
      ever.remove(file);
      file.abandon();
    }
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    if (!names().contains(from)) {
      throw new NoSuchFileException(from);
    }
    VolatileFile file = cached(from); // before its name changes on the disk below
    forget(to);
    open.remove(from);
    open.put(to, file);
    unforced.add(new NameChange.Renamed(from, to));
  }

  @Override
  public synchronized void fsyncFolder() throws IOException {
    applyNames(unforced.size());
  }

  private void applyNames(int count) throws IOException {
    for (NameChange change : unforced.subList(0, count)) {
      switch (change) {
        case NameChange.Made(String name, VolatileFile file) -> file.standOn(below.open(name));
        case NameChange.Removed(String name) -> below.delete(name);
        case NameChange.Renamed(String from, String to) -> below.rename(from, to);
      }
    }
    unforced.subList(0, count).clear();
    below.fsyncFolder();
  }

  /**
   * Discards the writes to a file since its last successful fsync, because the current one fails.
   */
  public synchronized void loseUnforced(String name) throws IOException {
    cached(name).loseUnforced();
  }

  /**
   * Simulates a power failure. Of the writes without an fsync, the disk keeps nothing (half of the
   * time), the oldest, the oldest and a part of the next, or random sectors, as {@code random}
   * decides; of the created, renamed and removed files, the oldest. Files must be opened again.
   */
  public synchronized void crash(RandomGenerator random) throws IOException {
    applyNames(unforced.isEmpty() ? 0 : random.nextInt(unforced.size() + 1));
    unforced.clear();
    for (VolatileFile file : ever) {
      file.crash(random);
    }
    ever.clear();
    open.clear();
  }
}
