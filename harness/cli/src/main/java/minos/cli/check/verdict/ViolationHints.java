package minos.cli.check.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.check.linear.Linearizability;
import minos.check.linear.WitnessSearch;
import minos.check.proof.Reasons;
import minos.cli.check.verdict.HistoryChecker.CheckResult;
import minos.history.Columns;
import minos.model.Models;
import minos.model.NilReads;
import minos.model.OneValue;
import minos.recorded.AssumedModel;
import minos.recorded.ChosenChecker;
import minos.recorded.infer.JepsenTest;
import minos.run.TimedCheck;

/**
 * Suggests an option that makes a violation disappear. Minos may have wrongly assumed the initial
 * value, the meaning of nil, or the store's guarantees. Each hint is tested before it is shown.
 */
public record ViolationHints(
    Columns columns, ChosenChecker choice, JepsenTest jepsenTest, Limits limits) {
  private static final Duration HINT_TIME_LIMIT = Duration.ofSeconds(5);

  /**
   * For each model name, the names of the weaker aggregate checks that apply to the same
   * operations.
   */
  private static final Map<String, List<String>> WEAKER_CHECKS =
      Map.of(
          "counter", List.of("counter", "eventual-counter"), "grow-only-set", List.of("set-full"));

  /**
   * Caps the time limit for the checks that test the hints.
   *
   * @param limits the limits of the original check
   */
  public ViolationHints {
    limits =
        new Limits(
            limits.time().compareTo(HINT_TIME_LIMIT) < 0 ? limits.time() : HINT_TIME_LIMIT,
            limits.memoryBytes());
  }

  public CheckResult addTo(CheckResult result) {
    if (result.verdict().validity() != Validity.INVALID) {
      return result;
    }
    Optional<InitialValueHint.Hint> initialHint =
        new InitialValueHint(columns, choice.checker(), limits).suggestFor(result.verdict());
    if (initialHint.isPresent()) {
      List<String> reasons = Reasons.of(initialHint.get().text());
      return initialHint.get().makesValid()
          ? result.withHints(reasons)
          : result.mapVerdict(verdict -> prependReasons(reasons, verdict));
    }
    return result.withHints(
        nilReadsHint(result.verdict())
            .or(this::weakerCheckHint)
            .or(this::weakerIsolationHint)
            .stream()
            .toList());
  }

  /** Returns the verdict with the given reasons prepended. */
  static Verdict prependReasons(List<String> reasons, Verdict verdict) {
    return new Verdict(
        verdict.validity(),
        verdict.checker(),
        Reasons.concat(reasons, verdict.reasons()),
        verdict.parts(),
        verdict.counterexample());
  }

  private Optional<String> nilReadsHint(Verdict verdict) {
    boolean involvesNilRead =
        Verdicts.counterexamples(verdict)
            .flatMap(example -> example.core().stream())
            .anyMatch(read -> read.isOk() && read.completion().orElseThrow().value() == null);
    // A run of Minos has recorded its model, so nothing about nil was assumed.
    if (!involvesNilRead || choice.model().source() == AssumedModel.Source.RUN) {
      return Optional.empty();
    }
    if (!(choice.checker() instanceof Linearizability linearizability
        && linearizability.model() instanceof OneValue model)) {
      return Optional.empty();
    }
    return Models.named(model.name(), choice.model().initial(), NilReads.ANY)
        .filter(lenientModel -> passes(linearizability.of(lenientModel)))
        .map(lenientModel ->
            "If a nil read means an unknown value, as in Knossos, add --nil-reads any: the"
                + " history is then linearizable.");
  }

  private Optional<String> weakerCheckHint() {
    String name = choice.model().name();
    List<String> checks =
        switch (choice.model().source()) {
          case OPERATIONS -> WEAKER_CHECKS.getOrDefault(name, List.of());
          case WORKLOAD ->
              name.startsWith("bank") ? List.of(name + ":negative-balances") : List.of();
          case ASKED, JEPSEN, RUN -> List.of();
        };
    return checks.stream()
        .filter(check -> AggregateChecks.named(check).filter(this::passes).isPresent())
        .findFirst()
        .map(check ->
            "If the store makes a weaker promise, add --checks %s: the history is then valid."
                .formatted(check));
  }

  /**
   * Tries weaker isolation levels if Jepsen found the transactions valid. Jepsen's results do not
   * record which level it tested.
   */
  private Optional<String> weakerIsolationHint() {
    boolean isLevelInferred = choice.model().source() == AssumedModel.Source.OPERATIONS;
    if (!jepsenTest.passed() || !isLevelInferred || !hasTransactions()) {
      return Optional.empty();
    }
    return Stream.of("serializable", "snapshot-isolation", "read-committed", "read-uncommitted")
        .filter(level ->
            passes(
                new IsolationChecker(Isolation.named(level).orElseThrow())
                    .trying(WitnessSearch::briefly)))
        .findFirst()
        .map(level ->
            "If Jepsen tested a weaker level, name it: with --consistency %s the history is valid."
                .formatted(level));
  }

  private boolean hasTransactions() {
    return new TransactionSteps(columns).countKeys() > 0;
  }

  private boolean passes(Checker checker) {
    return new TimedCheck(limits).check(columns, checker.brief()).verdict().validity()
        == Validity.VALID;
  }
}
