package minos.store.adapter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.StoreEvent;
import minos.cluster.StoreEvent.Kind;
import minos.cluster.StoredFiles;
import minos.host.cluster.ServerLocation;
import minos.text.KeywordFilter;
import minos.time.Polling;
import minos.time.Time;

/**
 * Detects when servers take or install snapshots, roll their logs, or compact. Scans their output
 * for common phrases, and watches their data files if they are local. Thread-safe.
 */
final class MaintenanceWatch implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Predicate<String> MENTIONS_MAINTENANCE =
      new KeywordFilter(
          "snapshot", "compact", "segment", "saved on disk", "resync", "rewrite", "checkpoint");
  private static final Pattern DID_NOT_HAPPEN =
      ignoringCase("fail|error|skip|reject|ignor|cancel|\\bnot?\\b");

  /**
   * Matches phrases such as "installing snapshot", "saved snapshot", "rolled new log segment" and
   * "compaction finished". The first pattern that matches a line wins.
   */
  private static final List<Map.Entry<Kind, Pattern>> EVENT_PATTERNS =
      List.of(
          Map.entry(
              Kind.SNAPSHOT_INSTALL,
              ignoringCase(
                  "\\b(install|receiv|appl|gett|download)(s|ed|ing|ying|ied)? (\\S+"
                      + " ){0,3}snapshot|snapshot (\\S+ ){0,2}(installed|received)|full resync"
                      + " from")),
          Map.entry(
              Kind.SNAPSHOT,
              ignoringCase(
                  "\\b(saved|created|wrote|took) (\\S+ ){0,2}snapshot|snapshot (\\S+"
                      + " ){0,3}(saved|created|written|taken|complete)|snapshotting:|db saved on"
                      + " disk|checkpoint complete")),
          Map.entry(
              Kind.LOG_ROLL,
              ignoringCase("(created|rolled) (\\S+ ){0,3}segment|segmented wal file .* created")),
          Map.entry(
              Kind.COMPACTION,
              ignoringCase(
                  "\\bcompacted\\b|finished (\\S+ )?compaction|compaction"
                      + " (done|finished|complete)|aof rewrite finished")));

  /**
   * Reports within this time count as one event: stores write several lines per event, and a
   * transfer takes a while. Kinds that are not listed use {@link #POLL_INTERVAL}.
   */
  private static final Map<Kind, Duration> DEBOUNCE_TIMES =
      Map.of(
          Kind.SNAPSHOT_INSTALL,
          Duration.ofSeconds(2),
          Kind.SNAPSHOT,
          POLL_INTERVAL.multipliedBy(2));

  private final Time time;
  private final Consumer<StoreEvent> listener;
  private final Map<StoreEvent, Long> lastReportNanos = new HashMap<>();
  private volatile boolean closed;

  MaintenanceWatch(Time time, Consumer<StoreEvent> listener) {
    this.time = time;
    this.listener = listener;
  }

  private static Pattern ignoringCase(String text) {
    return Pattern.compile(text, Pattern.CASE_INSENSITIVE);
  }

  /** Returns the event that a line of server output reports, if any. */
  static Optional<Kind> kindOf(String line) {
    return MENTIONS_MAINTENANCE.test(line) && !DID_NOT_HAPPEN.matcher(line).find()
        ? EVENT_PATTERNS.stream()
            .filter(it -> it.getValue().matcher(line).find())
            .map(Map.Entry::getKey)
            .findFirst()
        : Optional.empty();
  }

  void onOutputLine(String node, String line) {
    kindOf(line).ifPresent(kind -> report(new StoreEvent(kind, node)));
  }

  private synchronized void report(StoreEvent event) {
    long now = time.nanos();
    Long lastNanos = lastReportNanos.get(event);
    long debounceNanos = DEBOUNCE_TIMES.getOrDefault(event.kind(), POLL_INTERVAL).toNanos();
    if (lastNanos == null || now - lastNanos > debounceNanos) {
      lastReportNanos.put(event, now);
      listener.accept(event);
    }
  }

  /** Polls the files of a server until this watch is closed. */
  void watchFiles(ServerLocation server, BiPredicate<StoredFiles.Kind, String> fileMatcher) {
    Thread unused =
        Thread.startVirtualThread(() -> {
          Optional<Listing> before = Listing.of(server.dataFolder(), fileMatcher);
          while (!closed) {
            Polling.pause(POLL_INTERVAL);
            Optional<Listing> current = Listing.of(server.dataFolder(), fileMatcher);
            if (before.isPresent() && current.isPresent()) {
              current
                  .get()
                  .eventsSince(before.get())
                  .forEach(kind -> report(new StoreEvent(kind, server.node())));
            }
            if (current.isPresent()) {
              before = current;
            }
          }
        });
  }

  /**
   * A server's write-ahead log files and snapshots, each with its inode, to detect a file replaced
   * by a rename.
   */
  record Listing(Map<Path, String> logs, Map<Path, String> snapshots) {
    /** Lists the files in a folder; empty if a file vanishes during the listing. */
    static Optional<Listing> of(Path folder, BiPredicate<StoredFiles.Kind, String> fileMatcher) {
      Listing listing = new Listing(new HashMap<>(), new HashMap<>());
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path file : all.toList()) {
          boolean isLog = fileMatcher.test(StoredFiles.Kind.LOG, file.toString());
          if (isLog || fileMatcher.test(StoredFiles.Kind.SNAPSHOT, file.toString())) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            Map<Path, String> inodes = isLog ? listing.logs : listing.snapshots;
            inodes.put(file, String.valueOf(attributes.fileKey()));
          }
        }
        return Optional.of(listing);
      } catch (IOException | UncheckedIOException e) {
        return Optional.empty();
      }
    }

    List<Kind> eventsSince(Listing before) {
      List<Kind> events = new ArrayList<>();
      boolean hasNewSnapshot = !before.snapshots.entrySet().containsAll(snapshots.entrySet());
      if (hasNewSnapshot) {
        events.add(Kind.SNAPSHOT);
      }
      boolean hasNewLog = !before.logs.keySet().containsAll(logs.keySet());
      if (hasNewLog && !before.logs.isEmpty()) {
        events.add(Kind.LOG_ROLL);
      }
      boolean wasLogRemovedOrReplaced = !logs.entrySet().containsAll(before.logs.entrySet());
      if (wasLogRemovedOrReplaced && !logs.isEmpty()) {
        events.add(Kind.COMPACTION);
      }
      return events;
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
