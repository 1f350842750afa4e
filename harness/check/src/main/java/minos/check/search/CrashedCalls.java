package minos.check.search;

import java.util.Arrays;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.history.Indices;

/**
 * Tracks the crashed calls (unknown outcome) that may still take effect. Each has a "used" bit in a
 * search configuration. Identical calls form a kind and have adjacent bits in invocation order.
 * Only a kind's first unused call is tried.
 *
 * <p>A kind is retired once no call can need it. Retiring sets all its bits, so configurations that
 * differ only in those bits merge.
 */
final class CrashedCalls {
  private final boolean prunes;
  /** For each call, its "used" bit; -1 if it has none. */
  private final int[] bitOf;
  private final int[] callOf;
  private final int[] firstBit;
  private final int[] invokedByKind;

  /** Kinds that have bits, in order of their last use. */
  private final int[] retirementOrder;

  private final int[] retiresAt;
  private final long[] retiredMask;
  /** Kinds that have an invoked call and are not retired. */
  private final int[] active;

  private final int[] candidates;

  // Each selectCandidates is one round. An entry counts as set if it equals the current round,
  // so these arrays never need clearing.
  private final int[] chosenInRound;
  private final int[] wantedInRound;
  private int retiredCount;
  private int activeCount;
  private int candidateCount;
  private int round;

  /**
   * Assigns a bit to each crashed call that a later call may need.
   *
   * @param prunes whether to drop calls whose value is never needed
   * @param hasLaterCalls whether the history continues, so that any call may still be needed
   */
  CrashedCalls(Calls calls, StateTransitions transitions, boolean prunes, boolean hasLaterCalls) {
    int kinds = calls.kindCount();
    this.prunes = prunes;
    int[] lastUse = lastUse(calls, transitions, /* mayRetire= */ prunes && !hasLaterCalls);
    bitOf = new int[calls.size()];
    IntPredicate mayHelp =
        call ->
            calls.isCrashed(call)
                && !transitions.onlyReads(calls.kind()[call])
                && calls.invoked()[call] < lastUse[calls.kind()[call]];
    Indices.Groups byKind =
        Indices.grouped(calls.size(), kinds, call -> mayHelp.test(call) ? calls.kind()[call] : -1);
    firstBit = byKind.starts();
    callOf = byKind.members();
    Arrays.fill(bitOf, -1);
    for (int bit = 0; bit < callOf.length; bit++) {
      bitOf[callOf[bit]] = bit;
    }
    invokedByKind = new int[kinds];
    active = new int[kinds];
    candidates = new int[kinds];
    chosenInRound = new int[kinds];
    wantedInRound =
        new int[transitions instanceof RegisterTransitions register ? register.valueCount() : 0];
    retiresAt = lastUse;
    int[] withBits = Indices.where(kinds, kind -> firstBit[kind] < firstBit[kind + 1]);
    retirementOrder = Indices.sorted(withBits, kind -> lastUse[kind]);
    retiredMask = new long[Math.ceilDiv(callOf.length, Long.SIZE)];
  }

  /**
   * For each kind, the last event at which a call may need its written value. Only a register's kinds can
   * retire; all others get {@link Calls#NEVER}.
   */
  private static int[] lastUse(Calls calls, StateTransitions transitions, boolean mayRetire) {
    int[] lastUse = new int[calls.kindCount()];
    Arrays.fill(lastUse, Calls.NEVER);
    if (mayRetire && transitions instanceof RegisterTransitions register) {
      int[] needed = register.lastNeededRanks(calls);
      for (int kind = 0; kind < lastUse.length; kind++) {
        int written = register.written(kind);
        lastUse[kind] = written == RegisterTransitions.ANY ? -1 : needed[written];
      }
    }
    return lastUse;
  }

  /** The call that a bit stands for. */
  int call(int bit) {
    return callOf[bit];
  }

  /** The most recently invoked call of a kind. */
  int lastInvoked(int kind) {
    return callOf[firstBit[kind] + invokedByKind[kind] - 1];
  }

  /** The bit that stands for a call; -1 if there is none. */
  int bit(int call) {
    return bitOf[call];
  }

  int wordCount() {
    return retiredMask.length;
  }

  void invoke(int call, int kind) {
    if (bitOf[call] < 0) {
      return;
    }
    invokedByKind[kind]++;
    if (invokedByKind[kind] == 1) {
      active[activeCount++] = kind;
    }
  }

  /** Retires the kinds that no call needs from this event on. */
  void retireBefore(int rank) {
    boolean changed = false;
    while (retiredCount < retirementOrder.length
        && retiresAt[retirementOrder[retiredCount]] < rank) {
      int kind = retirementOrder[retiredCount++];
      for (int bit = firstBit[kind]; bit < firstBit[kind + 1]; bit++) {
        ConfigurationBits.set(retiredMask, /* base= */ 0, bit);
      }
      changed = true;
    }
    if (changed) {
      int kept = 0;
      for (int i = 0; i < activeCount; i++) {
        if (retiresAt[active[i]] >= rank) {
          active[kept++] = active[i];
        }
      }
      activeCount = kept;
    }
  }

  /** Undoes the invocation of a call. */
  void undoInvoke(int call, int kind) {
    if (bitOf[call] < 0) {
      return;
    }
    invokedByKind[kind]--;
    if (invokedByKind[kind] == 0) {
      int kept = 0;
      for (int i = 0; i < activeCount; i++) {
        if (active[i] != kind) {
          active[kept++] = active[i];
        }
      }
      activeCount = kept;
    }
  }

  /** Undoes the retirements made after this event. */
  void rewind(int rank) {
    while (retiredCount > 0 && retiresAt[retirementOrder[retiredCount - 1]] >= rank) {
      int kind = retirementOrder[--retiredCount];
      for (int bit = firstBit[kind]; bit < firstBit[kind + 1]; bit++) {
        ConfigurationBits.clear(retiredMask, /* base= */ 0, bit);
      }
      if (invokedByKind[kind] > 0) {
        active[activeCount++] = kind;
      }
    }
  }

  /** Sets the bits of retired kinds in a configuration. */
  void markRetired(long[] configuration, int base) {
    for (int word = 0; word < retiredMask.length; word++) {
      configuration[base + word] |= retiredMask[word];
    }
  }

  /**
   * Selects the kinds to try before the next return. A kind qualifies if an open call, or another
   * selected kind, expects its written value.
   */
  void selectCandidates(StateTransitions transitions, OpenCalls open) {
    candidateCount = 0;
    if (!prunes || !(transitions instanceof RegisterTransitions register)) {
      System.arraycopy(active, 0, candidates, 0, activeCount);
      candidateCount = activeCount;
      return;
    }
    round++;
    for (int i = 0; i < open.size(); i++) {
      markWanted(register.expected(open.kind(i)));
    }
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int i = 0; i < activeCount; i++) {
        int kind = active[i];
        boolean writesWantedValue = wantedInRound[register.written(kind)] == round;
        if (writesWantedValue && chosenInRound[kind] != round) {
          chosenInRound[kind] = round;
          candidates[candidateCount++] = kind;
          markWanted(register.expected(kind));
          changed = true;
        }
      }
    }
  }

  private void markWanted(int value) {
    if (value != RegisterTransitions.ANY) {
      wantedInRound[value] = round;
    }
  }

  /** The number of kinds that some call may still need. */
  int activeCount() {
    return activeCount;
  }

  int activeKind(int i) {
    return active[i];
  }

  int candidateCount() {
    return candidateCount;
  }

  int candidateKind(int i) {
    return candidates[i];
  }

  /** The next bit of this kind that the configuration has not used; -1 if there is none. */
  int nextUnusedBit(int kind, long[] configuration, int base) {
    int end = firstBit[kind] + invokedByKind[kind];
    for (int bit = firstBit[kind]; bit < end; bit++) {
      if (!ConfigurationBits.isSet(configuration, base, bit)) {
        return bit;
      }
    }
    return -1;
  }
}
