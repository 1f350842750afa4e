package minos.check.search;

import minos.check.calls.Calls;

/**
 * The calls that were invoked and have not yet returned, in the order in which they will return.
 * Excludes crashed calls (unknown outcome). Each has a slot: its bit index in a search
 * configuration (a model state plus the calls that have taken effect). Identical calls form a
 * <em>kind</em>, and are linearized in return order. A parameter {@code i} is an index into the
 * open calls.
 */
final class OpenCalls {
  /** The index of the open call that returns next. */
  static final int RETURNING = 0;

  private final int[] kindOf;
  private final int[] returnPosition;
  private final int[] slotOf;
  private final int[] calls;
  private final int[] previousSlotOfKind;
  private final int[] latestSlotOfKind;

  /**
   * For each kind, the {@link #linkPass} (call of {@link #linkKinds}) that set {@link
   * #latestSlotOfKind}. Entries of earlier passes count as unset.
   */
  private final int[] passOfLatestSlot;

  private final long[] exactMask;
  private final boolean[] needsExactMatch;
  private int size;
  private int linkPass;
  private boolean areKindsLinked;

  /**
   * Assigns a slot to each call.
   *
   * @param needsExactMatch for each kind, whether it belongs in {@link #exactMask}
   */
  OpenCalls(Calls allCalls, boolean[] needsExactMatch) {
    this.needsExactMatch = needsExactMatch;
    kindOf = allCalls.kind();
    returnPosition = allCalls.returned();
    slotOf = new int[allCalls.size()];
    latestSlotOfKind = new int[allCalls.kindCount()];
    passOfLatestSlot = new int[allCalls.kindCount()];
    int slotCount = assignSlots(allCalls);
    calls = new int[slotCount];
    previousSlotOfKind = new int[slotCount];
    exactMask = new long[Math.ceilDiv(slotCount, Long.SIZE)];
  }

  /** Reuses the slot of a call once it has returned. Returns the number of slots. */
  private int assignSlots(Calls allCalls) {
    int[] freeSlots = new int[allCalls.size()];
    int freeCount = 0;
    int slotCount = 0;
    for (int event : allCalls.events()) {
      int call = Calls.callOf(event);
      if (Calls.isReturn(event)) {
        freeSlots[freeCount++] = slotOf[call];
      } else if (!allCalls.isCrashed(call)) {
        slotOf[call] = freeCount > 0 ? freeSlots[--freeCount] : slotCount++;
      }
    }
    return slotCount;
  }

  /** The number of longs needed for one bit per slot. */
  int wordCount() {
    return exactMask.length;
  }

  /**
   * The slots of calls that are neither reads nor writes, such as compare-and-sets. One
   * configuration can replace another only if their bits in these slots are equal; see {@link
   * SearchConfigurationSet}. In the other slots, the replacing configuration may have additional
   * bits set.
   */
  long[] exactMask() {
    return exactMask;
  }

  /** Updates the exact mask for the call's slot. Call this before comparing configurations. */
  void updateExactMask(int call) {
    int slot = slotOf[call];
    if (needsExactMatch[kindOf[call]]) {
      ConfigurationBits.set(exactMask, /* base= */ 0, slot);
    } else {
      ConfigurationBits.clear(exactMask, /* base= */ 0, slot);
    }
  }

  void add(int call) {
    int at = size++;
    while (at > 0 && returnPosition[calls[at - 1]] > returnPosition[call]) {
      calls[at] = calls[at - 1];
      at--;
    }
    calls[at] = call;
    updateExactMask(call);
    areKindsLinked = false;
  }

  /** Undoes {@link #add}. */
  void remove(int call) {
    int at = 0;
    while (calls[at] != call) {
      at++;
    }
    size--;
    System.arraycopy(calls, at + 1, calls, at, size - at);
    areKindsLinked = false;
  }

  /** Undoes {@link #removeReturningCall}. */
  void addFirst(int call) {
    System.arraycopy(calls, 0, calls, 1, size++);
    calls[0] = call;
    updateExactMask(call);
    areKindsLinked = false;
  }

  /** Removes the call that returns now, which is the first. */
  void removeReturningCall() {
    System.arraycopy(calls, 1, calls, 0, --size);
    areKindsLinked = false;
  }

  int size() {
    return size;
  }

  int call(int i) {
    return calls[i];
  }

  int slot(int i) {
    return slotOf[calls[i]];
  }

  int kind(int i) {
    return kindOf[calls[i]];
  }

  /** The position of the call's return among all events. */
  int returnPosition(int i) {
    return returnPosition[calls[i]];
  }

  int slotOfCall(int call) {
    return slotOf[call];
  }

  /** The slot of the previous open call of the same kind; -1 if none. */
  int previousSlotOfKind(int i) {
    if (!areKindsLinked) {
      linkKinds();
    }
    return previousSlotOfKind[i];
  }

  /** The slot of the last call of this kind to return; -1 if none is open. */
  int lastSlotOfKind(int kind) {
    if (!areKindsLinked) {
      linkKinds();
    }
    return passOfLatestSlot[kind] == linkPass ? latestSlotOfKind[kind] : -1;
  }

  private void linkKinds() {
    linkPass++;
    for (int i = 0; i < size; i++) {
      previousSlotOfKind[i] =
          passOfLatestSlot[kind(i)] == linkPass ? latestSlotOfKind[kind(i)] : -1;
      latestSlotOfKind[kind(i)] = slot(i);
      passOfLatestSlot[kind(i)] = linkPass;
    }
    areKindsLinked = true;
  }
}
