package minos.cli.check.choice;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import minos.check.Checker;
import minos.check.FallbackChecker;
import minos.check.Limits;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.knossos.KnossosModel;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.check.infer.AggregateCheckInference;
import minos.cli.check.infer.JepsenTest;
import minos.cli.check.infer.ModelInference;
import minos.cli.options.CompletionCandidates;
import minos.cli.options.ResolvedRun;
import minos.external.ProgramModel;
import minos.external.UserProgram;
import minos.history.Columns;
import minos.local.LocalProgram;
import minos.model.Model;
import minos.model.Models;
import minos.model.MultiRegister;
import minos.model.NilReads;
import minos.run.MemorySize;
import minos.text.ClosestMatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code minos check} that choose models, checkers and limits. */
public final class CheckOptions {
  private static final String MULTI_REGISTER = new MultiRegister().name();

  /**
   * The largest number of transactions on registers for which the search is fast; for more,
   * dependency graphs are faster.
   */
  private static final int SEARCHED_MAX = 500;

  /** Initial values by name, such as x=0,y=1. */
  private static final String BY_NAME = "[^=,]+=[^=,]*(,[^=,]+=[^=,]*)*";

  @Option(
      names = "--model",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Models.class,
      description =
          "Model of the objects (default: that of the run, else inferred from the operations; see:"
              + " minos list).")
  private @Nullable String model;

  @Option(
      names = "--model-jar",
      paramLabel = "FILE",
      description = "Jar with models of your own, to use with --model; Minos runs its code.")
  private @Nullable Path modelJar;

  @Option(
      names = "--model-program",
      paramLabel = "COMMAND",
      description = "Program that is the model of the objects, in any language; Minos runs it.")
  private @Nullable String modelProgram;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description =
          "Initial value of each object: nil, a whole number, a text, or x=0,y=1 for a"
              + " multi-register or transactions (default: nil; 0 for a counter; the empty text for"
              + " key-values if reads show it).")
  private @Nullable String initial;

  @Option(
      names = "--nil-reads",
      paramLabel = "null|any",
      description =
          "How to interpret a read that returned nil: null means the value was nil, any means it is"
              + " unknown, as in Knossos (default: null).")
  private NilReadsValue nilReads = NilReadsValue.NULL;

  @Option(
      names = "--checker",
      paramLabel = "auto|search|knossos|both",
      description =
          "Checker to use (default: auto): auto chooses the fastest algorithm of Minos for each"
              + " object, search always uses its general search, knossos uses Knossos, and both"
              + " compares Minos with Knossos.")
  private Algorithm algorithm = Algorithm.AUTO;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Number of objects to check in parallel (default: number of processors).")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Mixin private ConsistencyOptions consistency = new ConsistencyOptions();

  @Option(
      names = "--check-budget",
      paramLabel = "60s",
      defaultValue = "60s",
      description = "Time limit for checking a history (default: ${DEFAULT-VALUE}).")
  private Duration time = Limits.DEFAULT.time();

  @Option(
      names = "--check-memory",
      paramLabel = "256m",
      defaultValue = "256m",
      description = "Memory limit for the search on one object (default: ${DEFAULT-VALUE}).")
  private MemorySize memory = new MemorySize(Limits.DEFAULT.memoryBytes());

  /** The values of {@code --nil-reads}. */
  enum NilReadsValue {
    NULL,
    ANY
  }

  /** The values of {@code --checker}. */
  public enum Algorithm {
    AUTO,
    SEARCH,
    KNOSSOS,
    BOTH
  }

  /** The model for {@code --follow}, and what the report names as its checker. */
  public record StreamModel(Model<?> model, ChosenChecker choice) {}

  public Algorithm algorithm() {
    return algorithm;
  }

  public boolean asksKnossos() {
    return algorithm == Algorithm.KNOSSOS || algorithm == Algorithm.BOTH;
  }

  /** The model and its initial value in the terms of Knossos. */
  public KnossosModel forKnossos(AssumedModel model) {
    return new KnossosModel(model.name(), model.initial(), nilReads());
  }

  public Limits limits() {
    return new Limits(time, memory.bytes());
  }

  /** Whether a missing completion can make a history invalid, as in aggregate checks. */
  public boolean needsCompletions() {
    return consistency.hasAggregateChecks();
  }

  /** Rejects mistakes before any file is read. */
  public void validate() throws BadArguments {
    BadArguments.unless(threads >= 1, "--threads " + threads + ": must be at least 1");
    if (modelProgram != null) {
      BadArguments.unless(
          modelJar == null && initial == null,
          "--model-program excludes --model-jar and --initial; the program decides what its first"
              + " state is");
      model = Objects.requireNonNullElse(model, "own");
    }
    if (modelJar != null && model == null) {
      throw new BadArguments("--model-jar needs --model NAME, to select one of its models");
    }
    if (model != null) {
      Model<?> unused = model(new AssumedModel(model, initial(model), AssumedModel.Source.ASKED));
    }
    consistency.validate();
    if (asksKnossos() && !consistency.property().equals(InstalledExtensions.LINEARIZABLE)) {
      throw new BadArguments("Knossos checks linearizability only; drop --checker");
    }
  }

  public boolean hasOwnModel() {
    return modelJar != null || modelProgram != null;
  }

  /** Whether the user asked for another check than the one that the run used. */
  public boolean overridesRun() {
    return model != null || consistency.isSet();
  }

  /**
   * Checkers for a recorded history, one for each model that its operations fit, the most likely
   * first.
   *
   * @param file for messages
   */
  public List<ChosenChecker> checkersForHistory(String file, Columns columns, JepsenTest test)
      throws BadArguments {
    return choices(file, columns, test, Optional.empty(), Linearizability::ofRecorded);
  }

  /**
   * Checkers for a run of Minos itself.
   *
   * @param own the checker that the run used; its model is the default
   */
  public List<ChosenChecker> checkersForRun(String folder, Columns columns, Checker own)
      throws BadArguments {
    Optional<String> known =
        own instanceof Linearizability linear
            ? Models.named(linear.model().name()).map(Model::name)
            : Optional.empty();
    return choices(folder, columns, JepsenTest.NONE, known, Linearizability::new);
  }

  /** The checker for {@code --follow}, chosen before any operation is known. */
  public StreamModel checkerForStream() throws BadArguments {
    if (model == null
        || !consistency.property().equals(InstalledExtensions.LINEARIZABLE)
        || algorithm != Algorithm.AUTO) {
      throw new BadArguments(
          "--follow needs --model NAME, and checks linearizability only; drop --consistency,"
              + " --checks and --checker");
    }
    AssumedModel assumed = new AssumedModel(model, initial(model), AssumedModel.Source.ASKED);
    Model<?> objects = model(assumed);
    return new StreamModel(
        objects,
        new ChosenChecker(Linearizability.ofRecorded(objects), assumed, consistency.property()));
  }

  private List<ChosenChecker> choices(
      String file,
      Columns columns,
      JepsenTest test,
      Optional<String> ofRun,
      Function<Model<?>, Linearizability> linearizability)
      throws BadArguments {
    if (!consistency.needsModel()) {
      return List.of(
          new ChosenChecker(
              consistency.checker(initialOfTransactions(columns), nilReads()),
              new AssumedModel(consistency.label(), null, AssumedModel.Source.ASKED),
              consistency.property()));
    }
    if (!columns.hasRealTime() && (model != null || consistency.needsRealTime())) {
      throw new BadArguments(
          file
              + " has only the order of transactions within each session, not in real time; use"
              + " --consistency serializable, snapshot-isolation or another level without real"
              + " time");
    }
    Optional<String> aggregate =
        !overridesRun() && ofRun.isEmpty()
            ? AggregateCheckInference.of(columns, test)
            : Optional.empty();
    if (aggregate.isPresent()) {
      return ChosenChecker.ofAggregate(aggregate.get(), test);
    }
    Optional<Isolation> level =
        !overridesRun() ? ModelInference.isolation(columns, test) : Optional.empty();
    if (level.isPresent()) {
      Checker checker =
          new IsolationChecker(level.get(), initialOfTransactions(columns), nilReads());
      return List.of(ChosenChecker.ofTransactions(checker, level.equals(test.isolation())));
    }
    AssumedModel.Source from =
        model != null
            ? AssumedModel.Source.ASKED
            : ofRun.isPresent() ? AssumedModel.Source.RUN : AssumedModel.Source.OPERATIONS;
    Optional<String> known = Optional.ofNullable(model).or(() -> ofRun);
    List<ChosenChecker> choices = new ArrayList<>();
    for (String name : known.isPresent() ? List.of(known.get()) : inferredModels(file, columns)) {
      AssumedModel assumed = new AssumedModel(name, initial(name, columns), from);
      Model<?> objects = model(assumed);
      Linearizability parallel = linearizability.apply(objects).onThreads(threads);
      Linearizability linear = algorithm == Algorithm.SEARCH ? parallel.onlySearching() : parallel;
      Checker checker =
          columns.size() > SEARCHED_MAX
                  && objects instanceof MultiRegister
                  && consistency.property().equals(InstalledExtensions.LINEARIZABLE)
                  && algorithm == Algorithm.AUTO
              ? new FallbackChecker(linear.name(), List.of(asTransactions(assumed), linear))
              : consistency.checker(objects, linear);
      choices.add(new ChosenChecker(checker, assumed, consistency.property()));
    }
    return choices;
  }

  /**
   * Returns a checker of transactions for the same property of registers; it takes linear time if
   * each value was written once.
   */
  private Checker asTransactions(AssumedModel registers) {
    return new IsolationChecker(Isolation.STRICT_SERIALIZABLE, registers.initial(), nilReads());
  }

  /**
   * The names of the models that fit the history, or only of those that can have the given initial
   * value, if there are any.
   */
  private List<String> inferredModels(String file, Columns columns) throws BadArguments {
    List<Model<?>> fitting = ModelInference.of(columns);
    if (fitting.isEmpty()) {
      throw new BadArguments(file + ": " + ModelInference.whyNone(columns));
    }
    List<Model<?>> able =
        fitting.stream().filter(each -> Models.begins(each, initial(each.name()))).toList();
    return (able.isEmpty() ? fitting : able).stream().map(Model::name).toList();
  }

  /**
   * The initial value that the user gave; otherwise the empty text if the history implies it, or
   * else null.
   */
  private @Nullable Object initial(String of, Columns columns) {
    boolean empty =
        initial == null && !hasOwnModel() && ModelInference.beginsWithEmptyText(of, columns);
    return empty ? "" : initial(of);
  }

  /** The readers of formats without real time have already turned an initial 0 into nil. */
  private @Nullable Object initialOfTransactions(Columns columns) {
    boolean isRead = !columns.hasRealTime() && "0".equals(initial);
    return isRead ? null : initial(AssumedModel.TRANSACTIONS);
  }

  private Model<?> model(AssumedModel assumed) throws BadArguments {
    if (modelProgram != null) {
      return new ProgramModel(
          assumed.name(),
          new UserProgram(
              "the model '" + modelProgram + "'",
              LocalProgram.of(ResolvedRun.words(modelProgram))));
    }
    Model<?> model =
        modelJar == null ? builtInModel(assumed) : UserModelJar.model(modelJar, assumed.name());
    if (assumed.initial() != null
        && initial != null
        && (modelJar != null || !Models.begins(model, assumed.initial()))) {
      throw new BadArguments(
          "--initial %s: a %s cannot have this initial value".formatted(initial, assumed.name()));
    }
    return model;
  }

  private Model<?> builtInModel(AssumedModel assumed) throws BadArguments {
    return Models.named(assumed.name(), assumed.initial(), nilReads())
        .orElseThrow(() ->
            new BadArguments(
                ClosestMatch.unknownMessage(
                    "model", assumed.name(), Models.all().stream().map(Model::name).toList())));
  }

  NilReads nilReads() {
    return nilReads == NilReadsValue.ANY ? NilReads.ANY : NilReads.ABSENT;
  }

  private @Nullable Object initial(String of) {
    boolean haveNames = of.equals(MULTI_REGISTER) || of.equals(AssumedModel.TRANSACTIONS);
    if (initial != null && haveNames && initial.matches(BY_NAME)) {
      Map<String, @Nullable Object> byName = new TreeMap<>();
      for (String one : initial.split(",", -1)) {
        String[] both = one.split("=", 2);
        byName.put(both[0].strip(), value(both[1].strip()));
      }
      return byName;
    }
    return initial == null ? null : value(initial);
  }

  /** Parses a value as {@code --initial} does. */
  public static @Nullable Object value(String text) {
    if (text.toLowerCase(Locale.ROOT).equals("nil")) {
      return null;
    }
    return text.matches("-?[0-9]{1,18}") ? (Object) Long.parseLong(text) : text;
  }
}
