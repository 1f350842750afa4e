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
 * Checks a bank whose accounts begin at 0. The total shows transfers that were applied in part, but
 * not those that were lost or repeated as a whole. An account that only receives shows them.
 */
final class TransfersCheck {
  /** Without real time, reads so soon after the last transfer may be stale. */
  private static final long LAG_NANOS = 2_000_000_000L;

  private final ObjectHistory part;
  private final BankCheck bank;
  private final CheckFindings findings;

  private TransfersCheck(ObjectHistory part) {
    this.part = part;
    this.bank = new BankCheck(part, true, false);
    this.findings = bank.check(Optional.of(0L), (read, first) -> {});
  }

  /**
   * @param inRealTime whether each read must have the transfers that ended before it began
   */
  static CheckFindings of(ObjectHistory part, boolean inRealTime) {
    TransfersCheck check = new TransfersCheck(part);
    List<Integer> transfers = part.named("transfer").boxed().toList();
    Map<Long, List<Integer>> received =
        transfers.stream()
            .collect(
                Collectors.groupingBy(
                    it -> check.field(it, "to"), TreeMap::new, Collectors.toList()));
    transfers.forEach(it -> received.remove(check.field(it, "from")));
    List<Integer> last =
        part.okByEnd("read").stream()
            .filter(read ->
                transfers.isEmpty()
                    || (read > transfers.getLast()
                        && (inRealTime
                            || check.began(read) - check.began(transfers.getLast()) >= LAG_NANOS)))
            .toList();
    if (last.isEmpty()) {
      check.findings.unsure(
          "Not checked for lost transfers: no read completed well after the last one.");
    } else {
      for (Map.Entry<Long, List<Integer>> its : received.entrySet()) {
        if (!check.isRight(its.getKey(), its.getValue(), last)) {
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
    for (int event : part.events()) {
      int operation = event >> 1;
      boolean isEnd = (event & 1) == 1;
      if (!part.isOk(operation) || isEnd == part.f(operation).equals("read")) {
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
      for (Map.Entry<Long, Long> least : acknowledged.entrySet()) {
        long balance = found.getOrDefault(least.getKey(), 0L);
        if (balance < least.getValue()) {
          findings.wrong(
              Reason.of(
                      "%s found %d in account %d, which only receives, but transfers of %d to it"
                          + " had been acknowledged before.")
                  .formatted(part.describe(operation), balance, least.getKey(), least.getValue()),
              operation,
              latest.getOrDefault(least.getKey(), operation));
          return;
        }
      }
    }
  }

  /** Some servers may lag behind, so the best of the last reads counts. */
  private boolean isRight(long account, List<Integer> transfers, List<Integer> last) {
    int read =
        Collections.max(
            last,
            Comparator.<Integer>comparingLong(it -> balance(it, account)).thenComparing(it -> it));
    List<Integer> acknowledged =
        transfers.stream()
            .filter(it -> part.isOk(it) && part.completed(it) < part.invoked(Collections.max(last)))
            .toList();
    long least = sum(acknowledged);
    long most = sum(transfers.stream().filter(it -> !part.isFailed(it)).toList());
    long found = balance(read, account);
    if (found < least) {
      findings.wrong(
          Reason.of(
                  "%s found %d in account %d, which only receives, but transfers of %d to it were"
                      + " acknowledged: some are lost.")
              .formatted(part.describe(read), found, account, least),
          read,
          acknowledged.getLast());
    } else if (found > most) {
      findings.wrong(
          Reason.of(
                  "%s found %d in account %d, but transfers of at most %d to it took effect: one"
                      + " was repeated, or applied although it had failed.")
              .formatted(part.describe(read), found, account, most),
          read);
    }
    return least <= found && found <= most;
  }

  private long began(int operation) {
    return part.columns().time(part.invoked(operation));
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
    if (part.argument(transfer) instanceof Map<?, ?> fields
        && fields.get(name) instanceof Long number) {
      return number;
    }
    throw part.wrong(
        transfer, "a transfer has the numbers from, to and amount, not " + part.argument(transfer));
  }
}
