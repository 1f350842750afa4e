package minos.check.search;

import static minos.check.search.ConfigurationBits.allOnes;
import static minos.check.search.ConfigurationBits.clear;
import static minos.check.search.ConfigurationBits.isSet;
import static minos.check.search.ConfigurationBits.set;

import java.util.Objects;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import org.jspecify.annotations.Nullable;

/**
 * The moves that a search can make from a configuration. A configuration is an array of longs:
 *
 * <ul>
 *   <li>the state;
 *   <li>a bit per open call that is <em>settled</em> (allowed to return);
 *   <li>a bit per open write that is <em>used</em> (linearized);
 *   <li>a bit per used <em>crashed</em> call (one of unknown outcome);
 *   <li>if paths are recorded, its node in {@link SearchPaths}.
 * </ul>
 *
 * <p>Linearizing a write settles all other open writes, since each could have taken effect just
 * before that write and been overwritten unread. A settled write can still be linearized until it
 * returns.
 *
 * <p>A user-defined model does not declare its reads, so a call that is probably a read is settled
 * once it would leave the state unchanged. It too can still be linearized later: put(1) is a no-op
 * in state 1, but not in state 2.
 *
 * <p>Identical calls form a <em>kind</em>. A parameter {@code i} is an index into {@link
 * OpenCalls}. An event's <em>rank</em> is its position among the events. This file is long because
 * it hides the bit layout.
 */
final class SearchMoves {
  /** The word offset of the bits of settled calls. */
  private static final int SETTLED_OFFSET = 1;

  private final Calls calls;
  private final StateTransitions transitions;
  private final OpenCalls open;
  private final CrashedCalls crashed;

  /** The word offset of the bits of used open writes. */
  private final int usedWritesOffset;

  /** The word offset of the bits of used calls of unknown outcome. */
  private final int usedCrashesOffset;

  private final int wordCount;
  private final SearchOptimizations optimizations;
  private final boolean[] isWriteKind;
  private final boolean[] isEagerRead;

  /** For each kind, whether a settled call may still be linearized. */
  private final boolean[] mayApplyAfterSettling;

  private final ValueNeeds valueNeeds;

  private final @Nullable SearchPaths paths;

  private int nextReturnRank;

  /**
   * Creates the moves for a whole history or its last segment.
   *
   * @param paths records the path to each configuration; null if no order is needed
   */
  SearchMoves(
      Calls calls,
      StateTransitions transitions,
      @Nullable SearchPaths paths,
      SearchOptimizations optimizations) {
    this(calls, transitions, paths, optimizations, /* hasLaterCalls= */ false);
  }

  /**
   * Computes the bit layout.
   *
   * @param hasLaterCalls whether the history continues after these calls
   */
  SearchMoves(
      Calls calls,
      StateTransitions transitions,
      @Nullable SearchPaths paths,
      SearchOptimizations optimizations,
      boolean hasLaterCalls) {
    this.optimizations = optimizations;
    this.calls = calls;
    this.transitions = transitions;
    crashed = new CrashedCalls(calls, transitions, optimizations.crashPruning(), hasLaterCalls);
    isWriteKind = new boolean[calls.kindCount()];
    mayApplyAfterSettling = new boolean[calls.kindCount()];
    boolean needsUsedBits = false;
    valueNeeds = new ValueNeeds(calls, transitions);
    for (int kind = 0; optimizations.settling() && kind < isWriteKind.length; kind++) {
      isWriteKind[kind] = transitions.isBlindWrite(kind);
      mayApplyAfterSettling[kind] =
          isWriteKind[kind] || (transitions.isCustomModel() && !transitions.onlyReads(kind));
      needsUsedBits |= mayApplyAfterSettling[kind];
    }
    // One configuration dominates another only if they agree on all calls of these kinds.
    boolean[] needsExactMatch = new boolean[isWriteKind.length];
    isEagerRead = new boolean[isWriteKind.length];
    for (int kind = 0; kind < needsExactMatch.length; kind++) {
      isEagerRead[kind] = optimizations.eagerReads() && transitions.onlyReads(kind);
      needsExactMatch[kind] = !mayApplyAfterSettling[kind] && !transitions.onlyReads(kind);
    }
    open = new OpenCalls(calls, needsExactMatch);
    usedWritesOffset = SETTLED_OFFSET + open.wordCount();
    usedCrashesOffset = needsUsedBits ? usedWritesOffset + open.wordCount() : usedWritesOffset;
    wordCount = usedCrashesOffset + crashed.wordCount();
    this.paths = paths;
  }

  SearchConfigurationSet newConfigurationSet() {
    int pathWords = paths == null ? 0 : 1;
    return optimizations.dominance()
        ? new SearchConfigurationSet(open.exactMask(), wordCount - usedWritesOffset, pathWords)
        : new SearchConfigurationSet(allOnes(wordCount - 1), /* usedWords= */ 0, pathWords);
  }

  boolean isWrite(int call) {
    return isWriteKind[calls.kind()[call]];
  }

  /** Returns the calls that led to a configuration, in order. */
  int[] orderLeadingTo(long[] configuration) {
    long pathNode = configuration[wordCount];
    return Objects.requireNonNull(paths).order(pathNode, calls, this::isWrite);
  }

  long estimatedBytes() {
    return transitions.estimatedBytes() + (paths == null ? 0 : paths.bytes());
  }

  private void extendPath(long[] configuration, int call) {
    if (paths != null) {
      configuration[wordCount] = paths.addChild(configuration[wordCount], call, nextReturnRank);
    }
  }

  Calls calls() {
    return calls;
  }

  StateTransitions transitions() {
    return transitions;
  }

  OpenCalls openCalls() {
    return open;
  }

  CrashedCalls crashedCalls() {
    return crashed;
  }

  long[] initialConfiguration() {
    long[] configuration = new long[wordCount + (paths == null ? 0 : 1)];
    configuration[0] = transitions.initial();
    return configuration;
  }

  void markSettled(long[] configuration, int call) {
    set(configuration, SETTLED_OFFSET, open.slotOfCall(call));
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
    return crashed.bit(call) >= 0 && isSet(configuration, usedCrashesOffset, crashed.bit(call));
  }

  static int state(long[] configuration) {
    return (int) configuration[0];
  }

  /** The number of open writes and calls of unknown outcome that a configuration has used up. */
  int useCount(long[] configuration) {
    int count = 0;
    for (int word = usedWritesOffset; word < wordCount; word++) {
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

  /** Undoes the events from {@code from - 1} back to {@code to}, which must be a return. */
  void rewind(int from, int to) {
    for (int at = from - 1; at >= to; at--) {
      int call = calls.callAt(at);
      if (calls.isReturnAt(at)) {
        open.addFirst(call);
      } else if (calls.isCrashed(call)) {
        crashed.undoInvoke(call, calls.kind()[call]);
      } else {
        open.remove(call);
      }
    }
    nextReturnRank = calls.returned()[calls.callAt(to)];
    crashed.undoRetirementsAfter(nextReturnRank);
  }

  void prepareReturn(int call) {
    nextReturnRank = calls.returned()[call];
    crashed.retireBefore(nextReturnRank);
    crashed.selectCandidates(transitions, open);
  }

  /** Marks unneeded crashed calls as used, and linearizes all reads that are legal now. */
  void normalize(long[] configuration) {
    if (crashed.hasRetired()) {
      crashed.markRetired(configuration, usedCrashesOffset);
      if (paths == null) { // A path names the very calls that were used.
        crashed.spares().normalize(configuration, usedCrashesOffset);
      }
    }
    linearizeReads(configuration);
  }

  /** Whether calls of this kind are linearized as soon as they are legal. */
  boolean isEagerRead(int kind) {
    return isEagerRead[kind];
  }

  /** Whether a call is legal and leaves the state unchanged. */
  private boolean actsAsRead(int state, int kind) {
    if (isEagerRead(kind)) {
      return transitions.step(state, kind) != StateTransitions.ILLEGAL;
    }
    return mayApplyAfterSettling[kind]
        && transitions.isLikelyRead(kind)
        && transitions.step(state, kind) == state;
  }

  /** Prefetches the transitions for likely reads and for the first update to be tried. */
  private void prefetch(long[] configuration) {
    int firstUpdate = firstUnsettledUpdate(configuration);
    transitions.prefetch(
        state(configuration),
        open.size(),
        i -> {
          boolean isNeeded = i == firstUpdate || transitions.isLikelyRead(open.kind(i));
          return isNeeded && !isSettled(configuration, open.slot(i)) ? open.kind(i) : -1;
        });
  }

  private int firstUnsettledUpdate(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      if (!isSettled(configuration, open.slot(i)) && !transitions.isLikelyRead(open.kind(i))) {
        return i;
      }
    }
    return -1;
  }

  private void linearizeReads(long[] configuration) {
    if (transitions.isCustomModel()) {
      prefetch(configuration);
    }
    for (int i = 0; i < open.size(); i++) {
      int kind = open.kind(i);
      if ((isEagerRead[kind] || mayApplyAfterSettling[kind])
          && !isWriteKind[kind]
          && !isSettled(configuration, open.slot(i))
          && actsAsRead(state(configuration), kind)) {
        set(configuration, SETTLED_OFFSET, open.slot(i));
        extendPath(configuration, open.call(i));
      }
    }
  }

  /** Whether the returning call is settled. */
  boolean mayReturn(long[] configuration) {
    return isSettled(configuration, open.slot(OpenCalls.RETURNING));
  }

  boolean isSettled(long[] configuration, int slot) {
    return isSet(configuration, SETTLED_OFFSET, slot);
  }

  /** Whether the returning call is a write that can still be linearized. */
  boolean canLinearizeReturningWrite(long[] configuration) {
    return mayApplyAfterSettling[open.kind(OpenCalls.RETURNING)]
        && !isSet(configuration, usedWritesOffset, open.slot(OpenCalls.RETURNING));
  }

  /** Whether a later call may depend on the returning write. */
  boolean isReturningWriteNeeded(long[] configuration) {
    return valueNeeds.isWriteNeeded(
        open.kind(OpenCalls.RETURNING), state(configuration), nextReturnRank);
  }

  /** The kind of a spare write that an open call needs now; -1 if there is none. */
  int neededSpareKind(long[] configuration) {
    return valueNeeds.mustReplaceValue(this, configuration)
        ? crashed.spareKind(configuration, usedCrashesOffset)
        : -1;
  }

  /** Clears the returning call's bits, which frees its slot. */
  void applyReturn(long[] configuration) {
    int slot = open.slot(OpenCalls.RETURNING);
    clear(configuration, SETTLED_OFFSET, slot);
    boolean hasUsedWriteBits = usedCrashesOffset > usedWritesOffset;
    if (hasUsedWriteBits) {
      clear(configuration, usedWritesOffset, slot);
    }
  }

  /** Whether the open call has not taken effect yet. */
  boolean isPending(long[] configuration, int i) {
    int offset = mayApplyAfterSettling[open.kind(i)] ? usedWritesOffset : SETTLED_OFFSET;
    return !isSet(configuration, offset, open.slot(i));
  }

  /** Whether the open call is the next of its kind to take effect. */
  boolean isNextAmongIdenticalCalls(long[] configuration, int i) {
    int previousSlot = optimizations.symmetry() ? open.previousSlotOfKind(i) : -1;
    return isPending(configuration, i)
        && isAbsentOrLinearized(configuration, open.kind(i), previousSlot);
  }

  /** Whether there is no slot (-1), or the call in it has taken effect. */
  private boolean isAbsentOrLinearized(long[] configuration, int kind, int slot) {
    int offset = isWriteKind[kind] ? usedWritesOffset : SETTLED_OFFSET;
    return slot < 0 || isSet(configuration, offset, slot);
  }

  boolean hasUnusedCrashed(long[] configuration, int kind) {
    return crashed.nextUnusedBit(kind, configuration, usedCrashesOffset) >= 0;
  }

  /**
   * Whether a crashed call of this kind can be linearized now. Open calls of the same kind go
   * first.
   */
  boolean canLinearizeCrashed(long[] configuration, int kind) {
    int previousSlot = optimizations.symmetry() ? open.lastSlotOfKind(kind) : -1;
    return isAbsentOrLinearized(configuration, kind, previousSlot)
        && hasUnusedCrashed(configuration, kind);
  }

  /** Linearizes the open call, which leads to the given state. */
  void linearize(long[] configuration, int i, int state) {
    configuration[0] = state;
    extendPath(configuration, open.call(i));
    if (isWriteKind[open.kind(i)]) {
      settleWrites(configuration);
    }
    markLinearized(configuration, open.call(i));
    linearizeReads(configuration);
  }

  void markLinearized(long[] configuration, int call) {
    markSettled(configuration, call);
    if (mayApplyAfterSettling(call)) {
      set(configuration, usedWritesOffset, open.slotOfCall(call));
    }
  }

  /** Linearizes a call of unknown outcome, which leads to the given state. */
  void linearizeCrashed(long[] configuration, int kind, int state) {
    int bit = crashed.nextUnusedBit(kind, configuration, usedCrashesOffset);
    configuration[0] = state;
    set(configuration, usedCrashesOffset, bit);
    extendPath(configuration, crashed.call(bit));
    if (isWriteKind[kind]) {
      settleWrites(configuration);
    }
    linearizeReads(configuration);
  }

  private void settleWrites(long[] configuration) {
    for (int i = 0; i < open.size(); i++) {
      if (isWriteKind[open.kind(i)]) {
        set(configuration, SETTLED_OFFSET, open.slot(i));
      }
    }
  }

  /**
   * Which values a register's calls need to find, and which they need to see replaced. A rank is
   * the position of an event in the object's history.
   */
  private static final class ValueNeeds {
    /** Null if the object is no register. */
    private final @Nullable RegisterTransitions register;

    private final int[] lastReadRankByValue;
    private final int[] lastExcludedRankByValue;

    ValueNeeds(Calls calls, StateTransitions transitions) {
      register = transitions instanceof RegisterTransitions it ? it : null;
      lastReadRankByValue = register == null ? new int[0] : register.lastNeededRanks(calls);
      lastExcludedRankByValue = register == null ? new int[0] : register.lastExcludedRanks(calls);
    }

    /** Whether a call after this rank may read the written value, or excludes the current one. */
    boolean isWriteNeeded(int kind, int state, int rank) {
      return register == null
          || lastReadRankByValue[register.writtenValue(kind)] > rank
          || lastExcludedRankByValue[state] > rank;
    }

    /** Whether an open call that has not taken effect excludes the current value. */
    boolean mustReplaceValue(SearchMoves moves, long[] configuration) {
      int state = SearchMoves.state(configuration);
      if (register == null || lastExcludedRankByValue[state] < 0) {
        return false;
      }
      OpenCalls open = moves.openCalls();
      for (int i = 0; i < open.size(); i++) {
        if (register.excluded(open.kind(i)) == state && moves.isPending(configuration, i)) {
          return true;
        }
      }
      return false;
    }
  }
}
