package minos.check.weaker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationResult;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Operation;
import minos.model.Access;
import minos.model.NilReads;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;

/**
 * Checks sequential consistency of registers with unique values as strong-session serializability,
 * with one transaction per operation. That check infers dependencies from the reads, and finds
 * contradictions much faster than a search.
 *
 * <p>An {@link Access} "finds" the value that it reads or expects, and "leaves" the value that it
 * writes.
 */
final class RegistersAsTransactions {
  private static final Isolation LEVEL =
      new Isolation(Isolation.Level.SERIALIZABLE, Isolation.Order.SESSION);

  private RegistersAsTransactions() {}

  /**
   * The verdict; empty if the objects are not registers, values repeat, or the check cannot decide.
   */
  static Optional<Verdict> check(
      String name, OperationsByProcess<?> byProcess, Columns history, Budget budget) {
    if (!byProcess.areRegisters()
        || !(byProcess.model() instanceof OneValue model)
        || !hasUniquePlainValues(byProcess, model)) {
      return Optional.empty();
    }
    Columns columns = transactions(byProcess, history);
    InitialValues initial = new InitialValues(model.initial().orElse(null), NilReads.ABSENT);
    Transactions transactions =
        TransactionParser.parse(columns, columns.operations(), initial, /* noun= */ "operation");
    BooleanSupplier isTimedOut = budget.startTimer();
    if (!transactions.hasReads() || isTimedOut.getAsBoolean()) {
      return Optional.empty();
    }
    return switch (IsolationResult.check(transactions, LEVEL, isTimedOut)) {
      case IsolationResult.Valid valid -> Optional.of(Verdict.valid(name));
      case IsolationResult.Violated violated ->
          Optional.of(Verdicts.invalid(name, reason(violated.anomalies().getFirst())));
      case IsolationResult.Undecided undecided -> Optional.empty();
    };
  }

  private static Reason reason(FoundAnomaly anomaly) {
    return Reason.format(
        "%s %s: %s.",
        SequentialConsistency.NO_ORDER_MESSAGE, anomaly.type().name(), anomaly.description());
  }

  private static IntStream operations(OperationsByProcess<?> byProcess) {
    return byProcess.operationsOfEachProcess().stream().flatMapToInt(Arrays::stream);
  }

  private static boolean hasUniquePlainValues(OperationsByProcess<?> byProcess, OneValue model) {
    if (model.initial().orElse(null) instanceof Map) {
      return false; // InitialValues would interpret a map as one initial value per register.
    }
    Set<List<Object>> written = new HashSet<>();
    for (int operation : operations(byProcess).toArray()) {
      Access access = byProcess.access(operation).orElseThrow();
      if (access.found() instanceof List) {
        return false; // It would look like the read of a list of appends.
      }
      if (access.leaves()) {
        boolean writesInitial = Optional.ofNullable(access.left()).equals(model.initial());
        if (writesInitial || !written.add(byProcess.valueKey(operation, access.left()))) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * The ok operations, plus the crashed writes (those of unknown outcome) that they read from,
   * directly or through a chain of crashed compare-and-sets. Other crashed writes can be ignored.
   */
  private static BitSet effectiveOps(OperationsByProcess<?> byProcess) {
    Map<List<Object>, Integer> crashedWrites = new HashMap<>();
    operations(byProcess)
        .filter(op -> !byProcess.isOk(op))
        .forEach(op ->
            crashedWrites.put(
                byProcess.valueKey(op, byProcess.access(op).orElseThrow().left()), op));
    BitSet effectiveOps = new BitSet();
    for (int ok : operations(byProcess).filter(byProcess::isOk).toArray()) {
      for (Integer next = ok; next != null; ) {
        effectiveOps.set(next);
        Access access = byProcess.access(next).orElseThrow();
        next =
            access.finds() ? crashedWrites.remove(byProcess.valueKey(next, access.found())) : null;
      }
    }
    return effectiveOps;
  }

  private static Columns transactions(OperationsByProcess<?> byProcess, Columns history) {
    BitSet effectiveOps = effectiveOps(byProcess);
    ColumnsBuilder transactions = new ColumnsBuilder();
    for (int event = 0; event < history.events(); event++) {
      int number = history.operationAt(event);
      if (effectiveOps.get(number)) {
        Operation operation = history.operation(number);
        boolean isInvocation = history.isInvocationAt(event);
        Op op = isInvocation ? operation.invocation() : operation.completion().orElseThrow();
        Access access = byProcess.access(number).orElseThrow();
        transactions.add(transaction(op, op.index(), op.type() == Op.Type.INVOKE, access));
      }
    }
    effectiveOps.stream()
        .filter(number -> history.completed(number) == Columns.NEVER)
        .forEach(open -> {
          // The write was read, so it gets an ok completion at the end of the history.
          Op invocation = history.operation(open).invocation();
          Access access = byProcess.access(open).orElseThrow();
          transactions.add(
              transaction(invocation, transactions.nextIndex(), /* isInvocation= */ false, access));
        });
    return transactions.columns();
  }

  private static Op transaction(Op op, long index, boolean isInvocation, Access access) {
    Object key = Objects.requireNonNullElse(op.key(), "the register");
    List<List<@Nullable Object>> microOps = new ArrayList<>();
    if (access.finds()) {
      microOps.add(Arrays.asList("r", key, access.found()));
    }
    if (access.leaves()) {
      microOps.add(Arrays.asList("w", key, access.left()));
    }
    return new Op(
        index,
        /* time= */ 0,
        op.process(),
        isInvocation ? Op.Type.INVOKE : Op.Type.OK,
        "txn",
        /* key= */ null,
        microOps,
        /* extra= */ Map.of());
  }
}
