package minos.check.anomaly.transaction;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * Finds the write of a value to a key, and the values that were written several times. A step is
 * one read or write of a transaction.
 */
final class WriteIndex {
  private final StepColumns steps;

  /** The (key, value) pairs that were written several times, or repeat the initial value. */
  private final Set<Long> repeated = new HashSet<>();

  /**
   * Ids of the written (key, value) pairs; filled lazily, since most histories do not need them.
   */
  private final DenseNumbering pairIds = new DenseNumbering();

  /** For each pair, the step of its latest write. */
  private int @Nullable [] latestWrite;

  WriteIndex(Transactions transactions) {
    steps = transactions.steps();
    Indices.Groups byKey = transactions.stepsByKey();
    // For each value, 1 + the last key that it was written to; 0 if there is none.
    int[] lastKeyPlusOne = new int[transactions.values().size()];
    for (int key = 0; key < transactions.keyCount(); key++) {
      int initial = transactions.hasListValues() ? Values.NONE : transactions.initialValueId(key);
      for (int at = byKey.start(key); at < byKey.start(key + 1); at++) {
        int step = byKey.member(at);
        if (!steps.isRead(step)) {
          int value = steps.value(step);
          boolean wasWrittenToKey = lastKeyPlusOne[value] == key + 1;
          if (value == initial || wasWrittenToKey) {
            repeated.add(pair(key, value));
          }
          lastKeyPlusOne[value] = key + 1;
        }
      }
    }
  }

  private static long pair(int key, int value) {
    return (long) key << 32 | value;
  }

  boolean hasRepeatedValues() {
    return !repeated.isEmpty();
  }

  boolean isRepeated(int key, int value) {
    return repeated.contains(pair(key, value));
  }

  /** The last write of a value to a key; empty if there is none. */
  Optional<Write> findWrite(int key, int value) {
    if (value == Values.NONE) {
      return Optional.empty();
    }
    if (latestWrite == null) {
      latestWrite = new int[steps.size()];
      for (int step = 0; step < steps.size(); step++) {
        if (!steps.isRead(step)) {
          latestWrite[pairIds.intern(pair(steps.key(step), steps.value(step)))] = step;
        }
      }
    }
    int pairId = pairIds.find(pair(key, value));
    if (pairId < 0) {
      return Optional.empty();
    }
    int step = latestWrite[pairId];
    return Optional.of(
        new Write(
            steps.transaction(step), steps.ownWritesBefore(step), !steps.hasLaterOwnWrite(step)));
  }
}
