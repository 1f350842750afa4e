package minos.check.anomaly.order;

import minos.check.anomaly.transaction.Transactions;
import minos.history.Indices;
import minos.history.Values;

/**
 * The list of each key while committed transactions are replayed. Equal lists have equal numbers,
 * so that only the elements since the last comparison are compared.
 */
final class CommittedLists {
  private final Values values;
  private final int[] lengths;

  /** For each key, where its elements begin in the other arrays. */
  private final int[] starts;

  private final int[] sizes;
  private final int[] elements;

  /** For each element, the number of the list that ends with it, if it is known; otherwise 0. */
  private final int[] lists;

  /** For each element, whether the list ended with it after some commit. */
  private final boolean[] wasLast;

  /**
   * @param transactions if they use registers, there are no lists, and nothing may be asked
   */
  CommittedLists(Transactions transactions) {
    values = transactions.values();
    lengths = transactions.areLists() ? values.lengths() : new int[0];
    Indices.Groups byKey = transactions.byKey();
    starts = new int[transactions.keys() + 1];
    for (int key = 0; key < transactions.keys(); key++) {
      int appends = 0;
      for (int at = byKey.start(key); at < byKey.start(key + 1); at++) {
        appends += lengths.length == 0 || transactions.steps().reads(byKey.member(at)) ? 0 : 1;
      }
      starts[key + 1] = starts[key] + appends;
    }
    sizes = new int[transactions.keys()];
    elements = new int[starts[transactions.keys()]];
    lists = new int[elements.length];
    wasLast = new boolean[elements.length];
  }

  void append(int key, int element) {
    elements[starts[key] + sizes[key]++] = element;
  }

  /** Ends a commit that used the key: from then on, others may read the list. */
  void publish(int key) {
    if (sizes[key] > 0) {
      wasLast[starts[key] + sizes[key] - 1] = true;
    }
  }

  int size(int key) {
    return sizes[key];
  }

  int element(int key, int place) {
    return elements[starts[key] + place];
  }

  int length(int list) {
    return lengths[list];
  }

  /** Whether a list was the value of the key at some time. */
  boolean was(int list, int key) {
    int length = lengths[list];
    return length <= sizes[key]
        && (length == 0 || wasLast[starts[key] + length - 1])
        && isJoined(list, key, length, new int[0]);
  }

  /** Whether a list consists of the first elements of the key's list and then of some others. */
  boolean isJoined(int list, int key, int first, int[] others) {
    int length = lengths[list];
    if (length != first + others.length) {
      return false;
    }
    int start = starts[key];
    int rest = list;
    int left = length;
    for (; left > 2; left--) {
      if (left <= first && lists[start + left - 1] != 0) {
        return lists[start + left - 1] == rest && note(list, key, first, length);
      }
      if (values.last(rest) != expected(start, left, first, others)) {
        return false;
      }
      rest = values.withoutLast(rest);
    }
    boolean isEqual =
        switch (left) {
          case 0 -> true;
          case 1 -> values.last(rest) == expected(start, 1, first, others);
          default ->
              values.first(rest) == expected(start, 1, first, others)
                  && values.second(rest) == expected(start, 2, first, others);
        };
    return isEqual && note(list, key, first, length);
  }

  /** The element at a place, counted from 1. */
  private int expected(int start, int place, int first, int[] others) {
    return place <= first ? elements[start + place - 1] : others[place - first - 1];
  }

  /** Remembers the number of a list that is equal to the beginning of the key's list. */
  private boolean note(int list, int key, int first, int length) {
    if (length == first && length > 0) {
      lists[starts[key] + length - 1] = list;
    }
    return true;
  }
}
