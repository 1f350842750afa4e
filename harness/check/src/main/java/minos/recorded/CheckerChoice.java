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
import minos.history.Columns;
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
 * Chooses the models and checkers for a recorded history that the user has not specified.
 *
 * @param initial the initial value of each object, as given to {@code --initial}; null for the
 *     model's default
 * @param threads how many objects are checked at the same time
 */
public record CheckerChoice(
    @Nullable String initial, NilReads nilReads, Algorithm algorithm, int threads) {
  private static final String MULTI_REGISTER = new MultiRegister().name();

  /**
   * The largest number of transactions on registers for which the search is fast; for more,
   * dependency graphs are faster.
   */
  private static final int SEARCH_TRANSACTIONS_MAX = 500;

  /** Initial values by name, such as x=0,y=1. */
  private static final String NAMED_VALUES_REGEX = "[^=,]+=[^=,]*(,[^=,]+=[^=,]*)*";

  /** The values of {@code --checker}. */
  public enum Algorithm {
    AUTO,
    SEARCH,
    KNOSSOS,
    BOTH
  }

  public static CheckerChoice byDefault() {
    return new CheckerChoice(
        null, NilReads.ABSENT, Algorithm.AUTO, Runtime.getRuntime().availableProcessors());
  }

  /**
   * One checker for each model, aggregate check or isolation level that the operations fit, the
   * most likely first.
   */
  public List<ChosenChecker> inferCheckers(Columns columns, JepsenTest test)
      throws UncheckableHistoryException {
    Optional<String> aggregate = AggregateCheckInference.of(columns, test);
    if (aggregate.isPresent()) {
      return ChosenChecker.ofAggregate(aggregate.get(), test);
    }
    Optional<Isolation> level = ModelInference.isolation(columns, test);
    if (level.isPresent()) {
      Checker checker = new IsolationChecker(level.get(), initialOfTransactions(columns), nilReads);
      return List.of(ChosenChecker.ofTransactions(checker, level.equals(test.isolation())));
    }
    List<ChosenChecker> choices = new ArrayList<>();
    for (AssumedModel assumed : inferredModels(columns)) {
      Checker checker = fastest(Linearizability.ofRecorded(builtIn(assumed)), columns);
      choices.add(new ChosenChecker(checker, assumed, checker.name()));
    }
    return choices;
  }

  /**
   * Returns the models that fit the history. If some of them accept the given initial value,
   * returns only those.
   */
  public List<AssumedModel> inferredModels(Columns columns) throws UncheckableHistoryException {
    List<Model<?>> fitting = ModelInference.of(columns);
    if (fitting.isEmpty()) {
      throw new UncheckableHistoryException(ModelInference.whyNoModelFits(columns));
    }
    List<Model<?>> acceptingInitial =
        fitting.stream().filter(each -> Models.begins(each, initialOf(each.name()))).toList();
    return (acceptingInitial.isEmpty() ? fitting : acceptingInitial)
        .stream()
            .map(each -> assumedModel(each.name(), columns, AssumedModel.Source.OPERATIONS))
            .toList();
  }

  /**
   * A built-in model with the user's initial value, or with the empty string if the history implies
   * that.
   */
  public AssumedModel assumedModel(String model, Columns columns, AssumedModel.Source source) {
    boolean isEmpty = initial == null && ModelInference.startsWithEmptyString(model, columns);
    return new AssumedModel(model, isEmpty ? "" : initialOf(model), source);
  }

  public Model<?> builtIn(AssumedModel assumed) throws UncheckableHistoryException {
    Model<?> model =
        Models.named(assumed.name(), assumed.initial(), nilReads)
            .orElseThrow(() ->
                new UncheckableHistoryException(
                    ClosestMatch.unknownMessage(
                        "model", assumed.name(), Models.all().stream().map(Model::name).toList())));
    if (initial != null && !Models.begins(model, assumed.initial())) {
      throw new UncheckableHistoryException(wrongInitialMessage(assumed.name()));
    }
    return model;
  }

  public String wrongInitialMessage(String model) {
    return "--initial %s: a %s cannot have this initial value".formatted(initial, model);
  }

  /** Returns an equivalent checker that uses the configured threads and algorithm. */
  public Checker fastest(Linearizability plain, Columns columns) {
    Linearizability parallel = plain.onThreads(threads);
    if (algorithm == Algorithm.AUTO
        && columns.size() > SEARCH_TRANSACTIONS_MAX
        && plain.model() instanceof MultiRegister registers) {
      // Takes linear time if each value was written once.
      Checker asTransactions =
          new IsolationChecker(
              Isolation.STRICT_SERIALIZABLE, registers.initialValue(), registers.nilReads());
      return new FallbackChecker(plain.name(), List.of(asTransactions, parallel));
    }
    return algorithm == Algorithm.SEARCH ? parallel.onlySearching() : parallel;
  }

  /**
   * Returns the initial value for checks of transactions. The readers of formats without real time
   * have already turned an initial 0 into nil.
   */
  public @Nullable Object initialOfTransactions(Columns columns) {
    boolean isAlreadyNil = !columns.hasRealTime() && "0".equals(initial);
    return isAlreadyNil ? null : initialOf(AssumedModel.TRANSACTIONS);
  }

  public @Nullable Object initialOf(String model) {
    boolean hasNamedRegisters =
        model.equals(MULTI_REGISTER) || model.equals(AssumedModel.TRANSACTIONS);
    return initial == null ? null : parseInitial(initial, hasNamedRegisters);
  }

  /** Parses the text of {@code --initial}, for one value or for registers with names. */
  public static @Nullable Object parseInitial(String initial, boolean hasNamedRegisters) {
    if (hasNamedRegisters && initial.matches(NAMED_VALUES_REGEX)) {
      Map<String, @Nullable Object> byName = new TreeMap<>();
      for (String assignment : initial.split(",", -1)) {
        String[] nameAndValue = assignment.split("=", 2);
        byName.put(nameAndValue[0].strip(), value(nameAndValue[1].strip()));
      }
      return byName;
    }
    return value(initial);
  }

  private static @Nullable Object value(String text) {
    if (text.toLowerCase(Locale.ROOT).equals("nil")) {
      return null;
    }
    return text.matches("-?[0-9]{1,18}") ? (Object) Long.parseLong(text) : text;
  }
}
