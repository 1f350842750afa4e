package minos.run.ballast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.Depth;
import minos.run.ballast.WrongBallast.Rule;
import org.jspecify.annotations.Nullable;

/**
 * Knows what each key of ballast may hold. A key has one change at a time, and none after one of
 * unknown outcome, so it has at most two possible states. Pure.
 */
final class BallastLedger {
  /** Far above the keys of workloads, and within the range that a run has in an attached store. */
  static final long FIRST_KEY = 4_000_000;

  private static final BallastCall UNDER_WAY =
      new BallastCall("", 0, 0, Op.Type.INVOKE, Optional.empty());

  private final List<Key> keys = new ArrayList<>();

  /** By their version, less one. */
  private final List<Change> writes = new ArrayList<>();

  /** A write or a delete. */
  static final class Change {
    private final Key key;
    private final Optional<BallastValue> value;
    private BallastCall call = UNDER_WAY;

    private Change(Key key, Optional<BallastValue> value) {
      this.key = key;
      this.value = value;
    }

    Invocation request() {
      return value.map(BallastValue::write).orElseGet(() -> BallastValue.delete(key.number));
    }

    BallastCall call() {
      return call;
    }

    void end(BallastCall ended) {
      call = ended;
      if (ended.outcome() == Op.Type.OK) {
        if (key.acknowledged != null && !key.wasWrong) {
          // A long run overwrites a million values.
          key.acknowledged.call = key.acknowledged.call.withoutExchange();
        }
        key.acknowledged = this;
      }
      if (ended.outcome() != Op.Type.INFO) {
        key.open = null;
      }
    }

    private boolean explains(@Nullable Object found) {
      return value.map(it -> it.matches(found)).orElse(found == null);
    }

    private Depth.Answer answer() {
      return new Depth.Answer(call.to(), request().f() + " of ballast at " + call.node() + ": ok");
    }

    private String describe() {
      return value.map(it -> BallastValue.describe(it.content())).orElse("its deletion")
          + String.format(Locale.ROOT, " at %.1f s", call.to() / 1e9);
    }
  }

  /** A key, with its latest changes. */
  static final class Key {
    private final long number;
    private @Nullable Change acknowledged;

    /** Under way, or of unknown outcome. */
    private @Nullable Change open;

    private int readers;
    private boolean wasWrong;

    private Key(long number) {
      this.number = number;
    }

    boolean isAcknowledged() {
      return acknowledged != null;
    }

    boolean mayChange() {
      return open == null && readers == 0;
    }

    boolean mayBeRead() {
      return open == null || open.call.outcome() == Op.Type.INFO;
    }

    /** Keeps changes away until {@link #endRead}. */
    Invocation beginRead() {
      readers++;
      return BallastValue.read(number);
    }

    void endRead() {
      readers--;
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
   * @param bytes see {@link BallastValue}
   */
  Change write(Key key, int bytes) {
    key.open = new Change(key, Optional.of(new BallastValue(key.number, writes.size() + 1, bytes)));
    writes.add(key.open);
    return key.open;
  }

  Change delete(Key key) {
    key.open = new Change(key, Optional.empty());
    return key.open;
  }

  /** Compares the result of a read with what the key may hold; empty if it is right. */
  Optional<WrongBallast> check(Key key, @Nullable Object found, BallastCall read) {
    Change last = key.acknowledged;
    if ((last == null ? found == null : last.explains(found))
        || (key.open != null && key.open.explains(found))) {
      return Optional.empty();
    }
    key.wasWrong = true;
    Optional<Change> source = source(key, found);
    boolean wasRefused = source.filter(write -> write.call.outcome() == Op.Type.FAIL).isPresent();
    String origin =
        source
            .map(write ->
                wasRefused ? ", which " + write.call.node() + " had refused" : ", an older value")
            .orElse(found == null ? "" : ", which nobody wrote there");
    String sentence =
        String.format(
            Locale.ROOT,
            "at %.1f s, %s returned %s%s; %s.",
            read.to() / 1e9,
            read.node(),
            BallastValue.describe(found),
            origin,
            last == null
                ? "no write was acknowledged"
                : last.call.node() + " had acknowledged " + last.describe());
    List<Depth.Answer> answers = new ArrayList<>();
    Optional.ofNullable(last).ifPresent(it -> answers.add(it.answer()));
    answers.add(
        new Depth.Answer(
            read.to(), "read of ballast at " + read.node() + ": " + BallastValue.describe(found)));
    boolean isDamaged = found != null && source.isEmpty();
    Rule rule = isDamaged ? Rule.DAMAGED : wasRefused ? Rule.REFUSED : Rule.LOST;
    List<Change> changes =
        Stream.concat(source.stream(), Stream.ofNullable(last))
            .sorted(Comparator.comparingLong(change -> change.call.from()))
            .toList();
    return Optional.of(
        new WrongBallast(
            rule, key.number, changes, read, BallastValue.abbreviate(found), sentence, answers));
  }

  private Optional<Change> source(Key key, @Nullable Object found) {
    int version = found == null ? 0 : BallastValue.versionOf(found).orElse(0);
    return version < 1 || version > writes.size()
        ? Optional.empty()
        : Optional.of(writes.get(version - 1))
            .filter(write -> write.key.number == key.number && write.explains(found));
  }
}
