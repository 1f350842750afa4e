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
  private final int[] prefixIds;

  /** For each element, whether the list ended with it after some commit. */
  private final boolean[] wasLast;

  /** Creates empty lists. If the transactions use registers, no method may be called. */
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
    prefixIds = new int[elements.length];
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
  boolean wasCommitted(int list, int key) {
    int length = lengths[list];
    return length <= sizes[key]
        && (length == 0 || wasLast[starts[key] + length - 1])
        && isPrefixPlus(list, key, length, new int[0]);
  }

  /** Whether a list consists of a prefix of the key's list, followed by the given elements. */
  boolean isPrefixPlus(int list, int key, int prefixLength, int[] suffix) {
    int length = lengths[list];
    if (length != prefixLength + suffix.length) {
      return false;
    }
    int start = starts[key];
    int rest = list;
    int remaining = length;
    for (; remaining > 2; remaining--) {
      if (remaining <= prefixLength && prefixIds[start + remaining - 1] != 0) {
        return prefixIds[start + remaining - 1] == rest
            && rememberPrefix(list, key, prefixLength, length);
      }
      if (values.last(rest) != expected(start, remaining, prefixLength, suffix)) {
        return false;
      }
      rest = values.withoutLast(rest);
    }
    boolean isEqual =
        switch (remaining) {
          case 0 -> true;
          case 1 -> values.last(rest) == expected(start, 1, prefixLength, suffix);
          default ->
              values.first(rest) == expected(start, 1, prefixLength, suffix)
                  && values.second(rest) == expected(start, 2, prefixLength, suffix);
        };
    return isEqual && rememberPrefix(list, key, prefixLength, length);
  }

  /** The element at a place, counted from 1. */
  private int expected(int start, int place, int prefixLength, int[] suffix) {
    return place <= prefixLength ? elements[start + place - 1] : suffix[place - prefixLength - 1];
  }

  /** Remembers the number of a list that equals a prefix of the key's list; always returns true. */
  private boolean rememberPrefix(int list, int key, int prefixLength, int length) {
    if (length == prefixLength && length > 0) {
      prefixIds[starts[key] + length - 1] = list;
    }
    return true;
  }
}
