package minos.check.search;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.history.Indices;

/**
 * Tracks the crashed calls (unknown outcome) that may still take effect. Each has a "used" bit in a
 * configuration (a state of the search), which is set once the call is linearized. Identical calls
 * form a kind and have adjacent bits in invocation order. Only a kind's first unused call is tried.
 *
 * <p>A kind is retired once no call can need it. Retiring sets all its bits, so configurations that
 * differ only in those bits merge. If a refused compare-and-set may still need a retired write, it
 * joins the {@link SpareWrites} instead.
 *
 * <p>A {@code rank} is the position of an event in the object's history. A {@code base} is the
 * index in a configuration's array at which these bits begin.
 */
final class CrashedCalls {
  private final boolean prunes;

  /** For each call, its "used" bit; -1 if it has none. */
  private final int[] bitOfCall;

  private final int[] callOfBit;
  private final int[] firstBitOfKind;
  private final int[] invokedCountByKind;

  /** Kinds that have bits, in order of their last use. */
  private final int[] retirementOrder;

  /** For each kind, the rank of the last event at which a call may need it. */
  private final int[] lastUseByKind;

  private final long[] retiredMask;
  private final boolean[] becomesSpare;
  private final SpareWrites spares;
  private final int[] kindOfCall;

  /** Kinds that have an invoked call and are not retired. */
  private final int[] activeKinds;

  /** The active kinds that {@link #selectCandidates} chose last. */
  private final int[] candidateKinds;

  // Each call of selectCandidates is one round. An entry counts as set if it equals the current
  // round, so these arrays never need clearing.
  private final int[] kindChosenInRound;
  private final int[] valueWantedInRound;
  private final int[] valueExcludedInRound;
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
    int kindCount = calls.kindCount();
    this.prunes = prunes;
    CrashedCallUses uses = CrashedCallUses.of(calls, transitions, prunes, hasLaterCalls);
    int[] lastUse = uses.lastRank();
    becomesSpare = uses.becomesSpare();
    kindOfCall = calls.kind();
    bitOfCall = new int[calls.size()];
    IntPredicate needsBit =
        call ->
            calls.isCrashed(call)
                && !transitions.onlyReads(calls.kind()[call])
                && calls.invoked()[call] < lastUse[calls.kind()[call]];
    Indices.Groups byKind =
        Indices.grouped(
            calls.size(), kindCount, call -> needsBit.test(call) ? calls.kind()[call] : -1);
    firstBitOfKind = byKind.starts();
    callOfBit = byKind.members();
    Arrays.fill(bitOfCall, -1);
    for (int bit = 0; bit < callOfBit.length; bit++) {
      bitOfCall[callOfBit[bit]] = bit;
    }
    invokedCountByKind = new int[kindCount];
    activeKinds = new int[kindCount];
    candidateKinds = new int[kindCount];
    kindChosenInRound = new int[kindCount];
    valueWantedInRound =
        new int[transitions instanceof RegisterTransitions register ? register.valueCount() : 0];
    valueExcludedInRound = new int[valueWantedInRound.length];
    lastUseByKind = lastUse;
    int[] kindsWithBits =
        Indices.where(kindCount, kind -> firstBitOfKind[kind] < firstBitOfKind[kind + 1]);
    retirementOrder = Indices.sorted(kindsWithBits, kind -> lastUse[kind]);
    retiredMask = new long[Math.ceilDiv(callOfBit.length, Long.SIZE)];
    spares = new SpareWrites(retiredMask.length);
  }

  /** The call that a bit stands for. */
  int call(int bit) {
    return callOfBit[bit];
  }

  /** The most recently invoked call of a kind. */
  int lastInvoked(int kind) {
    return callOfBit[firstBitOfKind[kind] + invokedCountByKind[kind] - 1];
  }

  /** The bit that stands for a call; -1 if there is none. */
  int bit(int call) {
    return bitOfCall[call];
  }

  int wordCount() {
    return retiredMask.length;
  }

  void invoke(int call, int kind) {
    if (bitOfCall[call] < 0) {
      return;
    }
    invokedCountByKind[kind]++;
    if (invokedCountByKind[kind] == 1) {
      activeKinds[activeCount++] = kind;
    }
  }

  /** Retires the kinds that no call needs from this event on. */
  void retireBefore(int rank) {
    boolean changed = false;
    while (retiredCount < retirementOrder.length
        && lastUseByKind[retirementOrder[retiredCount]] < rank) {
      int kind = retirementOrder[retiredCount++];
      for (int bit = firstBitOfKind[kind]; bit < firstBitOfKind[kind + 1]; bit++) {
        if (becomesSpare[kind]) {
          spares.add(bit);
        } else {
          ConfigurationBits.set(retiredMask, /* base= */ 0, bit);
        }
      }
      changed = true;
    }
    if (changed) {
      int kept = 0;
      for (int i = 0; i < activeCount; i++) {
        if (lastUseByKind[activeKinds[i]] >= rank) {
          activeKinds[kept++] = activeKinds[i];
        }
      }
      activeCount = kept;
    }
  }

  /** Undoes the invocation of a call. */
  void undoInvoke(int call, int kind) {
    if (bitOfCall[call] < 0) {
      return;
    }
    invokedCountByKind[kind]--;
    if (invokedCountByKind[kind] == 0) {
      int kept = 0;
      for (int i = 0; i < activeCount; i++) {
        if (activeKinds[i] != kind) {
          activeKinds[kept++] = activeKinds[i];
        }
      }
      activeCount = kept;
    }
  }

  /** Undoes the retirements made after this event. */
  void undoRetirementsAfter(int rank) {
    while (retiredCount > 0 && lastUseByKind[retirementOrder[retiredCount - 1]] >= rank) {
      int kind = retirementOrder[--retiredCount];
      for (int bit = firstBitOfKind[kind]; bit < firstBitOfKind[kind + 1]; bit++) {
        ConfigurationBits.clear(retiredMask, /* base= */ 0, bit);
        spares.remove(bit);
      }
      if (invokedCountByKind[kind] > 0) {
        activeKinds[activeCount++] = kind;
      }
    }
  }

  /** Sets the bits of retired kinds in a configuration. */
  void markRetired(long[] configuration, int base) {
    for (int word = 0; word < retiredMask.length; word++) {
      configuration[base + word] |= retiredMask[word];
    }
  }

  /** Whether some kind is retired or spare. */
  boolean hasRetired() {
    return retiredCount > 0;
  }

  SpareWrites spares() {
    return spares;
  }

  /** The kind of the first spare write that the configuration has not used; -1 if there is none. */
  int spareKind(long[] configuration, int base) {
    int bit = spares.firstUnused(configuration, base);
    return bit < 0 ? -1 : kindOfCall[callOfBit[bit]];
  }

  /**
   * Selects the kinds to try before the next return. A kind qualifies if an open call, or another
   * selected kind, expects its written value, or if it may replace a value that an open call
   * excludes.
   */
  void selectCandidates(StateTransitions transitions, OpenCalls open) {
    candidateCount = 0;
    if (!prunes || !(transitions instanceof RegisterTransitions register)) {
      System.arraycopy(activeKinds, 0, candidateKinds, 0, activeCount);
      candidateCount = activeCount;
      return;
    }
    round++;
    boolean hasMismatch = false;
    for (int i = 0; i < open.size(); i++) {
      markWanted(register.expected(open.kind(i)));
      int excluded = register.excluded(open.kind(i));
      if (excluded != RegisterTransitions.ANY) {
        valueExcludedInRound[excluded] = round;
        hasMismatch = true;
      }
    }
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int i = 0; i < activeCount; i++) {
        int kind = activeKinds[i];
        boolean writesWantedValue = valueWantedInRound[register.writtenValue(kind)] == round;
        boolean replacesExcludedValue =
            hasMismatch
                && (register.isBlindWrite(kind)
                    || valueExcludedInRound[register.expected(kind)] == round);
        if ((writesWantedValue || replacesExcludedValue) && kindChosenInRound[kind] != round) {
          kindChosenInRound[kind] = round;
          candidateKinds[candidateCount++] = kind;
          markWanted(register.expected(kind));
          changed = true;
        }
      }
    }
  }

  private void markWanted(int value) {
    if (value != RegisterTransitions.ANY) {
      valueWantedInRound[value] = round;
    }
  }

  /** The number of kinds that some call may still need. */
  int activeCount() {
    return activeCount;
  }

  int activeKind(int i) {
    return activeKinds[i];
  }

  int candidateCount() {
    return candidateCount;
  }

  int candidateKind(int i) {
    return candidateKinds[i];
  }

  /** The next bit of this kind that the configuration has not used; -1 if there is none. */
  int nextUnusedBit(int kind, long[] configuration, int base) {
    int end = firstBitOfKind[kind] + invokedCountByKind[kind];
    for (int bit = firstBitOfKind[kind]; bit < end; bit += Long.SIZE - bit % Long.SIZE) {
      long unused = ~configuration[base + bit / Long.SIZE] >>> bit;
      if (unused != 0) {
        int first = bit + Long.numberOfTrailingZeros(unused);
        return first < end ? first : -1;
      }
    }
    return -1;
  }

  /**
   * How long a search needs each kind of crashed call (one of unknown outcome). Only a register's
   * kinds are ever given up. A rank is the position of an event in the object's history.
   *
   * @param lastRank for each kind, the last event at which a call may need this very kind; -1 for a
   *     register's kind that writes nothing
   * @param becomesSpare for each kind, whether it joins the {@link SpareWrites} after that event
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record CrashedCallUses(int[] lastRank, boolean[] becomesSpare) {

    /**
     * Finds the uses.
     *
     * @param prunes whether to give up any kinds
     * @param hasLaterCalls whether the history continues, so that any call may still be needed
     */
    static CrashedCallUses of(
        Calls calls, StateTransitions transitions, boolean prunes, boolean hasLaterCalls) {
      CrashedCallUses uses =
          new CrashedCallUses(new int[calls.kindCount()], new boolean[calls.kindCount()]);
      Arrays.fill(uses.lastRank, Calls.NEVER);
      if (prunes && transitions instanceof RegisterTransitions register) {
        int[] lastMention =
            hasLaterCalls ? mentions(calls, register) : register.lastNeededRanks(calls);
        if (!hasLaterCalls) {
          Arrays.setAll(
              uses.lastRank,
              kind -> register.onlyReads(kind) ? -1 : lastMention[register.writtenValue(kind)]);
        }
        uses.extendForMismatches(calls, register, lastMention);
      }
      return uses;
    }

    /** For each value, {@link Calls#NEVER} if any call expects or excludes it, and otherwise -1. */
    private static int[] mentions(Calls calls, RegisterTransitions register) {
      int[] lastMention = new int[register.valueCount()];
      Arrays.fill(lastMention, -1);
      for (int kind : calls.kind()) {
        int value =
            register.expected(kind) == ANY ? register.excluded(kind) : register.expected(kind);
        if (value != ANY) {
          lastMention[value] = Calls.NEVER;
        }
      }
      return lastMention;
    }

    /** A refused compare-and-set may need any call that replaces the value that it expected. */
    private void extendForMismatches(Calls calls, RegisterTransitions register, int[] lastMention) {
      int[] lastExcluded = register.lastExcludedRanks(calls);
      int lastMismatch = Arrays.stream(lastExcluded).max().orElse(-1);
      for (int call = 0; call < calls.size() && calls.invoked()[call] < lastMismatch; call++) {
        int kind = calls.kind()[call];
        if (!calls.isCrashed(call) || register.onlyReads(kind)) {
          continue;
        }
        int written = register.writtenValue(kind);
        if (!register.isBlindWrite(kind)) {
          lastRank[kind] = Math.max(lastRank[kind], lastExcluded[register.expected(kind)]);
        } else if (lastMention[written] < lastMismatch) {
          int mentioned = Math.max(lastMention[written], lastExcluded[written]);
          // The calls are in order of invocation, so the last one of the kind decides.
          lastRank[kind] = Math.max(mentioned, calls.invoked()[call] + 1);
          becomesSpare[kind] = true;
        }
      }
    }
  }

  /**
   * The writes of unknown outcome whose values no later call mentions. Each can still explain a
   * refused compare-and-set, by replacing the value that it expected. Any of them does that equally
   * well, so the search tries only the first unused one, and only their number matters.
   *
   * <p>A write is identified by its "used" bit; {@code base} is the index in a configuration's
   * array at which these bits begin.
   */
  static final class SpareWrites {
    private final long[] mask;

    SpareWrites(int wordCount) {
      mask = new long[wordCount];
    }

    void add(int bit) {
      ConfigurationBits.set(mask, /* base= */ 0, bit);
    }

    void remove(int bit) {
      ConfigurationBits.clear(mask, /* base= */ 0, bit);
    }

    /** The first spare write that the configuration has not used; -1 if there is none. */
    int firstUnused(long[] configuration, int base) {
      for (int word = 0; word < mask.length; word++) {
        long unused = mask[word] & ~configuration[base + word];
        if (unused != 0) {
          return word * Long.SIZE + Long.numberOfTrailingZeros(unused);
        }
      }
      return -1;
    }

    /** Marks the first writes as the used ones, so that configurations that used as many merge. */
    void normalize(long[] configuration, int base) {
      int usedCount = 0;
      for (int word = 0; word < mask.length; word++) {
        usedCount += Long.bitCount(configuration[base + word] & mask[word]);
        configuration[base + word] &= ~mask[word];
      }
      for (int word = 0; usedCount > 0; word++) {
        for (long rest = mask[word]; rest != 0 && usedCount > 0; rest &= rest - 1) {
          configuration[base + word] |= Long.lowestOneBit(rest);
          usedCount--;
        }
      }
    }
  }
}
