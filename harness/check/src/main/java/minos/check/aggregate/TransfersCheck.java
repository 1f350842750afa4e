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

/**
 * Checks a bank whose accounts begin at 0. The total reveals partly applied transfers. It does not
 * reveal lost or repeated transfers, but the balance of an account that only receives does.
 */
final class TransfersCheck {
  /** Without a real-time guarantee, reads this soon after the last transfer may be stale. */
  private static final long LAG_NANOS = 2_000_000_000L;

  private final ObjectHistory history;
  private final BankCheck bank;
  private final CheckFindings findings;

  private TransfersCheck(ObjectHistory history) {
    this.history = history;
    this.bank = new BankCheck(history, true, false);
    this.findings = bank.check(Optional.of(0L), (read, first) -> {});
  }

  /**
   * Checks a history of transfers.
   *
   * @param inRealTime whether each read must reflect the transfers that ended before it began
   */
  static CheckFindings of(ObjectHistory history, boolean inRealTime) {
    TransfersCheck check = new TransfersCheck(history);
    List<Integer> transfers = history.named("transfer").boxed().toList();
    Map<Long, List<Integer>> received =
        transfers.stream()
            .collect(
                Collectors.groupingBy(
                    it -> check.field(it, "to"), TreeMap::new, Collectors.toList()));
    transfers.forEach(it -> received.remove(check.field(it, "from")));
    List<Integer> finalReads =
        history.okByCompletion("read").stream()
            .filter(read ->
                transfers.isEmpty()
                    || (read > transfers.getLast()
                        && (inRealTime
                            || check.invocationNanos(read)
                                    - check.invocationNanos(transfers.getLast())
                                >= LAG_NANOS)))
            .toList();
    if (finalReads.isEmpty()) {
      check.findings.addDoubt(
          "Not checked for lost transfers: no read completed well after the last one.");
    } else {
      for (Map.Entry<Long, List<Integer>> entry : received.entrySet()) {
        if (!check.checkFinalBalance(entry.getKey(), entry.getValue(), finalReads)) {
          break;
        }
      }
    }
    if (inRealTime) {
      check.checkEachRead(received.keySet());
    }
    return check.findings;
  }

  private void checkEachRead(Set<Long> receiving) {
    Map<Long, Long> acknowledged = new TreeMap<>();
    Map<Long, Integer> latest = new TreeMap<>();
    for (int event : history.events()) {
      int operation = event >> 1;
      boolean isEnd = (event & 1) == 1;
      if (!history.isOk(operation) || isEnd == history.f(operation).equals("read")) {
        continue;
      }
      if (isEnd) {
        long account = field(operation, "to");
        if (receiving.contains(account)) {
          acknowledged.merge(account, field(operation, "amount"), Long::sum);
          latest.put(account, operation);
        }
        continue;
      }
      Map<Long, Long> found = balances(operation);
      for (Map.Entry<Long, Long> lowerBound : acknowledged.entrySet()) {
        long balance = found.getOrDefault(lowerBound.getKey(), 0L);
        if (balance < lowerBound.getValue()) {
          findings.addViolation(
              Reason.of(
                      "%s found %d in account %d, which only receives, but transfers of %d to it"
                          + " had been acknowledged before.")
                  .formatted(
                      history.describe(operation),
                      balance,
                      lowerBound.getKey(),
                      lowerBound.getValue()),
              operation,
              latest.getOrDefault(lowerBound.getKey(), operation));
          return;
        }
      }
    }
  }

  /** Some servers may lag behind, so the final read with the highest balance counts. */
  private boolean checkFinalBalance(
      long account, List<Integer> transfers, List<Integer> finalReads) {
    int read =
        Collections.max(
            finalReads,
            Comparator.<Integer>comparingLong(it -> balance(it, account)).thenComparing(it -> it));
    List<Integer> acknowledged =
        transfers.stream()
            .filter(it ->
                history.isOk(it)
                    && history.completed(it) < history.invoked(Collections.max(finalReads)))
            .toList();
    long lowerBound = sum(acknowledged);
    long upperBound = sum(transfers.stream().filter(it -> !history.isFailed(it)).toList());
    long found = balance(read, account);
    if (found < 0 && acknowledged.isEmpty()) {
      findings.addViolation(
          Reason.of("%s found %d in account %d, which only receives.")
              .formatted(history.describe(read), found, account),
          read);
    } else if (found < lowerBound) {
      findings.addViolation(
          Reason.of(
                  "%s found %d in account %d, which only receives, but transfers of %d to it were"
                      + " acknowledged: some are lost.")
              .formatted(history.describe(read), found, account, lowerBound),
          read,
          acknowledged.getLast());
    } else if (found > upperBound) {
      findings.addViolation(
          Reason.of(
                  "%s found %d in account %d, but transfers of at most %d to it took effect: one"
                      + " was repeated, or applied although it had failed.")
              .formatted(history.describe(read), found, account, upperBound),
          read);
    }
    return lowerBound <= found && found <= upperBound;
  }

  private long invocationNanos(int operation) {
    return history.columns().time(history.invoked(operation));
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
