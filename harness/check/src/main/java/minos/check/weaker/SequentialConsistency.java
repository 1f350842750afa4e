package minos.check.weaker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.calls.CountedMismatches;
import minos.check.linear.Linearizability;
import minos.check.linear.MismatchReadings;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.history.Mismatch;
import minos.history.Operation;
import minos.model.MismatchCalls;
import minos.model.Model;

/**
 * Checks sequential consistency: all operations must have one legal order that preserves each
 * process's order (Lamport 1979). Real time does not matter.
 *
 * <p>Unlike linearizability, this cannot be checked per object. The search is exponential in the
 * number of processes at worst, and yields unknown if it exceeds the budget. Two cheaper checks run
 * first: linearizability, which is stronger, and for registers an isolation check, {@link
 * RegistersAsTransactions}.
 */
public record SequentialConsistency(Model<?> model) implements Checker {
  static final String NO_ORDER_MESSAGE =
      "No order of all operations keeps the order of each process and explains every result.";

  private static final String NAME = "sequential";

  private static final int STEPS_PER_TURN = 1024;
  private static final int HEURISTIC_STEPS_PER_TURN = 4 * STEPS_PER_TURN;
  private static final int TURNS_AFTER_OOM = 100;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict check(Columns history, Budget budget) {
    try {
      long startNanos = budget.nanoClock().getAsLong();
      Set<Mismatch> present =
          MismatchCalls.isKnownTo(model)
              ? history
                  .operations()
                  .mapToObj(op -> CountedMismatches.of(history, op))
                  .collect(Collectors.toSet())
              : Set.of();
      return Verdicts.unknownIfModelFailed(
          model,
          MismatchReadings.check(
              present,
              counted ->
                  check(
                      model,
                      history,
                      counted,
                      counted == CountedMismatches.NONE
                          ? budget
                          : remainingBudget(budget, startNanos))));
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(NAME, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  private static <S> Verdict check(
      Model<S> model, Columns history, CountedMismatches counted, Budget budget) {
    OperationsByProcess<S> byProcess = new OperationsByProcess<>(model, history, counted);
    if (byProcess.size() == 0) {
      return history.isEmpty()
          ? Verdict.unknown(NAME, "Not checked: the history has no client operations.")
          : Verdict.valid(NAME);
    }
    OptionalInt impossibleRead = byProcess.firstImpossibleRead();
    if (impossibleRead.isPresent()) {
      return Verdicts.invalid(
          NAME,
          Reason.format(
              "%s Nobody wrote the value that %s needs, and the initial value cannot explain"
                  + " it.",
              NO_ORDER_MESSAGE, describe(history, byProcess, impossibleRead.getAsInt())));
    }
    long startNanos = budget.nanoClock().getAsLong();
    Budget quarterBudget = withTimeLimit(budget, budget.time().dividedBy(4));
    Verdict linearizability =
        Linearizability.ofRecorded(model).brief().check(history, quarterBudget);
    if (linearizability.validity() == Validity.VALID) {
      return Verdict.valid(NAME);
    }
    Budget halfBudget = withTimeLimit(budget, budget.time().dividedBy(2));
    // Transactions have no read that only excludes a value.
    Optional<Verdict> asTransactions =
        counted == CountedMismatches.NONE
            ? RegistersAsTransactions.check(NAME, byProcess, history, halfBudget)
            : Optional.empty();
    return asTransactions.orElseGet(
        () -> search(byProcess, history, remainingBudget(budget, startNanos)));
  }

  private static Budget remainingBudget(Budget budget, long startNanos) {
    long elapsedNanos = budget.nanoClock().getAsLong() - startNanos;
    return withTimeLimit(budget, budget.time().minusNanos(elapsedNanos));
  }

  private static Budget withTimeLimit(Budget budget, Duration time) {
    return new Budget(new Limits(time, budget.limits().memoryBytes()), budget.nanoClock());
  }

  /** Lets the exhaustive and the heuristic search take turns, until either one decides. */
  static <S> Verdict search(OperationsByProcess<S> byProcess, Columns history, Budget budget) {
    BooleanSupplier isTimedOut = budget.startTimer();
    InterleavingSearch<S> exhaustiveSearch =
        new InterleavingSearch<>(byProcess, budget.limits().memoryBytes());
    CommitTimeSearch<S> heuristicSearch = new CommitTimeSearch<>(byProcess);
    String stopReason = "The check ran out of time; raise --check-budget";
    // If the exhaustive search runs out of memory, the heuristic gets some more turns.
    int turnsLeftAfterOom = TURNS_AFTER_OOM;
    do {
      InterleavingSearch.Outcome outcome = exhaustiveSearch.run(STEPS_PER_TURN);
      if (outcome == InterleavingSearch.Outcome.NO_ORDER) {
        return invalidVerdict(history, byProcess, exhaustiveSearch);
      }
      if (outcome == InterleavingSearch.Outcome.FOUND
          || heuristicSearch.run(HEURISTIC_STEPS_PER_TURN)) {
        return Verdict.valid(NAME);
      }
      if (exhaustiveSearch.isOutOfMemory()) {
        turnsLeftAfterOom--;
      }
      if (turnsLeftAfterOom == 0) {
        stopReason = "The check ran out of memory; raise --check-memory";
      }
    } while (turnsLeftAfterOom > 0 && !isTimedOut.getAsBoolean());
    return Verdict.unknown(
        NAME,
        "%s, or test with fewer processes. %,d configurations were tried; of %,d operations at most %,d were put in order."
            .formatted(
                stopReason,
                exhaustiveSearch.configurationCount(),
                byProcess.okCount(),
                Math.max(exhaustiveSearch.maxOkCount(), heuristicSearch.maxOkCount())));
  }

  private static Reason describe(Columns history, OperationsByProcess<?> byProcess, int opNumber) {
    Operation operation = history.operation(opNumber);
    String key = operation.key() == null ? "" : " of key " + operation.key();
    return Reason.ofOperation(
        operation,
        operation.isFailed()
            ? "refused cas " + operation.argument() + key
            : operation.f() + key + " with value " + byProcess.call(opNumber).result(),
        /* remark= */ "");
  }

  private static <S> Verdict invalidVerdict(
      Columns history, OperationsByProcess<S> byProcess, InterleavingSearch<S> search) {
    List<Reason> blockedReasons =
        search.blockedOperations().stream()
            .map(blocked ->
                Reason.of(
                    describe(history, byProcess, blocked.operation()),
                    " finds the state ",
                    blocked.state()))
            .toList();
    return Verdicts.invalid(
        NAME,
        Reason.format(
            "%s The longest viable prefix has %,d of %,d operations; after it, %s.",
            NO_ORDER_MESSAGE,
            search.maxOkCount(),
            byProcess.okCount(),
            Reason.join(", and ", blockedReasons)));
  }
}
