package minos.check.aggregate;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code bank} checker: transfers must never change the total balance. Balances must be
 * numbers, and by default non-negative. An account missing from a read counts as 0.
 */
final class BankCheck {
  private final ObjectHistory history;
  private final CheckFindings findings;
  private final boolean allowsNegative;

  BankCheck(ObjectHistory history, boolean allowsNegative, boolean strict) {
    this.history = history;
    this.allowsNegative = allowsNegative;
    this.findings = new CheckFindings(history, strict);
  }

  /**
   * Checks a bank history.
   *
   * @param total the expected sum of all balances; if empty, the sum in the first read
   * @param allowsNegative whether balances may be negative
   * @param strict whether every read must have the same accounts
   */
  static CheckFindings run(
      ObjectHistory history, Optional<Long> total, boolean allowsNegative, boolean strict) {
    BankCheck bank = new BankCheck(history, allowsNegative, strict);
    return bank.check(total, bank::checkSameAccounts);
  }

  /**
   * Checks the balances and the total of every successful read.
   *
   * @param accountCheck is given the operation numbers of a read and of the first read with numeric
   *     balances, and compares their accounts
   */
  CheckFindings check(Optional<Long> total, BiConsumer<Integer, Integer> accountCheck) {
    history.requireSupportedOperations("bank", List.of("transfer", "read"));
    List<Integer> reads = history.okOperationsInCompletionOrder("read");
    Optional<Integer> firstNumericRead =
        reads.stream().filter(this::hasNumericBalances).findFirst();
    if (reads.isEmpty()) {
      findings.addDoubt("Not checked: no read of the balances completed.");
    }
    for (int read : reads) {
      boolean areBalancesValid = checkBalances(read);
      if (areBalancesValid) {
        total.ifPresentOrElse(
            expected -> checkTotal(read, BigDecimal.valueOf(expected)),
            () -> firstNumericRead.ifPresent(firstRead -> checkSameTotal(read, firstRead)));
      }
      if (balances(read).containsKey("nil")) {
        reportViolation(read, "an account has the id nil");
      }
      firstNumericRead.ifPresent(firstRead -> accountCheck.accept(read, firstRead));
    }
    return findings;
  }

  private boolean hasNumericBalances(int read) {
    return !balances(read).isEmpty()
        && balances(read).values().stream().allMatch(Number.class::isInstance);
  }

  /** Reports the read's first invalid balance. Returns whether all are valid. */
  private boolean checkBalances(int read) {
    for (Map.Entry<?, ?> balance : balances(read).entrySet()) {
      if (balance.getValue() instanceof String text && text.matches("-?[0-9.]+")) {
        // A numeric string is a client bug, not a store bug.
        throw history.badInput(read, "a balance must be a number, not the text " + text);
      }
      boolean isForbiddenNegative =
          !allowsNegative
              && balance.getValue() instanceof Number number
              && number.doubleValue() < 0;
      if (!(balance.getValue() instanceof Number) || isForbiddenNegative) {
        reportViolation(
            read, "account %s holds %s".formatted(balance.getKey(), balance.getValue()));
        return false;
      }
    }
    return true;
  }

  private void checkTotal(int read, BigDecimal expected) {
    if (sum(read).compareTo(expected) != 0) {
      reportViolation(
          read,
          "the total is %s, not %s".formatted(sum(read).toPlainString(), expected.toPlainString()));
    }
  }

  private void checkSameTotal(int read, int firstRead) {
    if (sum(read).compareTo(sum(firstRead)) != 0) {
      findings.report(
          "%s found a total of %s, but %s found %s.",
          history.describe(read),
          sum(read).toPlainString(),
          history.describe(firstRead),
          sum(firstRead).toPlainString());
    }
  }

  private void checkSameAccounts(int read, int firstRead) {
    if (!balances(read).keySet().equals(balances(firstRead).keySet())) {
      findings.reportOrNote(
          "%s found the accounts %s, but %s found %s.",
          history.describe(read),
          balances(read).keySet(),
          history.describe(firstRead),
          balances(firstRead).keySet());
    }
  }

  Map<?, ?> balances(int read) {
    return switch (history.result(read)) {
      case null -> Map.of();
      case Map<?, ?> balances -> balances;
      case List<?> balances -> {
        Map<Integer, @Nullable Object> byIndex = new LinkedHashMap<>();
        balances.forEach(balance -> byIndex.put(byIndex.size(), balance));
        yield byIndex;
      }
      case Object other ->
          throw history.badInput(
              read, "a read of bank returns a map or list of balances, not " + other);
    };
  }

  private BigDecimal sum(int read) {
    return balances(read).values().stream()
        .map(balance -> new BigDecimal(String.valueOf(balance)))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private void reportViolation(int read, String problem) {
    findings.report("%s found that %s.", history.describe(read), problem);
  }
}
