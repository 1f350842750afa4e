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
  private final boolean leavesOut;
  private final int[] bitOf;
  private final int[] callOf;
  private final int[] firstBit;
  private final int[] invoked;

  /** Kinds that have bits, in order of their last use. */
  private final int[] retiring;

  private final int[] retiresAt;
  private final long[] retired;
  private final int[] active;
  private final int[] worthTrying;
  private final int[] chosenIn;
  private final int[] wantedIn;
  private int retiredKinds;
  private int activeKinds;
  private int worth;
  private int round;

  /**
   * Creates the list; without further knowledge, every call may be useful until the end.
   *
   * @param leavesOut whether calls that cannot help are left out
   * @param goesOn whether unknown later calls may need any of them
   */
  CrashedCalls(Calls calls, StateTransitions steps, boolean leavesOut, boolean goesOn) {
    int kinds = calls.kinds();
    this.leavesOut = leavesOut;
    int[] lastUse = lastUse(calls, steps, leavesOut && !goesOn);
    bitOf = new int[calls.size()];
    IntPredicate mayHelp =
        call ->
            calls.isCrashed(call)
                && !steps.onlyReads(calls.kind()[call])
                && calls.invoked()[call] < lastUse[calls.kind()[call]];
    Indices.Groups byKind =
        Indices.grouped(calls.size(), kinds, call -> mayHelp.test(call) ? calls.kind()[call] : -1);
    firstBit = byKind.starts();
    callOf = byKind.members();
    Arrays.fill(bitOf, -1);
    for (int bit = 0; bit < callOf.length; bit++) {
      bitOf[callOf[bit]] = bit;
    }
    invoked = new int[kinds];
    active = new int[kinds];
    worthTrying = new int[kinds];
    chosenIn = new int[kinds];
    wantedIn = new int[steps instanceof RegisterTransitions values ? values.values() : 0];
    retiresAt = lastUse;
    int[] withBits = Indices.where(kinds, kind -> firstBit[kind] < firstBit[kind + 1]);
    retiring = Indices.sorted(withBits, kind -> lastUse[kind]);
    retired = new long[(callOf.length + 63) >> 6];
  }

  private static int[] lastUse(Calls calls, StateTransitions steps, boolean ends) {
    int[] lastUse = new int[calls.kinds()];
    Arrays.fill(lastUse, Calls.NEVER);
    if (ends && steps instanceof RegisterTransitions values) {
      int[] needed = values.lastNeeded(calls);
      for (int kind = 0; kind < lastUse.length; kind++) {
        int left = values.left(kind);
        lastUse[kind] = left == RegisterTransitions.ANY ? -1 : needed[left];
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
    return callOf[firstBit[kind] + invoked[kind] - 1];
  }

  /** The bit that stands for a call; -1 if there is none. */
  int bit(int call) {
    return bitOf[call];
  }

  int words() {
    return retired.length;
  }

  void invoke(int call, int kind) {
    if (bitOf[call] >= 0 && invoked[kind]++ == 0) {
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
    if (bitOf[call] >= 0 && --invoked[kind] == 0) {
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
  void retreat(int rank) {
    while (retiredKinds > 0 && retiresAt[retiring[retiredKinds - 1]] >= rank) {
      int kind = retiring[--retiredKinds];
      for (int bit = firstBit[kind]; bit < firstBit[kind + 1]; bit++) {
        retired[bit >> 6] &= ~(1L << bit);
      }
      if (invoked[kind] > 0) {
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
  void choose(StateTransitions steps, OpenCalls open) {
    worth = 0;
    if (!leavesOut || !(steps instanceof RegisterTransitions values)) {
      System.arraycopy(active, 0, worthTrying, 0, activeKinds);
      worth = activeKinds;
      return;
    }
    round++;
    for (int i = 0; i < open.size(); i++) {
      want(values.found(open.kind(i)));
    }
    for (boolean more = true; more; ) {
      more = false;
      for (int i = 0; i < activeKinds; i++) {
        int kind = active[i];
        if (wantedIn[values.left(kind)] == round && chosenIn[kind] != round) {
          chosenIn[kind] = round;
          worthTrying[worth++] = kind;
          want(values.found(kind));
          more = true;
        }
      }
    }
  }

  private void want(int value) {
    if (value != RegisterTransitions.ANY) {
      wantedIn[value] = round;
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
    return worth;
  }

  int worthTrying(int i) {
    return worthTrying[i];
  }

  /** The next bit of this kind that the configuration has not used; -1 if there is none. */
  int unused(int kind, long[] configuration, int base) {
    int end = firstBit[kind] + invoked[kind];
    for (int bit = firstBit[kind]; bit < end; bit++) {
      if ((configuration[base + (bit >> 6)] & (1L << bit)) == 0) {
        return bit;
      }
    }
    return -1;
  }
}
