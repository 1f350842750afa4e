package minos.workload;

/**
 * Maelstrom's workload txn-rw-register: transactions that read and write registers, checked for the
 * isolation level that the store promises.
 */
public final class TxnRwRegisterWorkload extends TransactionWorkload {
  public TxnRwRegisterWorkload() {
    super("txn-rw-register", "transactions that read and write registers (Maelstrom)", "w");
  }
}
