package minos.check.search;

import java.util.Arrays;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;
import minos.history.Indices;

/**
 * The calls of unknown outcome that may still explain the results of other calls, each with its own
 * bit in a configuration. Calls of one kind are interchangeable and have neighbouring bits in order
 * of invocation, so only the first unused one is tried. Once no call can need a kind any more, all
 * its bits are set, so that configurations that differ only in it become equal.
 */
final class CrashedCalls {
  private final boolean prunes;
  private final int[] bitOf;
  private final int[] callOf;
  private final int[] firstBit;
  private final int[] invokedByKind;

  /** Kinds that have bits, in order of their last use. */
  private final int[] retiring;

  private final int[] retiresAt;
  private final long[] retired;
  private final int[] active;
  private final int[] worthTrying;
  private final int[] chosenInRound;
  private final int[] wantedInRound;
  private int retiredKinds;
  private int activeKinds;
  private int candidateCount;
  private int round;

  /**
   * Assigns a bit to each call; without further knowledge, every call may be useful until the end.
   *
   * @param prunes whether calls that cannot help are pruned
   * @param hasLaterCalls whether more calls will follow, which may need any of these calls
   */
  CrashedCalls(Calls calls, StateTransitions transitions, boolean prunes, boolean hasLaterCalls) {
    int kinds = calls.kinds();
    this.prunes = prunes;
    int[] lastUse = lastUse(calls, transitions, prunes && !hasLaterCalls);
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
    worthTrying = new int[kinds];
    chosenInRound = new int[kinds];
    wantedInRound =
        new int[transitions instanceof RegisterTransitions register ? register.valueCount() : 0];
    retiresAt = lastUse;
    int[] withBits = Indices.where(kinds, kind -> firstBit[kind] < firstBit[kind + 1]);
    retiring = Indices.sorted(withBits, kind -> lastUse[kind]);
    retired = new long[(callOf.length + 63) >> 6];
  }

  private static int[] lastUse(Calls calls, StateTransitions transitions, boolean mayRetire) {
    int[] lastUse = new int[calls.kinds()];
    Arrays.fill(lastUse, Calls.NEVER);
    if (mayRetire && transitions instanceof RegisterTransitions register) {
      int[] needed = register.lastNeeded(calls);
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

  /** The call of a kind that was invoked last. */
  int latest(int kind) {
    return callOf[firstBit[kind] + invokedByKind[kind] - 1];
  }

  /** The bit that stands for a call; -1 if there is none. */
  int bit(int call) {
    return bitOf[call];
  }

  int words() {
    return retired.length;
  }

  void invoke(int call, int kind) {
    if (bitOf[call] >= 0 && invokedByKind[kind]++ == 0) {
      active[activeKinds++] = kind;
    }
  }

  /** Retires the kinds that no call needs from this event on. */
  void advance(int rank) {
    boolean changed = false;
    while (retiredKinds < retiring.length && retiresAt[retiring[retiredKinds]] < rank) {
      int kind = retiring[retiredKinds++];
      for (int bit = firstBit[kind]; bit < firstBit[kind + 1]; bit++) {
        retired[bit >> 6] |= 1L << bit;
      }
      changed = true;
    }
    if (changed) {
      int kept = 0;
      for (int i = 0; i < activeKinds; i++) {
        if (retiresAt[active[i]] >= rank) {
          active[kept++] = active[i];
        }
      }
      activeKinds = kept;
    }
  }

  /** Undoes the invocation of a call. */
  void undoCrashedCall(int call, int kind) {
    if (bitOf[call] >= 0 && --invokedByKind[kind] == 0) {
      int kept = 0;
      for (int i = 0; i < activeKinds; i++) {
        if (active[i] != kind) {
          active[kept++] = active[i];
        }
      }
      activeKinds = kept;
    }
  }

  /** Undoes retirements that were for later events. */
  void rewind(int rank) {
    while (retiredKinds > 0 && retiresAt[retiring[retiredKinds - 1]] >= rank) {
      int kind = retiring[--retiredKinds];
      for (int bit = firstBit[kind]; bit < firstBit[kind + 1]; bit++) {
        retired[bit >> 6] &= ~(1L << bit);
      }
      if (invokedByKind[kind] > 0) {
        active[activeKinds++] = kind;
      }
    }
  }

  /** Sets the bits of retired kinds in a configuration. */
  void markRetired(long[] configuration, int base) {
    for (int word = 0; word < retired.length; word++) {
      configuration[base + word] |= retired[word];
    }
  }

  /**
   * Chooses the kinds worth trying before the next return: those that write a value that an open
   * call must find, or that a kind already chosen must find.
   */
  void selectCandidates(StateTransitions transitions, OpenCalls open) {
    candidateCount = 0;
    if (!prunes || !(transitions instanceof RegisterTransitions register)) {
      System.arraycopy(active, 0, worthTrying, 0, activeKinds);
      candidateCount = activeKinds;
      return;
    }
    round++;
    for (int i = 0; i < open.size(); i++) {
      want(register.expected(open.kind(i)));
    }
    for (boolean more = true; more; ) {
      more = false;
      for (int i = 0; i < activeKinds; i++) {
        int kind = active[i];
        if (wantedInRound[register.written(kind)] == round && chosenInRound[kind] != round) {
          chosenInRound[kind] = round;
          worthTrying[candidateCount++] = kind;
          want(register.expected(kind));
          more = true;
        }
      }
    }
  }

  private void want(int value) {
    if (value != RegisterTransitions.ANY) {
      wantedInRound[value] = round;
    }
  }

  /** The number of kinds that some call may still need. */
  int active() {
    return activeKinds;
  }

  int active(int i) {
    return active[i];
  }

  int worthTrying() {
    return candidateCount;
  }

  int worthTrying(int i) {
    return worthTrying[i];
  }

  /** The next bit of this kind that the configuration has not used; -1 if there is none. */
  int nextUnusedBit(int kind, long[] configuration, int base) {
    int end = firstBit[kind] + invokedByKind[kind];
    for (int bit = firstBit[kind]; bit < end; bit++) {
      if ((configuration[base + (bit >> 6)] & (1L << bit)) == 0) {
        return bit;
      }
    }
    return -1;
  }
}
