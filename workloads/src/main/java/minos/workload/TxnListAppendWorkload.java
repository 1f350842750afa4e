package minos.workload;

/**
 * Maelstrom's workload txn-list-append: transactions on lists, checked for the isolation level that
 * the store promises.
 */
public final class TxnListAppendWorkload extends TransactionWorkload {
  public TxnListAppendWorkload() {
    super(
        "txn-list-append",
        "transactions that append to lists and read them (Maelstrom)",
        TransactionGenerator.APPEND);
  }
}
