package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.history.Columns;
import minos.history.Operation;
import minos.model.Model;
import minos.model.MultiRegister;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history of transactions satisfies an isolation level. Dependency cycles reveal
 * most anomalies (Adya 1999; Kingsbury and Alvaro, "Elle", VLDB 2020). An acyclic history is valid
 * only if a commit order is found in which every transaction passes the level's commit test (Crooks
 * et al. 2017). Takes about linear time for histories of ordinary databases.
 */
public final class IsolationChecker implements Checker {
  private static final int SEARCHED_REGISTERS_MAX = 64;

  private final Isolation isolation;
  private final InitialValues initialValues;
  private final OrderFinder orderFinder;

  /** A search by states that may find a strictly serializable order. */
  public interface OrderFinder {
    /** Returns a function from a database's number to its operations in that order, if found. */
    IntFunction<Optional<int[]>> of(Model<?> registers, Columns columns, Budget budget);
  }

  public IsolationChecker(Isolation isolation) {
    this(isolation, /* initial= */ null, NilReads.ABSENT);
  }

  /**
   * Creates a checker for registers with initial values.
   *
   * @param initial one value for all registers (null for nil), or a map from register name to value
   */
  public IsolationChecker(Isolation isolation, @Nullable Object initial, NilReads nilReads) {
    this(
        isolation,
        new InitialValues(initial, nilReads),
        (registers, columns, budget) -> key -> Optional.empty());
  }

  private IsolationChecker(
      Isolation isolation, InitialValues initialValues, OrderFinder orderFinder) {
    this.isolation = isolation;
    this.initialValues = initialValues;
    this.orderFinder = orderFinder;
  }

  /** Returns a copy that first asks the finder if values repeat on a few registers. */
  public IsolationChecker trying(OrderFinder finder) {
    return new IsolationChecker(isolation, initialValues, finder);
  }

  @Override
  public String name() {
    return isolation.name();
  }

  /**
   * Returns the checker that demands the order of each process instead of real time, or this one.
   */
  public IsolationChecker withoutRealTime() {
    return isolation.order() == Isolation.Order.REALTIME
        ? new IsolationChecker(
            new Isolation(isolation.level(), Isolation.Order.SESSION), initialValues, orderFinder)
        : this;
  }

  /** Returns a copy of this checker for registers with the given initial value. */
  public IsolationChecker withInitialValue(Object value) {
    return new IsolationChecker(isolation, value, initialValues.nilReads()).trying(orderFinder);
  }

  /**
   * Checks the transactions of each key as a separate database, as in Jepsen's independent tests.
   * That key belongs to the whole operation; it is not the key of a register within a transaction.
   */
  @Override
  public Verdict check(Columns columns, Budget budget) {
    BooleanSupplier isTimedOut = budget.startTimer();
    MultiRegister registers = new MultiRegister(initialValues.initial(), initialValues.nilReads());
    IntFunction<Optional<int[]>> orders = orderFinder.of(registers, columns, budget);
    Columns.ByKey byKey = columns.byKey();
    List<Verdict> verdicts = new ArrayList<>();
    for (int keyIndex = 0; keyIndex < columns.keys(); keyIndex++) {
      Object keyName = columns.keyAt(keyIndex);
      int database = keyIndex;
      int[] operations = byKey.operationsOf(keyIndex).toArray();
      String checkerName = keyName == null ? name() : name() + " key " + keyName;
      verdicts.add(
          isTimedOut.getAsBoolean()
              ? Verdict.unknown(checkerName, UniqueValueHistoryChecker.TIMEOUT_REASON)
              : checkDatabase(
                  checkerName, columns, operations, () -> orders.apply(database), isTimedOut));
    }
    return verdicts.size() == 1 ? verdicts.getFirst() : Verdict.of(name(), verdicts);
  }

  private Verdict checkDatabase(
      String name,
      Columns columns,
      int[] operations,
      Supplier<Optional<int[]>> order,
      BooleanSupplier isTimedOut) {
    try {
      Transactions transactions =
          TransactionParser.parse(
              columns, IntStream.of(operations), initialValues, /* noun= */ "txn");
      if (!transactions.hasReads()) {
        return Verdict.unknown(name, "Not checked: no committed transaction reads.");
      }
      BooleanSupplier isSerial =
          () -> columns.hasRealTime() && hasLinearization(transactions, operations, order);
      // Where a read may see any version, the first assignment of reads nearly always decides.
      boolean searchesFirst = !Isolation.Level.READ_COMMITTED.isAtLeast(isolation.level());
      if (searchesFirst && isSerial.getAsBoolean()) {
        return Verdict.valid(name);
      }
      Verdict verdict = checkDatabase(name, transactions, isTimedOut);
      return !searchesFirst && verdict.validity() == Validity.UNKNOWN && isSerial.getAsBoolean()
          ? Verdict.valid(name)
          : verdict;
    } catch (IllegalArgumentException e) {
      return Verdict.unknown(name, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  /**
   * Whether a short search finds a strictly serializable order for registers whose values repeat.
   * Dependencies need the writer of each value read, but that search needs only the states, and
   * those are small if there are few registers.
   */
  private boolean hasLinearization(
      Transactions transactions, int[] operations, Supplier<Optional<int[]>> order) {
    if (!transactions.hasRepeatedValues()
        || transactions.hasListValues()
        || transactions.keyCount() > SEARCHED_REGISTERS_MAX) {
      return false;
    }
    return order
        .get()
        .map(found -> IntStream.of(found).map(op -> Arrays.binarySearch(operations, op)).toArray())
        .filter(found -> UniqueValueHistoryChecker.acceptsSerial(transactions, isolation, found))
        .isPresent();
  }

  private Verdict checkDatabase(
      String name, Transactions transactions, BooleanSupplier isTimedOut) {
    return switch (IsolationResult.check(transactions, isolation, isTimedOut)) {
      case IsolationResult.Valid valid -> Verdict.valid(name);
      case IsolationResult.Violated violated ->
          new ViolationReport(name, transactions, violated.anomalies()).verdict();
      case IsolationResult.Undecided undecided -> Verdicts.unknown(name, undecided.reason());
    };
  }

  /** Explains how a history violates the isolation level. */
  private record ViolationReport(
      String name, Transactions transactions, List<FoundAnomaly> anomalies) {

    Verdict verdict() {
      FoundAnomaly worst = anomalies.getFirst();
      List<Reason> reasons = new ArrayList<>();
      anomalies.forEach(
          anomaly -> reasons.add(Reason.of(anomaly.type().name(), ": ", evidence(anomaly))));
      reasons.add(Reason.of(summary()));
      return new Verdict(
          Validity.INVALID,
          name,
          Reasons.of(reasons),
          /* parts= */ List.of(),
          Optional.of(counterexample(worst)));
    }

    private static Reason evidence(FoundAnomaly anomaly) {
      return Reason.format(
          "%s. This %s.", anomaly.description(), anomaly.type().describeViolatedModels());
    }

    private String summary() {
      List<Isolation> violated =
          Isolation.all().stream()
              .filter(model -> anomalies.stream().anyMatch(it -> it.type().violates(model)))
              .toList();
      String weakest =
          violated.stream()
              .filter(model -> violated.stream().noneMatch(other -> isStronger(model, other)))
              .map(Isolation::name)
              .collect(Collectors.joining(", "));
      return "The history violates " + weakest + " and all stronger models.";
    }

    private static boolean isStronger(Isolation model, Isolation other) {
      return model.isAtLeast(other) && !model.equals(other);
    }

    private Counterexample counterexample(FoundAnomaly anomaly) {
      List<Operation> involved =
          anomaly.transactions().stream().sorted().map(transactions::operation).toList();
      return new Counterexample(
          transactions.operation(anomaly.offender()),
          /* possible= */ List.of(),
          new Certificate.InProse(
              anomaly.type().name(), involved, evidence(anomaly), /* isTitled= */ true));
    }
  }
}
