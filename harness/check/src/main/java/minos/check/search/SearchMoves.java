package minos.check.search;

import static minos.check.search.ConfigurationBits.all;
import static minos.check.search.ConfigurationBits.clear;
import static minos.check.search.ConfigurationBits.has;
import static minos.check.search.ConfigurationBits.set;

import java.util.Objects;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a search can take from a configuration. A configuration is an array of longs:
 *
 * <ul>
 *   <li>the state;
 *   <li>bits of the open calls that are settled, that is, may return;
 *   <li>bits of the open writes that are used up;
 *   <li>bits of the calls of unknown outcome that are used up.
 * </ul>
 *
 * <p>Other writes may have happened just before a write without anybody reading their values. So
 * once a write is done, all open writes are settled: each may return, and until it does, it may
 * still be done.
 *
 * <p>A user's model does not say which calls only read. There a call is settled as soon as it would
 * leave the state alone, and like a write it may still be done until it returns: a put of the
 * present value changes other states.
 *
 * <p>This file is long because only here it is known which bit stands where, and most steps change
 * several parts at once.
 */
final class SearchMoves {

  private final Calls calls;
  private final StateTransitions steps;
  private final OpenCalls open;
  private final CrashedCalls crashed;

  /**
   * The index, within a configuration, of the first long with the bits of open writes that are used
   * up.
   */
  private final int gone;

  /**
   * The index, within a configuration, of the first long with the bits of calls of unknown outcome
   * that are used up.
   */
  private final int used;

  private final int words;
  private final SearchOptimizations reductions;
  private final boolean[] writes;

  /** For each kind, whether such a call may still be done once it is settled. */
  private final boolean[] outlastsSettling;

  /** For each value, the rank of the last event at which a call may need to find it. */
  private final int[] needed;

  private final @Nullable SearchPaths trail;

  /** Rank of the next return. */
  private int rank;

  /**
   * @param trail of all configurations; null if no order is asked for
   */
  SearchMoves(
      Calls calls,
      StateTransitions steps,
      @Nullable SearchPaths trail,
      SearchOptimizations reductions) {
    this(calls, steps, trail, reductions, false);
  }

  /**
   * @param goesOn whether further calls follow that are not known yet
   */
  SearchMoves(
      Calls calls,
      StateTransitions steps,
      @Nullable SearchPaths trail,
      SearchOptimizations reductions,
      boolean goesOn) {
    this.reductions = reductions;
    this.calls = calls;
    this.steps = steps;
    crashed = new CrashedCalls(calls, steps, reductions.uselessCrashes(), goesOn);
    writes = new boolean[calls.kinds()];
    outlastsSettling = new boolean[calls.kinds()];
    boolean any = false;
    needed = steps instanceof RegisterTransitions all ? all.lastNeeded(calls) : new int[0];
    for (int kind = 0; reductions.settling() && kind < writes.length; kind++) {
      writes[kind] = steps.overwrites(kind);
      outlastsSettling[kind] = writes[kind] || (steps.isOpaque() && !steps.onlyReads(kind));
      any |= outlastsSettling[kind];
    }
    boolean[] changes = new boolean[writes.length];
    for (int kind = 0; kind < changes.length; kind++) {
      changes[kind] = !outlastsSettling[kind] && !steps.onlyReads(kind);
    }
    open = new OpenCalls(calls, changes);
    gone = 1 + open.words();
    used = any ? gone + open.words() : gone;
    words = used + crashed.words();
    this.trail = trail;
  }

  /** Creates an empty set of configurations. */
  SearchConfigurationSet configurations() {
    int notes = trail == null ? 0 : 1;
    return reductions.dominance()
        ? new SearchConfigurationSet(open.exact(), words - gone, notes)
        : new SearchConfigurationSet(all(words - 1), 0, notes);
  }

  boolean isWrite(int call) {
    return writes[calls.kind()[call]];
  }

  /** Returns the calls that led to a configuration, in order. */
  int[] order(long[] configuration) {
    SearchPaths known = Objects.requireNonNull(trail);
    return known.order(configuration[words], calls, this::isWrite);
  }

  long bytes() {
    return steps.bytes() + (trail == null ? 0 : trail.bytes());
  }

  private void note(long[] configuration, int call) {
    if (trail != null) {
      configuration[words] = trail.after(configuration[words], call, rank);
    }
  }

  Calls calls() {
    return calls;
  }

  StateTransitions steps() {
    return steps;
  }

  OpenCalls open() {
    return open;
  }

  CrashedCalls crashed() {
    return crashed;
  }

  long[] initial() {
    long[] configuration = new long[words + (trail == null ? 0 : 1)];
    configuration[0] = steps.initial();
    return configuration;
  }

  void markSettled(long[] configuration, int call) {
    set(configuration, 1, open.slotOfCall(call));
  }

  /** Whether a call may still take effect once it is settled. */
  boolean outlastsSettling(int call) {
    return outlastsSettling[calls.kind()[call]];
  }

  /** Marks a call of unknown outcome as used up, unless the search ignores it. */
  void markCrashedUsed(long[] configuration, int call) {
    if (crashed.bit(call) >= 0) {
      set(configuration, used, crashed.bit(call));
    }
  }

  boolean isCrashedUsed(long[] configuration, int call) {
    return crashed.bit(call) >= 0 && has(configuration, used, crashed.bit(call));
  }

  static int state(long[] configuration) {
    return (int) configuration[0];
  }

  /** The number of calls of unknown outcome that a configuration has used. */
  int useCount(long[] configuration) {
    int count = 0;
    for (int word = gone; word < words; word++) {
      count += Long.bitCount(configuration[word]);
    }
    return count;
  }

  void begin(int call) {
    if (calls.isCrashed(call)) {
      crashed.invoke(call, calls.kind()[call]);
    } else {
      open.add(call);
    }
  }

  /** Undoes the events from one position down to the return at an earlier one. */
  void rewind(int from, int to) {
    for (int at = from - 1; at >= to; at--) {
      int call = calls.events()[at] >> 1;
      if ((calls.events()[at] & 1) == 1) {
        open.addFirst(call);
      } else if (calls.isCrashed(call)) {
        crashed.undoCrashedCall(call, calls.kind()[call]);
      } else {
        open.remove(call);
      }
    }
    rank = calls.returned()[calls.events()[to] >> 1];
    crashed.retreat(rank);
  }

  /** Prepares for the return of a call. */
  void prepare(int call) {
    rank = calls.returned()[call];
    crashed.advance(rank);
    crashed.choose(steps, open);
  }

  /**
   * Removes calls that can no longer matter from a configuration, and performs all reads that are
   * possible now.
   */
  void normalize(long[] configuration) {
    crashed.markRetired(configuration, used);
    doReads(configuration);
  }

  /** Whether calls of this kind are performed as soon as they are possible. */
  boolean isEager(int kind) {
    return reductions.eagerReads() && steps.onlyReads(kind);
  }

  /** Whether a call is possible, and leaves the state alone. */
  private boolean readsNow(int state, int kind) {
    return isEager(kind)
        ? steps.step(state, kind) != StateTransitions.ILLEGAL
        : outlastsSettling[kind] && steps.step(state, kind) == state;
  }

  private void doReads(long[] configuration) {
    if (steps.isOpaque()) {
      steps.prefetch(
          state(configuration),
          open.size(),
          i -> isSettled(configuration, open.slot(i)) ? -1 : open.kind(i));
    }
    for (int i = 0; i < open.size(); i++) {
      int slot = open.slot(i);
      if (!writes[open.kind(i)]
          && !has(configuration, 1, slot)
          && readsNow(state(configuration), open.kind(i))) {
        set(configuration, 1, slot);
        note(configuration, open.call(i));
      }
    }
  }

  /** Whether the next call to return may return in this configuration. */
  boolean mayReturn(long[] configuration) {
    return has(configuration, 1, open.slot(0));
  }

  boolean isSettled(long[] configuration, int slot) {
    return has(configuration, 1, slot);
  }

  /** Whether the next call to return is a write that may still take effect. */
  boolean mayStillBeDone(long[] configuration) {
    return outlastsSettling[open.kind(0)] && !has(configuration, gone, open.slot(0));
  }

  /** Whether a later call may need the value that the next call to return writes. */
  boolean isNeeded() {
    return !(steps instanceof RegisterTransitions values)
        || needed[values.left(open.kind(0))] > rank;
  }

  /** Lets the call return. */
  void settle(long[] configuration) {
    int slot = open.slot(0);
    clear(configuration, 1, slot);
    if (used > gone) {
      clear(configuration, gone, slot);
    }
  }

  /** Whether the open call has not taken effect yet. */
  boolean isLeft(long[] configuration, int i) {
    return !has(configuration, outlastsSettling[open.kind(i)] ? gone : 1, open.slot(i));
  }

  /** Whether the open call is the next of its kind to take effect. */
  boolean isNext(long[] configuration, int i) {
    int twin = reductions.symmetry() ? open.twin(i) : -1;
    return isLeft(configuration, i)
        && (twin < 0 || has(configuration, writes[open.kind(i)] ? gone : 1, twin));
  }

  boolean hasCrashed(long[] configuration, int kind) {
    return crashed.unused(kind, configuration, used) >= 0;
  }

  /**
   * Whether a call of unknown outcome may take effect next, and no open call of the same kind must
   * come first.
   */
  boolean isNextCrashed(long[] configuration, int kind) {
    int twin = reductions.symmetry() ? open.lastOfKind(kind) : -1;
    return (twin < 0 || has(configuration, writes[kind] ? gone : 1, twin))
        && crashed.unused(kind, configuration, used) >= 0;
  }

  /** Performs the open call, which leaves a new state. */
  void take(long[] configuration, int i, int state) {
    configuration[0] = state;
    note(configuration, open.call(i));
    if (writes[open.kind(i)]) {
      settleWrites(configuration);
    }
    markDone(configuration, open.call(i));
    doReads(configuration);
  }

  /** Marks an open call as done. */
  void markDone(long[] configuration, int call) {
    set(configuration, 1, open.slotOfCall(call));
    if (outlastsSettling[calls.kind()[call]]) {
      set(configuration, gone, open.slotOfCall(call));
    }
  }

  /** Performs a call of unknown outcome, which leaves a new state. */
  void takeCrashed(long[] configuration, int kind, int state) {
    int bit = crashed.unused(kind, configuration, used);
    configuration[0] = state;
    set(configuration, used, bit);
    note(configuration, crashed.call(bit));
    if (writes[kind]) {
      settleWrites(configuration);
    }
    doReads(configuration);
  }

  private void settleWrites(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      if (writes[open.kind(i)]) {
        set(configuration, 1, open.slot(i));
      }
    }
  }
}
