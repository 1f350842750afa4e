package minos.check.anomaly.dependency;

import java.util.List;

/**
 * A list that a committed transaction read.
 *
 * @param own how many elements the transaction had appended to it before
 */
record ListRead(int transaction, List<?> list, int own) {
  boolean isBeginningOf(ListRead longer) {
    return list.equals(longer.list.subList(0, list.size()));
  }

  /** The longest of some reads; an empty list that nobody read if there is none. */
  static ListRead longest(List<ListRead> reads) {
    return reads.stream()
        .reduce((a, b) -> b.list().size() > a.list().size() ? b : a)
        .orElse(new ListRead(ListReadCheck.NOBODY, List.of(), 0));
  }
}
