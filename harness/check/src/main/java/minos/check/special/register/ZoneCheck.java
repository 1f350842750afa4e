package minos.check.special.register;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks registers whose written values are all distinct and differ from the initial value. Takes
 * linear time, whatever the concurrency (Gibbons and Korach, Testing Shared Memories, 1997, with
 * the zones of Golab, Li and Shah, 2011; extended to compare-and-set and unknown outcomes).
 *
 * <p>Compare-and-set links values to {@link ValueChainBuilder}. In an order that explains all
 * calls, the calls of a chain are adjacent.
 *
 * <p>Let L be the first return in a chain, and E the last invocation. If L is before E, the object
 * certainly holds the chain's values from L to E (a forward zone), and two such zones must not
 * overlap. Otherwise all calls of the chain are open from E to L (a backward zone) and can take
 * effect together at any moment of it that no forward zone covers; there is none only if a single
 * forward zone covers it all. Conversely, if no two zones conflict, forward zones can be ordered by
 * time, and each backward zone put at a free moment: this order explains all calls.
 */
public final class ZoneCheck {
  private static final int NONE = -1;

  private final ReadsFromRelation values;
  private final ValueChainBuilder chains;

  /** For each event, the chain whose zone begins there. */
  private final int[] zoneAt;

  private ZoneCheck(ReadsFromRelation values) {
    this.values = values;
    chains = new ValueChainBuilder(values);
    zoneAt = new int[values.calls.events().length];
  }

  /**
   * Creates the check; empty if some value is written more than once, or if the initial value is
   * written.
   */
  public static Optional<ZoneCheck> of(RegisterCalls values) {
    return ReadsFromRelation.of(values).map(ZoneCheck::new);
  }

  /** Returns calls that contradict each other; empty if some order explains all. */
  public Optional<BitSet> contradiction() {
    return contradiction(Calls.NEVER - 1);
  }

  /**
   * Returns calls that contradict each other up to an event; later events are not visible.
   *
   * @param last the rank of the event
   */
  Optional<BitSet> contradiction(int last) {
    return values.unfounded(last).or(chains::contradiction).or(this::conflicting);
  }

  private Optional<BitSet> conflicting() {
    List<ValueChain> all = chains.all();
    Arrays.fill(zoneAt, NONE);
    for (int i = 1; i < all.size(); i++) {
      zoneAt[Math.min(all.get(i).firstReturn(), all.get(i).lastBegin())] = i;
    }
    ValueChain forward = all.getFirst();
    for (int rank = 0; rank < zoneAt.length; rank++) {
      if (zoneAt[rank] != NONE) {
        ValueChain chain = all.get(zoneAt[rank]);
        int begin = chain.firstReturn();
        int end = forward.lastBegin();
        boolean isForward = begin < chain.lastBegin();
        if (rank < end && (isForward || begin < end)) {
          return Optional.of(
              values.core(forward.first(), forward.last(), chain.first(), chain.last()));
        }
        if (isForward) {
          forward = chain;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * An order that explains all calls up to an event; to be called only if there is no
   * contradiction.
   *
   * @param last the rank of the event
   */
  public int[] order(int last) {
    if (contradiction(last).isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    int[] left = values.left;
    ChainLinearization order =
        new ChainLinearization(
            values.calls, values.found, left, values.writer.length, values.limit);
    for (ValueChain chain : chains.all()) {
      int head = chain.head();
      order.begin(chain.firstReturn(), chain.lastBegin());
      order.leave(
          head == values.initial ? SpecializedAlgorithm.NO_CALL : values.writer[head], head);
      chains.swaps(chain).forEach(call -> order.leave(call, left[call]));
    }
    return order.order();
  }

  /**
   * The values that the object can have at an event, except those that only calls of unknown
   * outcome may have written and nobody has read. Only without an earlier contradiction.
   *
   * @param call the call that returns at the event and is not done yet
   */
  BitSet possible(int call) {
    if (contradiction(values.calls.returned()[call] - 1).isPresent()) {
      throw new IllegalStateException("the calls before call " + call + " contradict each other");
    }
    BitSet possible = last();
    addOpen(possible, call);
    return possible;
  }

  /**
   * The calls of unknown outcome that certainly took effect, because another call read what they
   * wrote.
   */
  public BitSet proven() {
    BitSet proven = new BitSet();
    for (int call = 0; call < values.calls.size(); call++) {
      proven.set(call, values.calls.isCrashed(call) && values.happened(call));
    }
    return proven;
  }

  /**
   * The values that the object may have after all calls; to be called only if there is no
   * contradiction.
   */
  public BitSet last() {
    return chains.possibleTails();
  }

  /**
   * The calls that no later call can depend on; to be called only if there is no contradiction.
   *
   * @param rank of an event: from it on, calls may begin and return of which nothing is known yet
   */
  public BitSet forgettable(int rank) {
    return new DiscardableRegisterCalls(values, chains).before(rank);
  }

  private void addOpen(BitSet possible, int refused) {
    int[] found = values.found;
    int[] left = values.left;
    int seen = values.seen();
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int call = 0; call < seen; call++) {
        if (left[call] != RegisterTransitions.ANY
            && call != refused
            && values.returned(call) == Calls.NEVER
            && !values.calls.isCrashed(call)
            && !possible.get(left[call])
            && values.proof[left[call]] == NONE
            && (found[call] == RegisterTransitions.ANY || possible.get(found[call]))) {
          possible.set(left[call]);
          changed = true;
        }
      }
    }
  }
}
