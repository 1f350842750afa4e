package minos.run.ballast;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.BackgroundResults;
import minos.run.ballast.BallastViolation.Rule;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the possible values of each ballast (background load) key. A key has at most one pending
 * change, and is never written again after an unknown outcome. So it has at most two possible
 * values. Pure.
 */
final class BallastLedger {
  /** Far above workload keys, but inside the key range that a run uses on an existing store. */
  static final long FIRST_KEY = 4_000_000;

  /** A dummy for {@link Change#call} while the change has no response. */
  private static final BallastCall IN_FLIGHT =
      new BallastCall(/* node= */ "", 0, 0, Op.Type.INVOKE, /* exchange= */ Optional.empty());

  /** Answers may overtake each other, so the store's last change is only among the latest. */
  private static final int LATEST_KEYS = 4;

  /** A busy store acknowledges this many changes before Minos knows that a fault has hit. */
  private static final int RECENT_KEYS = 32;

  private final List<Key> keys = new ArrayList<>();

  /** The keys of the latest acknowledged changes, the oldest first. */
  private final Deque<Key> latestKeys = new ArrayDeque<>();

  /** All writes of all keys. Each value contains its version: its position here, from 1. */
  private final List<Change> writes = new ArrayList<>();

  /** A write or a delete. */
  static final class Change {
    private final Key key;
    private final Optional<BallastValue> value; // empty for a delete
    private BallastCall call = IN_FLIGHT;

    /** The read that first showed that this change, of unknown outcome, has taken effect. */
    private Optional<BallastCall> shownBy = Optional.empty();

    private Change(Key key, Optional<BallastValue> value) {
      this.key = key;
      this.value = value;
    }

    Invocation request() {
      return value
          .map(BallastValue::writeRequest)
          .orElseGet(() -> BallastValue.deleteRequest(key.number));
    }

    BallastCall call() {
      return call;
    }

    Key key() {
      return key;
    }

    Optional<BallastCall> shownBy() {
      return shownBy;
    }

    private void complete(BallastCall finishedCall) {
      call = finishedCall;
      if (finishedCall.outcome() == Op.Type.OK) {
        if (key.lastAcked != null && !key.hadWrongRead) {
          // Drop the raw request and reply to save memory: a long run overwrites a million values.
          key.lastAcked.call = key.lastAcked.call.withoutExchange();
        }
        key.lastAcked = this;
      }
      if (finishedCall.outcome() != Op.Type.INFO) {
        key.pending = null;
      }
    }

    private boolean matchesRead(@Nullable Object readValue) {
      return value.map(it -> it.matches(readValue)).orElse(readValue == null);
    }

    private BackgroundResults.BallastOperation toReportedOperation() {
      return new BackgroundResults.BallastOperation(
          call.endNanos(), request().f() + " of ballast at " + call.node() + ": ok");
    }

    private String describe() {
      return value.map(it -> BallastValue.describe(it.content())).orElse("its deletion")
          + String.format(Locale.ROOT, " at %.1f s", call.endNanos() / 1e9);
    }
  }

  /** A key, with its latest changes. */
  static final class Key {
    private final long number;
    private @Nullable Change lastAcked;

    /** The change that is in flight, or whose outcome is unknown. */
    private @Nullable Change pending;

    private int pendingReads;
    private boolean hadWrongRead;
    private boolean isKept;

    private Key(long number) {
      this.number = number;
    }

    boolean isAcknowledged() {
      return lastAcked != null;
    }

    boolean mayChange() {
      return pending == null && pendingReads == 0 && !isKept;
    }

    boolean mayBeRead() {
      return pending == null || pending.call.outcome() == Op.Type.INFO;
    }

    /** Returns a read request, and blocks changes to this key until {@link #endRead}. */
    Invocation beginRead() {
      pendingReads++;
      return BallastValue.readRequest(number);
    }

    void endRead() {
      pendingReads--;
    }
  }

  List<Key> keys() {
    return Collections.unmodifiableList(keys);
  }

  Key addKey() {
    keys.add(new Key(FIRST_KEY + keys.size()));
    return keys.getLast();
  }

  /**
   * Registers a new write as the key's pending change.
   *
   * @param bytes the size of the value; see {@link BallastValue}
   */
  Change beginWrite(Key key, int bytes) {
    int version = writes.size() + 1;
    key.pending = new Change(key, Optional.of(new BallastValue(key.number, version, bytes)));
    writes.add(key.pending);
    return key.pending;
  }

  Change beginDelete(Key key) {
    key.pending = new Change(key, Optional.empty());
    return key.pending;
  }

  /**
   * Records the outcome of a change. An unknown one is the sign of a fault, which the changes just
   * before it are the most likely not to survive; no overwrite may hide that.
   */
  void complete(Change change, BallastCall call) {
    change.complete(call);
    if (call.outcome() == Op.Type.OK) {
      latestKeys.addLast(change.key);
      if (latestKeys.size() > RECENT_KEYS) {
        latestKeys.removeFirst();
      }
    } else if (call.outcome() == Op.Type.INFO) {
      latestKeys.reversed().stream().limit(LATEST_KEYS).forEach(key -> key.isKept = true);
    }
  }

  /** Ends all changes of the keys that were changed just now or are being changed; returns them. */
  List<Key> keepRecent() {
    List<Key> recent =
        Stream.concat(keys.stream().filter(key -> !key.mayBeRead()), latestKeys.reversed().stream())
            .distinct()
            .toList();
    recent.forEach(key -> key.isKept = true);
    return recent;
  }

  /**
   * Notes a correct read of a linearizable store. If it shows a change of unknown outcome, later
   * reads must show that, too.
   */
  void noteRead(Key key, @Nullable Object readValue, BallastCall read) {
    Change unknown = key.pending;
    if (unknown != null && unknown.shownBy.isEmpty() && !matchesAcknowledged(key, readValue)) {
      unknown.shownBy = Optional.of(read);
    }
  }

  /** Checks a read against the key's possible values; empty if it matches. */
  Optional<BallastViolation> check(Key key, @Nullable Object readValue, BallastCall read) {
    Change lastAcknowledged = key.lastAcked;
    if (key.pending != null && key.pending.matchesRead(readValue)) {
      return Optional.empty();
    }
    if (matchesAcknowledged(key, readValue)) {
      return Optional.ofNullable(key.pending)
          .filter(it -> it.shownBy.filter(by -> by.endNanos() < read.startNanos()).isPresent())
          .map(it -> undone(it, readValue, read));
    }
    key.hadWrongRead = true;
    Optional<Change> sourceWrite = sourceWrite(key, readValue);
    String origin = describeOrigin(sourceWrite, readValue);
    String expected =
        lastAcknowledged == null
            ? "no write was acknowledged"
            : lastAcknowledged.call.node()
                + " had acknowledged "
                + lastAcknowledged.describe()
                + lastAcknowledged.value.map(it -> it.hiddenDifferenceTo(readValue)).orElse("");
    String sentence =
        String.format(
            Locale.ROOT,
            "at %.1f s, %s returned %s%s; %s.",
            read.endNanos() / 1e9,
            read.node(),
            BallastValue.describe(readValue),
            origin,
            expected);
    List<BackgroundResults.BallastOperation> reportedOperations = new ArrayList<>();
    if (lastAcknowledged != null) {
      reportedOperations.add(lastAcknowledged.toReportedOperation());
    }
    reportedOperations.add(reportedRead(read, BallastValue.describe(readValue)));
    Rule rule = violatedRule(sourceWrite, readValue);
    // Unlike the history, ballast keeps no later reads that could tell a loss from a stale read.
    String evidence =
        rule == Rule.LOST ? sentence + " That change was lost, or the read was stale." : sentence;
    List<Change> changes =
        Stream.concat(sourceWrite.stream(), Stream.ofNullable(lastAcknowledged))
            .sorted(Comparator.comparingLong(change -> change.call.startNanos()))
            .toList();
    return Optional.of(
        new BallastViolation(
            rule,
            key.number,
            changes,
            read,
            BallastValue.abbreviate(readValue),
            evidence,
            reportedOperations,
            /* repetitions= */ List.of()));
  }

  private static boolean matchesAcknowledged(Key key, @Nullable Object readValue) {
    return key.lastAcked == null ? readValue == null : key.lastAcked.matchesRead(readValue);
  }

  private static BallastViolation undone(
      Change change, @Nullable Object readValue, BallastCall read) {
    BallastCall earlier = change.shownBy.orElseThrow();
    String shown = BallastValue.describe(change.request().value());
    String later = BallastValue.describe(readValue);
    return new BallastViolation(
        Rule.UNDONE,
        change.key.number,
        Stream.concat(Stream.ofNullable(change.key.lastAcked), Stream.of(change)).toList(),
        read,
        BallastValue.abbreviate(readValue),
        String.format(
            Locale.ROOT,
            "at %.1f s, %s returned %s; %s had returned %s at %.1f s, from a later change of"
                + " unknown outcome.",
            read.endNanos() / 1e9,
            read.node(),
            later,
            earlier.node(),
            shown,
            earlier.endNanos() / 1e9),
        List.of(reportedRead(earlier, shown), reportedRead(read, later)),
        /* repetitions= */ List.of());
  }

  private static BackgroundResults.BallastOperation reportedRead(BallastCall read, String value) {
    return new BackgroundResults.BallastOperation(
        read.endNanos(), "read of ballast at " + read.node() + ": " + value);
  }

  private static Rule violatedRule(Optional<Change> sourceWrite, @Nullable Object readValue) {
    if (sourceWrite.isEmpty()) {
      return readValue == null ? Rule.LOST : Rule.DAMAGED;
    }
    return sourceWrite.get().call.outcome() == Op.Type.FAIL ? Rule.REFUSED : Rule.LOST;
  }

  private static String describeOrigin(Optional<Change> sourceWrite, @Nullable Object readValue) {
    if (sourceWrite.isEmpty()) {
      return readValue == null ? "" : ", which nobody wrote there";
    }
    BallastCall write = sourceWrite.get().call;
    boolean wasRefused = write.outcome() == Op.Type.FAIL;
    return wasRefused ? ", which " + write.node() + " had refused" : ", an older value";
  }

  /** The write to this key that produced the value, if any. */
  private Optional<Change> sourceWrite(Key key, @Nullable Object readValue) {
    int version = readValue == null ? 0 : BallastValue.versionOf(readValue).orElse(0);
    if (version < 1 || version > writes.size()) {
      return Optional.empty();
    }
    Change write = writes.get(version - 1);
    boolean isSource = write.key.number == key.number && write.matchesRead(readValue);
    return isSource ? Optional.of(write) : Optional.empty();
  }
}
