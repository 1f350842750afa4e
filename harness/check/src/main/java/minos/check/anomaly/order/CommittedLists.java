package minos.check.anomaly.order;

import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The list of each key during a replay of committed transactions. Equal lists have equal ids in
 * {@link Values}. This class caches the id of each prefix that has matched a read, so a later
 * comparison looks only at the newer elements.
 */
final class CommittedLists {
  private final Values values;

  /** The length of each list in {@link #values}, by id. */
  private final int[] lengths;

  /** For each key, where its elements begin in {@link #elements} and the arrays parallel to it. */
  private final int[] startByKey;

  private final int[] sizeByKey;
  private final int[] elements;

  /** For each element, the id of the prefix that ends there; 0 if unknown. */
  private final int[] prefixIds;

  /** For each element, whether it is its transaction's last append to the list. */
  private final boolean[] endsCommit;

  /** Creates empty lists. If the transactions use registers, no method may be called. */
  CommittedLists(Transactions transactions) {
    values = transactions.values();
    lengths = transactions.hasListValues() ? values.lengths() : new int[0];
    boolean hasLists = lengths.length > 0;
    Indices.Groups byKey = transactions.stepsByKey();
    startByKey = new int[transactions.keyCount() + 1];
    for (int key = 0; key < transactions.keyCount(); key++) {
      int appends = 0;
      for (int at = byKey.start(key); at < byKey.start(key + 1); at++) {
        if (hasLists && !transactions.steps().isRead(byKey.member(at))) {
          appends++;
        }
      }
      startByKey[key + 1] = startByKey[key] + appends;
    }
    sizeByKey = new int[transactions.keyCount()];
    elements = new int[startByKey[transactions.keyCount()]];
    prefixIds = new int[elements.length];
    endsCommit = new boolean[elements.length];
  }

  void append(int key, int element) {
    elements[startByKey[key] + sizeByKey[key]++] = element;
  }

  /** Marks the key's current list as committed, so that reads may return it. */
  void markCommitted(int key) {
    if (sizeByKey[key] > 0) {
      endsCommit[startByKey[key] + sizeByKey[key] - 1] = true;
    }
  }

  int currentSize(int key) {
    return sizeByKey[key];
  }

  int element(int key, int position) {
    return elements[startByKey[key] + position];
  }

  int lengthOfList(int listId) {
    return lengths[listId];
  }

  /** Whether a list was the value of the key at some time. */
  boolean wasCommitted(int listId, int key) {
    int length = lengths[listId];
    return length <= sizeByKey[key]
        && (length == 0 || endsCommit[startByKey[key] + length - 1])
        && equalsPrefixAndSuffix(listId, key, length, /* suffix= */ new int[0]);
  }

  /** Whether a list consists of a prefix of the key's list, followed by the given elements. */
  boolean equalsPrefixAndSuffix(int listId, int key, int prefixLength, int[] suffix) {
    int length = lengths[listId];
    if (length != prefixLength + suffix.length) {
      return false;
    }
    boolean isEqual = hasExpectedElements(listId, startByKey[key], prefixLength, suffix);
    if (isEqual && suffix.length == 0 && length > 0) {
      prefixIds[startByKey[key] + length - 1] = listId;
    }
    return isEqual;
  }

  private boolean hasExpectedElements(int listId, int start, int prefixLength, int[] suffix) {
    int restId = listId;
    int remaining = lengths[listId];
    // Compare from the end. Stop at two elements, which the class Values stores as a pair.
    for (; remaining > 2; remaining--) {
      if (remaining <= prefixLength && prefixIds[start + remaining - 1] != 0) {
        return prefixIds[start + remaining - 1] == restId;
      }
      if (values.last(restId) != expectedElement(start, remaining, prefixLength, suffix)) {
        return false;
      }
      restId = values.withoutLast(restId);
    }
    return switch (remaining) {
      case 0 -> true;
      case 1 -> values.last(restId) == expectedElement(start, 1, prefixLength, suffix);
      default ->
          values.first(restId) == expectedElement(start, 1, prefixLength, suffix)
              && values.second(restId) == expectedElement(start, 2, prefixLength, suffix);
    };
  }

  /** The expected element at a 1-based position. */
  private int expectedElement(int start, int position, int prefixLength, int[] suffix) {
    return position <= prefixLength
        ? elements[start + position - 1]
        : suffix[position - prefixLength - 1];
  }
}
