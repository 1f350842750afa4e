package minos.check.aggregate;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.proof.Reason;
import minos.history.Events;

/**
 * Checks a bank whose accounts start at 0. The total reveals partly applied transfers; the balances
 * of receive-only accounts reveal lost or repeated transfers.
 */
final class TransfersCheck {
  /** Without a real-time guarantee, reads may be stale for this long after the last transfer. */
  private static final long STALENESS_MAX_NANOS = 2_000_000_000L;

  private final ObjectHistory history;
  private final BankCheck bank;
  private final CheckFindings findings;

  private TransfersCheck(ObjectHistory history) {
    this.history = history;
    this.bank = new BankCheck(history, /* allowsNegative= */ true, /* strict= */ false);
    // Check the total of every read now; the checks of single accounts add to these findings.
    this.findings =
        bank.check(/* total= */ Optional.of(0L), /* accountCheck= */ (read, firstRead) -> {});
  }

  /**
   * Checks a history of transfers.
   *
   * @param inRealTime whether each read must reflect the transfers that ended before it began
   */
  static CheckFindings run(ObjectHistory history, boolean inRealTime) {
    TransfersCheck check = new TransfersCheck(history);
    List<Integer> transfers = history.operationsNamed("transfer").boxed().toList();
    Map<Long, List<Integer>> depositsByAccount =
        transfers.stream()
            .collect(
                Collectors.groupingBy(
                    transfer -> check.field(transfer, "to"), TreeMap::new, Collectors.toList()));
    // Keep only the accounts that never send.
    transfers.forEach(transfer -> depositsByAccount.remove(check.field(transfer, "from")));
    List<Integer> finalReads =
        history.okOperationsInCompletionOrder("read").stream()
            .filter(read -> check.isFinalRead(read, transfers, inRealTime))
            .toList();
    if (finalReads.isEmpty()) {
      check.findings.addDoubt(
          "Not checked for lost transfers: no successful read began long enough after the last"
              + " transfer.");
    } else {
      for (Map.Entry<Long, List<Integer>> entry : depositsByAccount.entrySet()) {
        boolean isValid =
            check.checkFinalBalance(entry.getKey(), entry.getValue(), finalReads, inRealTime);
        if (!isValid) {
          break;
        }
      }
    }
    if (inRealTime) {
      check.checkEachRead(depositsByAccount.keySet());
    }
    check.noteMissingAccounts(depositsByAccount);
    return check.findings;
  }

  /** A store with a fixed number of accounts seems to lose all that is sent to further ones. */
  private void noteMissingAccounts(Map<Long, List<Integer>> depositsByAccount) {
    List<Integer> reads = history.okOperationsInCompletionOrder("read");
    if (reads.isEmpty()) {
      return;
    }
    Set<Long> accounts = balances(reads.getFirst()).keySet();
    long next = accounts.size();
    if (!accounts.contains(next)
        && depositsByAccount.getOrDefault(next, List.of()).stream().anyMatch(history::isOk)
        && reads.stream().allMatch(read -> balances(read).keySet().equals(accounts))) {
      findings.addHint(
          "No read ever showed account %d. If the store has a fixed number of accounts, use --set accounts=%d."
              .formatted(next, next));
    }
  }

  private boolean isFinalRead(int read, List<Integer> transfers, boolean inRealTime) {
    if (transfers.isEmpty()) {
      return true;
    }
    int lastTransfer = transfers.getLast();
    boolean beganAfterLastTransfer = read > lastTransfer; // ids are in invocation order
    return beganAfterLastTransfer
        && (inRealTime
            || invocationNanos(read) - invocationNanos(lastTransfer) >= STALENESS_MAX_NANOS);
  }

  /** Checks that each read includes the deposits that were acknowledged before it began. */
  private void checkEachRead(Set<Long> receiveOnly) {
    Map<Long, Long> acknowledgedByAccount = new TreeMap<>();
    Map<Long, Integer> lastDepositByAccount = new TreeMap<>();
    for (int event : history.events()) {
      int operation = Events.operationOf(event);
      boolean isCompletion = Events.isCompletion(event);
      boolean isRead = history.f(operation).equals("read");
      // A read is checked at its invocation; a transfer counts from its completion.
      boolean isRelevant = isRead ? !isCompletion : isCompletion;
      if (!history.isOk(operation) || !isRelevant) {
        continue;
      }
      if (!isRead) {
        long account = field(operation, "to");
        if (receiveOnly.contains(account)) {
          acknowledgedByAccount.merge(account, field(operation, "amount"), Long::sum);
          lastDepositByAccount.put(account, operation);
        }
        continue;
      }
      Map<Long, Long> readBalances = balances(operation);
      for (Map.Entry<Long, Long> lowerBound : acknowledgedByAccount.entrySet()) {
        long balance = readBalances.getOrDefault(lowerBound.getKey(), 0L);
        if (balance < lowerBound.getValue()) {
          findings.addViolation(
              Reason.format(
                  "%s found %d in account %d, which only receives, but transfers of %d to it"
                      + " had been acknowledged before.",
                  history.describe(operation), balance, lowerBound.getKey(), lowerBound.getValue()),
              operation,
              lastDepositByAccount.getOrDefault(lowerBound.getKey(), operation));
          return;
        }
      }
    }
  }

  /**
   * Checks a receive-only account, and returns whether its balance is valid. Uses the highest
   * balance among the final reads, since some servers may lag.
   */
  private boolean checkFinalBalance(
      long account, List<Integer> deposits, List<Integer> finalReads, boolean inRealTime) {
    int read =
        Collections.max(
            finalReads,
            Comparator.<Integer>comparingLong(it -> balance(it, account)).thenComparing(it -> it));
    int lastFinalRead = Collections.max(finalReads);
    List<Integer> acknowledgedBeforeRead =
        deposits.stream()
            .filter(it -> history.isOk(it) && history.precedes(it, lastFinalRead))
            .toList();
    List<Integer> acknowledged =
        acknowledgedBeforeRead.stream()
            .filter(it ->
                inRealTime
                    || invocationNanos(lastFinalRead) - completionNanos(it) >= STALENESS_MAX_NANOS)
            .toList();
    long lowerBound = sum(acknowledged);
    long upperBound = sum(deposits.stream().filter(it -> !history.isFailed(it)).toList());
    long finalBalance = balance(read, account);
    if (finalBalance < 0 && acknowledged.isEmpty()) {
      findings.report(
          "%s found %d in account %d, which only receives.",
          history.describe(read), finalBalance, account);
    } else if (finalBalance < lowerBound) {
      findings.addViolation(
          Reason.format(
              "%s found %d in account %d, which only receives, but transfers of %d to it were"
                  + " acknowledged: some are lost.",
              history.describe(read), finalBalance, account, lowerBound),
          read,
          acknowledged.getLast());
    } else if (finalBalance > upperBound) {
      findings.report(
          "%s found %d in account %d, but transfers of at most %d to it took effect: one"
              + " was repeated, or applied although it had failed.",
          history.describe(read), finalBalance, account, upperBound);
    } else if (finalBalance < sum(acknowledgedBeforeRead)) {
      findings.addDoubt(
          "Account %d lacks a transfer that was acknowledged shortly before the last read; it may be lost, or only late."
              .formatted(account));
    }
    return lowerBound <= finalBalance && finalBalance <= upperBound;
  }

  private long invocationNanos(int operation) {
    return history.columns().time(history.invokedAt(operation));
  }

  private long completionNanos(int operation) {
    return history.columns().time(history.completedAt(operation));
  }

  private long sum(List<Integer> transfers) {
    return transfers.stream().mapToLong(it -> field(it, "amount")).sum();
  }

  private long balance(int read, long account) {
    return balances(read).getOrDefault(account, 0L);
  }

  private Map<Long, Long> balances(int read) {
    Map<Long, Long> balances = new HashMap<>();
    bank.balances(read)
        .forEach((account, balance) ->
            balances.put(
                Long.valueOf(String.valueOf(account)),
                balance instanceof Number number ? number.longValue() : 0L));
    return balances;
  }

  private long field(int transfer, String name) {
    if (history.argument(transfer) instanceof Map<?, ?> fields
        && fields.get(name) instanceof Long number) {
      return number;
    }
    throw history.badInput(
        transfer,
        "a transfer has the numbers from, to and amount, not " + history.argument(transfer));
  }
}
