package minos.sighting;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minos.log.MinosLog;
import org.jspecify.annotations.Nullable;

/**
 * Collects the sightings of one cluster. They go to a file, so that memory does not grow with the
 * length of a run. Thread-safe.
 */
public final class SightingLog {
  private static final MinosLog LOG = MinosLog.of(SightingLog.class);
  private static final int RECORD_BYTES = Long.BYTES + 4 * Integer.BYTES;
  private static final int RECORDS_PER_WRITE = 2048;
  private static final List<MarkSighting.Kind> KINDS = List.of(MarkSighting.Kind.values());

  private final Map<String, BitSet> receivedByNode = new HashMap<>();
  private final Map<String, LastCalls> lastCallsByNode = new HashMap<>();
  private final Set<String> unwatchedNodes = new TreeSet<>();
  private final Map<String, Integer> numbersByName = new LinkedHashMap<>();
  private final ByteBuffer records = ByteBuffer.allocate(RECORDS_PER_WRITE * RECORD_BYTES);
  private Optional<Path> file = Optional.empty();
  private volatile @Nullable OutputStream output;
  private volatile LongSupplier clock = () -> 0;
  private volatile boolean areMarksRefused;
  private volatile boolean isFollowing;
  private final LiveCopies copies = new LiveCopies();

  /** A phrase with the last calls on the files that a power loss has changed. */
  public record LastCalls(long nanos, String description) {}

  /** Starts recording. Until then, worlds need not look at any bytes. */
  public synchronized void start(Path temporaryFile, LongSupplier runClock) {
    clock = runClock;
    try {
      output = Files.newOutputStream(temporaryFile);
      file = Optional.of(temporaryFile);
    } catch (IOException e) {
      giveUp(e);
    }
  }

  /**
   * Keeps {@link #copies} current, even without a file, so that a seed aims the same faults in a
   * run and in its repetitions.
   */
  public void follow(LongSupplier runClock) {
    clock = runClock;
    isFollowing = true;
  }

  /** Notes that a node has got any bytes from a peer. */
  public void heard(String node, long nanos) {
    if (isFollowing) {
      copies.heard(node, nanos);
    }
  }

  public LiveCopies copies() {
    return copies;
  }

  public boolean isRecording() {
    return output != null || isFollowing;
  }

  /** Makes clients send the plain values. */
  public void refuseMarks() {
    areMarksRefused = true;
  }

  public boolean areMarksRefused() {
    return areMarksRefused;
  }

  public long nanos() {
    return clock.getAsLong();
  }

  public synchronized void received(long nanos, int mark, String node, String sender) {
    BitSet received = receivedByNode.computeIfAbsent(node, any -> new BitSet());
    if (!received.get(mark)) {
      received.set(mark);
      add(new MarkSighting(nanos, MarkSighting.Kind.RECEIVED, mark, node, sender));
    }
  }

  synchronized void add(MarkSighting sighting) {
    if (isFollowing) {
      copies.add(sighting);
    }
    OutputStream out = output;
    if (out == null) {
      return;
    }
    try {
      records
          .putLong(sighting.nanos())
          .putInt(KINDS.indexOf(sighting.kind()))
          .putInt(sighting.mark())
          .putInt(numberOf(sighting.node()))
          .putInt(numberOf(sighting.place()));
      if (!records.hasRemaining()) {
        writeRecords(out);
      }
    } catch (IOException e) {
      giveUp(e);
    }
  }

  private void writeRecords(OutputStream out) throws IOException {
    out.write(records.array(), 0, records.position());
    records.clear();
  }

  private int numberOf(String name) {
    Integer known = numbersByName.putIfAbsent(name, numbersByName.size());
    return known == null ? numbersByName.size() - 1 : known;
  }

  synchronized void markUnwatched(String node) {
    unwatchedNodes.add(node);
  }

  synchronized void setLastCalls(String node, String description) {
    lastCallsByNode.put(node, new LastCalls(nanos(), description));
  }

  /** What preceded the latest power loss that changed files of a node. */
  public synchronized Optional<LastCalls> lastCalls(String node) {
    return Optional.ofNullable(lastCallsByNode.get(node));
  }

  public synchronized void stop() {
    isFollowing = false;
    try (OutputStream out = output) {
      if (out != null) {
        writeRecords(out);
      }
    } catch (IOException e) {
      giveUp(e);
    }
    output = null;
  }

  /** Passes on all sightings, after {@link #stop}. */
  public synchronized void forEach(Consumer<MarkSighting> receiver) {
    if (file.isEmpty()) {
      return;
    }
    unwatchedNodes.forEach(node ->
        receiver.accept(
            new MarkSighting(
                /* nanos= */ 0,
                MarkSighting.Kind.UNWATCHED,
                /* mark= */ 0,
                node,
                /* place= */ "")));
    try (InputStream in = Files.newInputStream(file.get())) {
      List<String> names = List.copyOf(numbersByName.keySet());
      ByteBuffer read = ByteBuffer.wrap(in.readNBytes(records.capacity()));
      while (read.hasRemaining()) {
        receiver.accept(
            new MarkSighting(
                read.getLong(),
                KINDS.get(read.getInt()),
                read.getInt(),
                names.get(read.getInt()),
                names.get(read.getInt())));
        if (!read.hasRemaining()) {
          read = ByteBuffer.wrap(in.readNBytes(records.capacity()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A part of the sightings would make values look absent, so none is used. */
  private void giveUp(IOException cause) {
    LOG.warn("writes are not followed: {}", cause.toString());
    output = null;
    file = Optional.empty();
  }
}
