package minos.check.special.register;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.RegisterCalls;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks registers whose written values are unique and differ from the initial value. Takes linear
 * time at any concurrency (Gibbons and Korach, Testing Shared Memories, 1997, with the zones of
 * Golab, Li and Shah, 2011; extended to compare-and-set and unknown outcomes).
 *
 * <p>Compare-and-set links values into chains; see {@link ValueChainBuilder}. A chain's calls are
 * adjacent in any linearization. Let R be a chain's first return, and I its last invocation.
 *
 * <ul>
 *   <li>If R &lt; I, then [R, I] is a <em>forward zone</em>: the register holds the chain's values
 *       throughout.
 *   <li>Otherwise [I, R] is a <em>backward zone</em>: the whole chain can take effect at any one
 *       moment in it.
 * </ul>
 *
 * <p>Forward zones must not overlap, and no backward zone may lie inside a forward zone. This is
 * also sufficient: order the forward zones by time, and put each backward zone in a gap.
 */
public final class ZoneCheck {
  private static final int NONE = -1;

  private static final int NO_CHAIN = SpecializedAlgorithm.NO_CALL;

  private final ReadsFromRelation readsFrom;
  private final ValueChainBuilder chains;

  /** For each event, the chain whose zone begins there. */
  private final int[] zoneAt;

  private ZoneCheck(ReadsFromRelation readsFrom) {
    this.readsFrom = readsFrom;
    chains = new ValueChainBuilder(readsFrom);
    zoneAt = new int[readsFrom.calls.events().length];
  }

  /**
   * Creates the check; empty if some value is written more than once, or if the initial value is
   * written.
   */
  public static Optional<ZoneCheck> of(RegisterCalls registerCalls) {
    return ReadsFromRelation.of(registerCalls).map(ZoneCheck::new);
  }

  /** Returns calls that contradict each other; empty if the calls are linearizable. */
  public Optional<BitSet> contradiction() {
    // Include all real events, but not the "return" at NEVER of a call of unknown outcome.
    return contradiction(Calls.NEVER - 1);
  }

  /**
   * Returns calls that contradict each other within a prefix of the object's events.
   *
   * @param lastRank the position (rank) of the prefix's last event
   */
  Optional<BitSet> contradiction(int lastRank) {
    return readsFrom
        .indexReadsAndFindInvalid(lastRank)
        .or(chains::buildAndFindContradiction)
        .or(this::findZoneConflict);
  }

  private Optional<BitSet> findZoneConflict() {
    List<ValueChain> all = chains.all();
    Arrays.fill(zoneAt, NONE);
    for (int i = 1; i < all.size(); i++) {
      zoneAt[Math.min(all.get(i).firstReturn(), all.get(i).lastInvocation())] = i;
    }
    // Sweep through time. The initial value's chain is the first forward zone.
    ValueChain lastForward = all.getFirst();
    for (int rank = 0; rank < zoneAt.length; rank++) {
      if (zoneAt[rank] != NONE) {
        ValueChain chain = all.get(zoneAt[rank]);
        int forwardEnd = lastForward.lastInvocation();
        boolean isForward = chain.firstReturn() < chain.lastInvocation();
        boolean beginsInside = rank < forwardEnd;
        boolean isBackwardEndingInside = !isForward && chain.firstReturn() < forwardEnd;
        if (beginsInside && (isForward || isBackwardEndingInside)) {
          return Optional.of(
              readsFrom.withDependencies(
                  lastForward.firstReturnedCall(),
                  lastForward.lastInvokedCall(),
                  chain.firstReturnedCall(),
                  chain.lastInvokedCall()));
        }
        if (isForward) {
          lastForward = chain;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A linearization of a prefix of the events, which must have no contradiction.
   *
   * @param lastRank the position of the prefix's last event
   */
  public int[] order(int lastRank) {
    if (contradiction(lastRank).isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    ChainLinearization linearization =
        new ChainLinearization(readsFrom, readsFrom.expected, readsFrom.written);
    for (ValueChain chain : chains.all()) {

      linearization.startChain(chain.firstReturn(), chain.lastInvocation());
      linearization.addAll(chain, chains);
    }
    return linearization.order();
  }

  /**
   * The register's possible values just before a return, except unread values of indeterminate
   * writes. Requires that there is no earlier contradiction.
   *
   * @param call the returning call, not yet linearized
   */
  BitSet possibleValuesAt(int call) {
    if (contradiction(readsFrom.calls.returned()[call] - 1).isPresent()) {
      throw new IllegalStateException("the calls before call " + call + " contradict each other");
    }
    BitSet possible = possibleFinalValues();
    addOpenWrites(possible, call);
    return possible;
  }

  /**
   * The calls of unknown outcome that certainly took effect, because another call read what they
   * wrote.
   */
  public BitSet observedCrashedCalls() {
    BitSet proven = new BitSet();
    for (int call = 0; call < readsFrom.calls.size(); call++) {
      proven.set(call, readsFrom.calls.isCrashed(call) && readsFrom.tookEffect(call));
    }
    return proven;
  }

  /** The register's possible final values; requires that there is no contradiction. */
  public BitSet possibleFinalValues() {
    return chains.possibleFinalValues();
  }

  /** Adds the values that open calls, other than the returning one, could write next. */
  private void addOpenWrites(BitSet possible, int returningCall) {
    int[] expected = readsFrom.expected;
    int[] written = readsFrom.written;
    int invokedCount = readsFrom.invokedCount();
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int call = 0; call < invokedCount; call++) {
        if (call == returningCall || !isOpenUnreadWrite(call)) {
          continue;
        }
        boolean canApply = expected[call] == ANY || possible.get(expected[call]);
        if (canApply && !possible.get(written[call])) {
          possible.set(written[call]);
          changed = true;
        }
      }
    }
  }

  private boolean isOpenUnreadWrite(int call) {
    int value = readsFrom.written[call];
    // returnedAt is also NEVER for a call that returns only after the checked prefix.
    boolean isOpen = readsFrom.returnedAt(call) == Calls.NEVER && !readsFrom.calls.isCrashed(call);
    boolean writes = value != ANY;
    return writes && isOpen && readsFrom.provingReadByValue[value] == NONE;
  }

  /**
   * The calls that no later call can depend on; requires that there is no contradiction. A chain is
   * discardable once its calls have returned and no call can extend it.
   *
   * @param rank the first event position at which future calls may begin or return
   */
  public BitSet discardable(int rank) {
    Calls calls = readsFrom.calls;
    int[] chainOf = chainOfEachCall();
    boolean[] isChainDiscardable = overwrittenChains(rank);
    for (int call = 0; call < calls.size(); call++) {
      boolean returnsLater = !calls.isCrashed(call) && calls.returned()[call] >= rank;
      if (chainOf[call] != NO_CHAIN && returnsLater) {
        isChainDiscardable[chainOf[call]] = false;
      }
    }
    BitSet discardable = new BitSet();
    for (int call = 0; call < calls.size(); call++) {
      boolean isNoOp = readsFrom.expected[call] == ANY && readsFrom.written[call] == ANY;
      discardable.set(
          call,
          chainOf[call] == NO_CHAIN
              ? isNoOp && calls.returned()[call] < rank
              : isChainDiscardable[chainOf[call]]);
    }
    return discardable;
  }

  /**
   * For each chain, whether it was overwritten before the given rank. Of the chains with a return
   * before that rank, the "latest" is the one with the last invocation. Discarding an overwritten
   * chain loses no violation: a later call that reads from it would contradict the latest chain,
   * which is kept. Nor can the two chains conflict, since the latest chain's last invocation
   * follows the overwritten chain's first return.
   */
  private boolean[] overwrittenChains(int rank) {
    List<ValueChain> all = chains.all();
    int latestInvocation =
        all.stream()
            .filter(chain -> chain.firstReturn() < rank)
            .mapToInt(ValueChain::lastInvocation)
            .reduce(ValueChain.BEFORE_ALL, Math::max);
    boolean[] isOverwritten = new boolean[all.size()];
    for (int i = 0; i < isOverwritten.length; i++) {
      boolean isLatestChain = all.get(i).lastInvocation() == latestInvocation;
      isOverwritten[i] = !isLatestChain && all.get(i).firstReturn() < latestInvocation;
    }
    return isOverwritten;
  }

  /** The chain of each call. An unapplied CAS maps to the chain of its expected value. */
  private int[] chainOfEachCall() {
    int[] chainByValue = new int[readsFrom.writerByValue.length];
    Arrays.fill(chainByValue, NO_CHAIN);
    for (int i = 0; i < chains.all().size(); i++) {
      int chainIndex = i;
      chainByValue[chains.all().get(i).firstValue()] = chainIndex;
      chains
          .casCalls(chains.all().get(i))
          .forEach(cas -> chainByValue[readsFrom.written[cas]] = chainIndex);
    }
    int[] chainByCall = new int[readsFrom.calls.size()];
    for (int call = 0; call < chainByCall.length; call++) {
      int written = readsFrom.written[call];
      boolean wasWriteApplied = written != ANY && chainByValue[written] != NO_CHAIN;
      int value = wasWriteApplied ? written : readsFrom.expected[call];
      chainByCall[call] = value == ANY ? NO_CHAIN : chainByValue[value];
    }
    return chainByCall;
  }
}
