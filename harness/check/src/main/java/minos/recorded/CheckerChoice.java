package minos.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.check.Checker;
import minos.check.FallbackChecker;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.linear.Linearizability;
import minos.check.linear.WitnessSearch;
import minos.history.Columns;
import minos.history.JsonValueNormalizer;
import minos.model.Model;
import minos.model.Models;
import minos.model.MultiRegister;
import minos.model.NilReads;
import minos.recorded.infer.AggregateCheckInference;
import minos.recorded.infer.JepsenTest;
import minos.recorded.infer.ModelInference;
import minos.text.ClosestMatch;
import org.jspecify.annotations.Nullable;

/**
 * Chooses models and checkers for a recorded history when the user has named none.
 *
 * @param initial the initial value of each object, as given to {@code --initial}; null for the
 *     model's default
 * @param threads how many objects are checked in parallel
 */
public record CheckerChoice(
    @Nullable String initial, NilReads nilReads, Algorithm algorithm, int threads) {
  private static final String MULTI_REGISTER = new MultiRegister().name();

  /**
   * In a multi-register history with more transactions than this, cycle detection is faster than
   * the linearizability search.
   */
  private static final int SEARCH_TRANSACTIONS_MAX = 500;

  /** Initial values by name, such as x=0,y=1. */
  private static final String NAMED_VALUES_REGEX = "[^=,]+=[^=,]*(,[^=,]+=[^=,]*)*";

  private static final String NUMBER_REGEX =
      "-?[0-9]{1,400}(\\.[0-9]{1,400})?([eE][-+]?[0-9]{1,2})?";

  /** The values of {@code --checker}. */
  public enum Algorithm {
    AUTO,
    SEARCH,
    KNOSSOS,
    /** Runs Minos's checker and Knossos, and compares their verdicts. */
    BOTH
  }

  public static CheckerChoice defaults() {
    return new CheckerChoice(
        /* initial= */ null,
        NilReads.ABSENT,
        Algorithm.AUTO,
        Runtime.getRuntime().availableProcessors());
  }

  /**
   * One checker for each model, aggregate check or isolation level that the operations fit, the
   * most likely first.
   */
  public List<ChosenChecker> inferCheckers(Columns columns, JepsenTest test)
      throws UncheckableHistoryException {
    Optional<String> aggregate = AggregateCheckInference.inferCheckName(columns, test);
    if (aggregate.isPresent()) {
      return ChosenChecker.ofAggregate(aggregate.get(), test);
    }
    if (EtcdReportChecker.fits(columns)) {
      AssumedModel etcd = assumedModel("etcd", columns, AssumedModel.Source.OPERATIONS);
      Checker operations = fastestChecker(Linearizability.ofRecorded(resolveModel(etcd)), columns);
      return List.of(
          new ChosenChecker(new EtcdReportChecker(operations), etcd, /* property= */ "valid"));
    }
    Optional<Isolation> level = ModelInference.isolation(columns, test);
    if (level.isPresent()) {
      Checker checker =
          new IsolationChecker(level.get(), txnInitialValue(columns), nilReads)
              .trying(WitnessSearch::briefly);
      boolean isLevelFromJepsen = level.equals(test.isolation());
      return List.of(ChosenChecker.ofTransactions(checker, isLevelFromJepsen));
    }
    List<ChosenChecker> choices = new ArrayList<>();
    for (AssumedModel assumed : inferredModels(columns)) {
      Checker checker = fastestChecker(Linearizability.ofRecorded(resolveModel(assumed)), columns);
      choices.add(new ChosenChecker(checker, assumed, checker.name()));
    }
    return List.copyOf(choices);
  }

  /**
   * Returns the models that fit the history, or only those among them that accept {@code
   * --initial}, if there are any.
   */
  public List<AssumedModel> inferredModels(Columns columns) throws UncheckableHistoryException {
    List<Model<?>> fittingModels = ModelInference.fittingModels(columns);
    if (fittingModels.isEmpty()) {
      throw new UncheckableHistoryException(ModelInference.whyNoModelFits(columns));
    }
    List<Model<?>> acceptingInitial =
        fittingModels.stream()
            .filter(each -> acceptsInitialValue(each, initialValue(each.name())))
            .toList();
    List<Model<?>> models = acceptingInitial.isEmpty() ? fittingModels : acceptingInitial;
    return models.stream()
        .map(each -> assumedModel(each.name(), columns, AssumedModel.Source.OPERATIONS))
        .toList();
  }

  /**
   * Pairs a built-in model with its initial value: the user's, or the empty string if the history
   * shows that objects start with it.
   */
  public AssumedModel assumedModel(String model, Columns columns, AssumedModel.Source source) {
    boolean startsEmpty = initial == null && ModelInference.startsWithEmptyString(model, columns);
    return new AssumedModel(model, startsEmpty ? "" : initialValue(model), source);
  }

  public Model<?> resolveModel(AssumedModel assumed) throws UncheckableHistoryException {
    Model<?> model =
        Models.named(assumed.name(), assumed.initial(), nilReads)
            .orElseThrow(() ->
                new UncheckableHistoryException(
                    ClosestMatch.unknownMessage(
                        "model", assumed.name(), Models.all().stream().map(Model::name).toList())));
    if (initial != null && !acceptsInitialValue(model, assumed.initial())) {
      throw new UncheckableHistoryException(wrongInitialMessage(assumed.name()));
    }
    return model;
  }

  private static boolean acceptsInitialValue(Model<?> model, @Nullable Object value) {
    return Models.begins(model, value);
  }

  public String wrongInitialMessage(String model) {
    return "--initial %s: a %s cannot have this initial value".formatted(initial, model);
  }

  /** Returns an equivalent checker that uses the configured threads and algorithm. */
  public Checker fastestChecker(Linearizability base, Columns columns) {
    Linearizability parallel = base.onThreads(threads);
    if (algorithm == Algorithm.AUTO
        && columns.size() > SEARCH_TRANSACTIONS_MAX
        && base.model() instanceof MultiRegister registers) {
      // Cycle detection takes linear time if each value was written once.
      Checker txnChecker =
          new IsolationChecker(
                  Isolation.STRICT_SERIALIZABLE, registers.initialValue(), registers.nilReads())
              .trying(WitnessSearch::briefly);
      return new FallbackChecker(base.name(), List.of(txnChecker, parallel));
    }
    return algorithm == Algorithm.SEARCH ? parallel.onlySearching() : parallel;
  }

  /**
   * Returns the initial value for transaction checks. For formats without timestamps, 0 becomes
   * nil, since the parsers of those formats also convert a read of 0 to nil.
   */
  public @Nullable Object txnInitialValue(Columns columns) {
    boolean zeroMeansNil = !columns.hasRealTime() && "0".equals(initial);
    return zeroMeansNil ? null : initialValue(AssumedModel.TRANSACTIONS);
  }

  public @Nullable Object initialValue(String model) {
    boolean hasNamedRegisters =
        model.equals(MULTI_REGISTER) || model.equals(AssumedModel.TRANSACTIONS);
    return initial == null ? null : parseInitial(initial, hasNamedRegisters);
  }

  /** Parses {@code --initial}: a single value, or {@code x=0,y=1} for named registers. */
  public static @Nullable Object parseInitial(String initial, boolean hasNamedRegisters) {
    if (hasNamedRegisters && initial.matches(NAMED_VALUES_REGEX)) {
      Map<String, @Nullable Object> byName = new TreeMap<>();
      for (String assignment : initial.split(",", -1)) {
        String[] nameAndValue = assignment.split("=", 2);
        byName.put(nameAndValue[0].strip(), parseValue(nameAndValue[1].strip()));
      }
      return byName;
    }
    return parseValue(initial);
  }

  private static @Nullable Object parseValue(String text) {
    if (text.toLowerCase(Locale.ROOT).equals("nil")) {
      return null;
    }
    return text.matches(NUMBER_REGEX) ? JsonValueNormalizer.parseNumber(text) : text;
  }
}
