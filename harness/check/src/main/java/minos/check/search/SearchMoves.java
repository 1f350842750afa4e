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
 * The steps that a search can take from a configuration. A call is "done" once it is linearized. A
 * configuration is an array of longs:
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
 * <p>A user's model does not say which calls only read. With such a model a call is settled as soon
 * as it would not change the state. Like a write, it may still be done until it returns: a put of
 * the current value would change a later state.
 *
 * <p>This file is long because only it knows the bit layout, and most steps change several parts at
 * once.
 */
final class SearchMoves {

  private final Calls calls;
  private final StateTransitions transitions;
  private final OpenCalls open;
  private final CrashedCalls crashed;

  /**
   * The index, within a configuration, of the first long with the bits of open writes that are used
   * up.
   */
  private final int usedWritesOffset;

  /**
   * The index, within a configuration, of the first long with the bits of calls of unknown outcome
   * that are used up.
   */
  private final int usedCrashesOffset;

  private final int words;
  private final SearchOptimizations reductions;
  private final boolean[] isWriteKind;

  /** For each kind, whether such a call may still be done once it is settled. */
  private final boolean[] mayApplyAfterSettling;

  /** For each value, the rank of the last event at which a call may need to find it. */
  private final int[] lastNeeded;

  private final @Nullable SearchPaths paths;

  /** Rank of the next return. */
  private int rank;

  /**
   * Creates the moves for calls that end the history.
   *
   * @param paths records the path to each configuration; null if no order is needed
   */
  SearchMoves(
      Calls calls,
      StateTransitions transitions,
      @Nullable SearchPaths paths,
      SearchOptimizations reductions) {
    this(calls, transitions, paths, reductions, false);
  }

  /**
   * Computes the bit layout.
   *
   * @param hasLaterCalls whether further calls follow that are not known yet
   */
  SearchMoves(
      Calls calls,
      StateTransitions transitions,
      @Nullable SearchPaths paths,
      SearchOptimizations reductions,
      boolean hasLaterCalls) {
    this.reductions = reductions;
    this.calls = calls;
    this.transitions = transitions;
    crashed = new CrashedCalls(calls, transitions, reductions.uselessCrashes(), hasLaterCalls);
    isWriteKind = new boolean[calls.kinds()];
    mayApplyAfterSettling = new boolean[calls.kinds()];
    boolean any = false;
    lastNeeded =
        transitions instanceof RegisterTransitions all ? all.lastNeeded(calls) : new int[0];
    for (int kind = 0; reductions.settling() && kind < isWriteKind.length; kind++) {
      isWriteKind[kind] = transitions.overwrites(kind);
      mayApplyAfterSettling[kind] =
          isWriteKind[kind] || (transitions.isOpaque() && !transitions.onlyReads(kind));
      any |= mayApplyAfterSettling[kind];
    }
    boolean[] needsExactMatch = new boolean[isWriteKind.length];
    for (int kind = 0; kind < needsExactMatch.length; kind++) {
      needsExactMatch[kind] = !mayApplyAfterSettling[kind] && !transitions.onlyReads(kind);
    }
    open = new OpenCalls(calls, needsExactMatch);
    usedWritesOffset = 1 + open.words();
    usedCrashesOffset = any ? usedWritesOffset + open.words() : usedWritesOffset;
    words = usedCrashesOffset + crashed.words();
    this.paths = paths;
  }

  /** Creates an empty set of configurations. */
  SearchConfigurationSet newConfigurationSet() {
    int extraWords = paths == null ? 0 : 1;
    return reductions.dominance()
        ? new SearchConfigurationSet(open.exactMask(), words - usedWritesOffset, extraWords)
        : new SearchConfigurationSet(all(words - 1), 0, extraWords);
  }

  boolean isWrite(int call) {
    return isWriteKind[calls.kind()[call]];
  }

  /** Returns the calls that led to a configuration, in order. */
  int[] order(long[] configuration) {
    SearchPaths known = Objects.requireNonNull(paths);
    return known.order(configuration[words], calls, this::isWrite);
  }

  long bytes() {
    return transitions.bytes() + (paths == null ? 0 : paths.bytes());
  }

  private void extendPath(long[] configuration, int call) {
    if (paths != null) {
      configuration[words] = paths.addChild(configuration[words], call, rank);
    }
  }

  Calls calls() {
    return calls;
  }

  StateTransitions transitions() {
    return transitions;
  }

  OpenCalls open() {
    return open;
  }

  CrashedCalls crashed() {
    return crashed;
  }

  long[] initial() {
    long[] configuration = new long[words + (paths == null ? 0 : 1)];
    configuration[0] = transitions.initial();
    return configuration;
  }

  void markSettled(long[] configuration, int call) {
    set(configuration, 1, open.slotOfCall(call));
  }

  /** Whether a call may still take effect once it is settled. */
  boolean mayApplyAfterSettling(int call) {
    return mayApplyAfterSettling[calls.kind()[call]];
  }

  /** Marks a call of unknown outcome as used up, unless the search ignores it. */
  void markCrashedUsed(long[] configuration, int call) {
    if (crashed.bit(call) >= 0) {
      set(configuration, usedCrashesOffset, crashed.bit(call));
    }
  }

  boolean isCrashedUsed(long[] configuration, int call) {
    return crashed.bit(call) >= 0 && has(configuration, usedCrashesOffset, crashed.bit(call));
  }

  static int state(long[] configuration) {
    return (int) configuration[0];
  }

  /** The number of open writes and calls of unknown outcome that a configuration has used up. */
  int useCount(long[] configuration) {
    int count = 0;
    for (int word = usedWritesOffset; word < words; word++) {
      count += Long.bitCount(configuration[word]);
    }
    return count;
  }

  void invoke(int call) {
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
    crashed.rewind(rank);
  }

  /** Prepares for the return of a call. */
  void prepareReturn(int call) {
    rank = calls.returned()[call];
    crashed.advance(rank);
    crashed.selectCandidates(transitions, open);
  }

  /**
   * Removes calls that can no longer matter from a configuration, and performs all reads that are
   * possible now.
   */
  void normalize(long[] configuration) {
    crashed.markRetired(configuration, usedCrashesOffset);
    doReads(configuration);
  }

  /** Whether calls of this kind are performed as soon as they are possible. */
  boolean isEager(int kind) {
    return reductions.eagerReads() && transitions.onlyReads(kind);
  }

  /** Whether a call is possible, and leaves the state alone. */
  private boolean readsNow(int state, int kind) {
    return isEager(kind)
        ? transitions.step(state, kind) != StateTransitions.ILLEGAL
        : mayApplyAfterSettling[kind] && transitions.step(state, kind) == state;
  }

  private void doReads(long[] configuration) {
    if (transitions.isOpaque()) {
      transitions.prefetch(
          state(configuration),
          open.size(),
          i -> isSettled(configuration, open.slot(i)) ? -1 : open.kind(i));
    }
    for (int i = 0; i < open.size(); i++) {
      int slot = open.slot(i);
      if (!isWriteKind[open.kind(i)]
          && !has(configuration, 1, slot)
          && readsNow(state(configuration), open.kind(i))) {
        set(configuration, 1, slot);
        extendPath(configuration, open.call(i));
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
    return mayApplyAfterSettling[open.kind(0)]
        && !has(configuration, usedWritesOffset, open.slot(0));
  }

  /** Whether a later call may need the value that the next call to return writes. */
  boolean isNeeded() {
    return !(transitions instanceof RegisterTransitions values)
        || lastNeeded[values.written(open.kind(0))] > rank;
  }

  /** Lets the call return. */
  void applyReturn(long[] configuration) {
    int slot = open.slot(0);
    clear(configuration, 1, slot);
    if (usedCrashesOffset > usedWritesOffset) {
      clear(configuration, usedWritesOffset, slot);
    }
  }

  /** Whether the open call has not taken effect yet. */
  boolean isPending(long[] configuration, int i) {
    return !has(
        configuration, mayApplyAfterSettling[open.kind(i)] ? usedWritesOffset : 1, open.slot(i));
  }

  /** Whether the open call is the next of its kind to take effect. */
  boolean isNext(long[] configuration, int i) {
    int previousOfKind = reductions.symmetry() ? open.previousOfKind(i) : -1;
    return isPending(configuration, i)
        && (previousOfKind < 0
            || has(
                configuration, isWriteKind[open.kind(i)] ? usedWritesOffset : 1, previousOfKind));
  }

  boolean hasUnusedCrashed(long[] configuration, int kind) {
    return crashed.nextUnusedBit(kind, configuration, usedCrashesOffset) >= 0;
  }

  /**
   * Whether a call of unknown outcome may take effect next, and no open call of the same kind must
   * come first.
   */
  boolean isNextCrashed(long[] configuration, int kind) {
    int previousOfKind = reductions.symmetry() ? open.lastOfKind(kind) : -1;
    return (previousOfKind < 0
            || has(configuration, isWriteKind[kind] ? usedWritesOffset : 1, previousOfKind))
        && crashed.nextUnusedBit(kind, configuration, usedCrashesOffset) >= 0;
  }

  /** Performs the open call, which leaves a new state. */
  void linearize(long[] configuration, int i, int state) {
    configuration[0] = state;
    extendPath(configuration, open.call(i));
    if (isWriteKind[open.kind(i)]) {
      settleWrites(configuration);
    }
    markDone(configuration, open.call(i));
    doReads(configuration);
  }

  /** Marks an open call as done. */
  void markDone(long[] configuration, int call) {
    set(configuration, 1, open.slotOfCall(call));
    if (mayApplyAfterSettling[calls.kind()[call]]) {
      set(configuration, usedWritesOffset, open.slotOfCall(call));
    }
  }

  /** Performs a call of unknown outcome, which leaves a new state. */
  void linearizeCrashed(long[] configuration, int kind, int state) {
    int bit = crashed.nextUnusedBit(kind, configuration, usedCrashesOffset);
    configuration[0] = state;
    set(configuration, usedCrashesOffset, bit);
    extendPath(configuration, crashed.call(bit));
    if (isWriteKind[kind]) {
      settleWrites(configuration);
    }
    doReads(configuration);
  }

  private void settleWrites(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      if (isWriteKind[open.kind(i)]) {
        set(configuration, 1, open.slot(i));
      }
    }
  }
}
