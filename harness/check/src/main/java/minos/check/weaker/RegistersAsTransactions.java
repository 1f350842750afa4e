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
 * Checks sequential consistency of registers on which each value is written once: it is the same as
 * serializability in the order of each process, with each operation as a transaction. That check
 * learns from the reads, and finds contradictions that a search would need too long for.
 */
final class RegistersAsTransactions {
  private static final Isolation LEVEL =
      new Isolation(Isolation.Level.SERIALIZABLE, Isolation.Order.SESSION);

  private RegistersAsTransactions() {}

  /** The verdict; empty if the objects are others, values repeat, or the check cannot decide. */
  static Optional<Verdict> check(
      String name, OperationsByProcess<?> programs, Columns history, Budget budget) {
    if (!programs.areRegisters()
        || !(programs.model() instanceof OneValue model)
        || !areDistinct(programs, model)) {
      return Optional.empty();
    }
    Columns columns = transactions(programs, history);
    InitialValues initial = new InitialValues(model.initial().orElse(null), NilReads.ABSENT);
    Transactions transactions =
        TransactionParser.parse(columns, IntStream.range(0, columns.size()), initial, "operation");
    BooleanSupplier isOver = budget.startTimer();
    if (!transactions.read() || isOver.getAsBoolean()) {
      return Optional.empty();
    }
    return switch (IsolationResult.of(transactions, LEVEL, isOver)) {
      case IsolationResult.Valid valid -> Optional.of(Verdict.valid(name));
      case IsolationResult.Broken broken ->
          Optional.of(Verdicts.invalid(name, reason(broken.anomalies().getFirst())));
      case IsolationResult.Undecided undecided -> Optional.empty();
    };
  }

  private static Reason reason(FoundAnomaly found) {
    return Reason.of("%s %s: %s.")
        .formatted(SequentialConsistency.NO_ORDER, found.anomaly().name(), found.words());
  }

  private static IntStream operations(OperationsByProcess<?> programs) {
    return programs.all().stream().flatMapToInt(Arrays::stream);
  }

  private static boolean areDistinct(OperationsByProcess<?> programs, OneValue model) {
    Set<List<Object>> written = new HashSet<>();
    return !(model.initial().orElse(null) instanceof Map)
        && operations(programs)
            .allMatch(operation -> {
              Access access = programs.access(operation).orElseThrow();
              return !(access.found() instanceof List)
                  && (!access.leaves()
                      || (!Optional.ofNullable(access.left()).equals(model.initial())
                          && written.add(programs.version(operation, access.left()))));
            });
  }

  /**
   * The ok operations, and those of unknown outcome whose values they depend on; the rest need not
   * happen.
   */
  private static BitSet happened(OperationsByProcess<?> programs) {
    Map<List<Object>, Integer> unknown = new HashMap<>();
    operations(programs)
        .filter(one -> !programs.isOk(one))
        .forEach(one ->
            unknown.put(programs.version(one, programs.access(one).orElseThrow().left()), one));
    BitSet happened = new BitSet();
    for (int ok : operations(programs).filter(programs::isOk).toArray()) {
      for (Integer next = ok; next != null; ) {
        happened.set(next);
        Access access = programs.access(next).orElseThrow();
        next = access.finds() ? unknown.remove(programs.version(next, access.found())) : null;
      }
    }
    return happened;
  }

  private static Columns transactions(OperationsByProcess<?> programs, Columns history) {
    BitSet happened = happened(programs);
    ColumnsBuilder transactions = new ColumnsBuilder();
    for (int event = 0; event < history.events(); event++) {
      int number = history.event(event) >> 1;
      if (happened.get(number)) {
        Operation operation = history.operation(number);
        Op op =
            (history.event(event) & 1) == 0
                ? operation.invocation()
                : operation.completion().orElseThrow();
        transactions.add(
            transaction(
                op,
                op.index(),
                op.type() == Op.Type.INVOKE,
                programs.access(number).orElseThrow()));
      }
    }
    happened.stream()
        .filter(number -> history.completed(number) == Columns.NEVER)
        .forEach(open ->
            transactions.add(
                transaction(
                    history.operation(open).invocation(),
                    transactions.nextIndex(),
                    false,
                    programs.access(open).orElseThrow())));
    return transactions.columns();
  }

  private static Op transaction(Op op, long index, boolean begins, Access access) {
    Object key = Objects.requireNonNullElse(op.key(), "the register");
    List<List<@Nullable Object>> steps = new ArrayList<>();
    if (access.finds()) {
      steps.add(Arrays.asList("r", key, access.found()));
    }
    if (access.leaves()) {
      steps.add(Arrays.asList("w", key, access.left()));
    }
    return new Op(
        index, 0, op.process(), begins ? Op.Type.INVOKE : Op.Type.OK, "txn", null, steps, Map.of());
  }
}
