package minos.check.aggregate;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code bank} checker: checks that transfers between accounts never change the total of
 * all balances. Each balance is a number and, unless allowed, none is negative. Accounts that a
 * read lacks count as 0.
 */
final class BankCheck {
  private final ObjectHistory part;
  private final CheckFindings tally;
  private final boolean belowZero;

  BankCheck(ObjectHistory part, boolean belowZero, boolean strict) {
    this.part = part;
    this.belowZero = belowZero;
    this.tally = new CheckFindings(part, strict);
  }

  /**
   * @param total of all balances; if empty, that of the first read
   * @param belowZero whether balances may be negative
   * @param strict whether every read must have the same accounts
   */
  static CheckFindings of(
      ObjectHistory part, Optional<Long> total, boolean belowZero, boolean strict) {
    BankCheck bank = new BankCheck(part, belowZero, strict);
    return bank.check(total, bank::sameAccounts);
  }

  /**
   * @param accounts compares the accounts of a read with those of the first one
   */
  CheckFindings check(Optional<Long> total, BiConsumer<Integer, Integer> accounts) {
    part.each("bank", List.of("transfer", "read"), operation -> {});
    List<Integer> reads = part.okByEnd("read");
    Optional<Integer> first =
        reads.stream()
            .filter(read ->
                !balances(read).isEmpty()
                    && balances(read).values().stream().allMatch(Number.class::isInstance))
            .findFirst();
    if (reads.isEmpty()) {
      tally.unsure("Not checked: no read of the balances completed.");
    }
    for (int read : reads) {
      if (eachIsRight(read)) {
        total.ifPresentOrElse(
            expected -> compare(read, BigDecimal.valueOf(expected)),
            () -> first.ifPresent(before -> compare(read, before)));
      }
      if (balances(read).containsKey("nil")) {
        wrong(read, "an account has the id nil");
      }
      first.ifPresent(before -> accounts.accept(read, before));
    }
    return tally;
  }

  private boolean eachIsRight(int read) {
    for (Map.Entry<?, ?> balance : balances(read).entrySet()) {
      if (balance.getValue() instanceof String text && text.matches("-?[0-9.]+")) {
        // The client, not the store, is to blame.
        throw part.wrong(read, "a balance must be a number, not the text " + text);
      }
      if (!(balance.getValue() instanceof Number number)
          || (!belowZero && number.doubleValue() < 0)) {
        wrong(read, "account %s holds %s".formatted(balance.getKey(), balance.getValue()));
        return false;
      }
    }
    return true;
  }

  private void compare(int read, BigDecimal expected) {
    if (sum(read).compareTo(expected) != 0) {
      wrong(
          read,
          "the total is %s, not %s".formatted(sum(read).toPlainString(), expected.toPlainString()));
    }
  }

  private void compare(int read, int before) {
    if (sum(read).compareTo(sum(before)) != 0) {
      tally.wrong(
          Reason.of("%s found a total of %s, but %s found %s.")
              .formatted(
                  part.describe(read),
                  sum(read).toPlainString(),
                  part.describe(before),
                  sum(before).toPlainString()),
          read,
          before);
    }
  }

  private void sameAccounts(int read, int before) {
    if (!balances(read).keySet().equals(balances(before).keySet())) {
      tally.finding(
          Reason.of("%s found the accounts %s, but %s found %s.")
              .formatted(
                  part.describe(read),
                  balances(read).keySet(),
                  part.describe(before),
                  balances(before).keySet()),
          read,
          before);
    }
  }

  Map<?, ?> balances(int read) {
    return switch (part.result(read)) {
      case null -> Map.of();
      case Map<?, ?> balances -> balances;
      case List<?> balances -> {
        Map<Integer, @Nullable Object> byPlace = new LinkedHashMap<>();
        balances.forEach(balance -> byPlace.put(byPlace.size(), balance));
        yield byPlace;
      }
      case Object other ->
          throw part.wrong(read, "a read of bank returns a map or list of balances, not " + other);
    };
  }

  private BigDecimal sum(int read) {
    return balances(read).values().stream()
        .map(balance -> new BigDecimal(String.valueOf(balance)))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private void wrong(int read, String what) {
    tally.wrong(Reason.of("%s found that %s.").formatted(part.describe(read), what), read);
  }
}
