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

  /** For each key, where its elements begin in the other arrays. */
  private final int[] starts;

  private final int[] sizes;
  private final int[] elements;

  /** For each element, the id of the prefix that ends there; 0 if unknown. */
  private final int[] prefixIds;

  /** For each element, whether it is its transaction's last append to the list. */
  private final boolean[] endsCommit;

  /** Creates empty lists. If the transactions use registers, no method may be called. */
  CommittedLists(Transactions transactions) {
    values = transactions.values();
    lengths = transactions.hasListValues() ? values.lengths() : new int[0];
    Indices.Groups byKey = transactions.stepsByKey();
    starts = new int[transactions.keyCount() + 1];
    for (int key = 0; key < transactions.keyCount(); key++) {
      int appends = 0;
      for (int at = byKey.start(key); at < byKey.start(key + 1); at++) {
        if (lengths.length > 0 && !transactions.steps().isRead(byKey.member(at))) {
          appends++;
        }
      }
      starts[key + 1] = starts[key] + appends;
    }
    sizes = new int[transactions.keyCount()];
    elements = new int[starts[transactions.keyCount()]];
    prefixIds = new int[elements.length];
    endsCommit = new boolean[elements.length];
  }

  void append(int key, int element) {
    elements[starts[key] + sizes[key]++] = element;
  }

  /** Marks the key's current list as committed, so that reads may return it. */
  void publish(int key) {
    if (sizes[key] > 0) {
      endsCommit[starts[key] + sizes[key] - 1] = true;
    }
  }

  int currentSize(int key) {
    return sizes[key];
  }

  int element(int key, int position) {
    return elements[starts[key] + position];
  }

  int lengthOfList(int listId) {
    return lengths[listId];
  }

  /** Whether a list was the value of the key at some time. */
  boolean wasCommitted(int listId, int key) {
    int length = lengths[listId];
    return length <= sizes[key]
        && (length == 0 || endsCommit[starts[key] + length - 1])
        && equalsPrefixAndSuffix(listId, key, length, /* suffix= */ new int[0]);
  }

  /** Whether a list consists of a prefix of the key's list, followed by the given elements. */
  boolean equalsPrefixAndSuffix(int listId, int key, int prefixLength, int[] suffix) {
    int length = lengths[listId];
    if (length != prefixLength + suffix.length) {
      return false;
    }
    boolean isEqual = hasExpectedElements(listId, starts[key], prefixLength, suffix);
    if (isEqual && suffix.length == 0 && length > 0) {
      prefixIds[starts[key] + length - 1] = listId;
    }
    return isEqual;
  }

  private boolean hasExpectedElements(int listId, int start, int prefixLength, int[] suffix) {
    int rest = listId;
    int remaining = lengths[listId];
    // Compare from the end. Values stores a list of two elements as a pair, so stop there.
    for (; remaining > 2; remaining--) {
      if (remaining <= prefixLength && prefixIds[start + remaining - 1] != 0) {
        return prefixIds[start + remaining - 1] == rest;
      }
      if (values.last(rest) != expectedElement(start, remaining, prefixLength, suffix)) {
        return false;
      }
      rest = values.withoutLast(rest);
    }
    return switch (remaining) {
      case 0 -> true;
      case 1 -> values.last(rest) == expectedElement(start, 1, prefixLength, suffix);
      default ->
          values.first(rest) == expectedElement(start, 1, prefixLength, suffix)
              && values.second(rest) == expectedElement(start, 2, prefixLength, suffix);
    };
  }

  /** The expected element at a 1-based position. */
  private int expectedElement(int start, int position, int prefixLength, int[] suffix) {
    return position <= prefixLength
        ? elements[start + position - 1]
        : suffix[position - prefixLength - 1];
  }
}
