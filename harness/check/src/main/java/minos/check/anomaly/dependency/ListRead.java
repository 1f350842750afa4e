package minos.check.anomaly.dependency;

import java.util.List;

/**
 * A list that a committed transaction read.
 *
 * @param ownAppendCount the number of the transaction's earlier appends to this list
 */
record ListRead(int transaction, List<?> list, int ownAppendCount) {
  boolean isPrefixOf(ListRead longer) {
    return list.equals(longer.list.subList(0, list.size()));
  }

  /** The longest of the reads; if there is none, an empty read without a transaction. */
  static ListRead longest(List<ListRead> reads) {
    return reads.stream()
        .reduce((a, b) -> b.list().size() > a.list().size() ? b : a)
        .orElse(new ListRead(ListReadCheck.NO_TRANSACTION, List.of(), /* ownAppendCount= */ 0));
  }
}
