package minos.cli.check.choice;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.knossos.KnossosModel;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.CompletionCandidates;
import minos.cli.options.ResolvedRun;
import minos.external.ProgramModel;
import minos.external.UserProgram;
import minos.history.Columns;
import minos.local.LocalProgram;
import minos.model.Model;
import minos.model.Models;
import minos.model.NilReads;
import minos.recorded.AssumedModel;
import minos.recorded.CheckerChoice;
import minos.recorded.CheckerChoice.Algorithm;
import minos.recorded.ChosenChecker;
import minos.recorded.RecordedCheck;
import minos.recorded.UncheckableHistoryException;
import minos.recorded.infer.JepsenTest;
import minos.run.MemorySize;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code minos check} that choose models, checkers and limits. */
public final class CheckOptions {
  private static final String MODEL = "--model";
  private static final String MODEL_PROGRAM = "--model-program";

  private static final String DEFAULT_PROGRAM_MODEL_NAME = "own";

  @Option(
      names = MODEL,
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Models.class,
      description =
          "Model of the objects (default: that of the run, else inferred from the operations; see:"
              + " minos list).")
  private @Nullable String modelName;

  @Option(
      names = "--model-jar",
      paramLabel = "FILE",
      description = "Jar with models of your own, to use with --model; Minos runs its code.")
  private @Nullable Path modelJar;

  @Option(
      names = MODEL_PROGRAM,
      paramLabel = "COMMAND",
      description = "Program that is the model of the objects, in any language; Minos runs it.")
  private @Nullable String modelProgram;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description =
          "Initial value of each object: nil, an integer, a string, or x=0,y=1 for a"
              + " multi-register or transactions (default: nil; 0 for a counter; the empty string"
              + " for key-values if reads show it).")
  private @Nullable String initial;

  @Option(
      names = "--nil-reads",
      paramLabel = "null|any",
      description =
          "How to interpret a read that returned nil: null means the value was nil, any means it is"
              + " unknown, as in Knossos (default: null; for counters, sets and lists both are"
              + " checked).")
  private @Nullable NilReadsValue nilReads;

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
  private Duration timeLimit = Limits.DEFAULT.time();

  @Option(
      names = "--check-memory",
      paramLabel = "256m",
      defaultValue = "256m",
      description = "Memory limit for the search on one object (default: ${DEFAULT-VALUE}).")
  private MemorySize memoryLimit = new MemorySize(Limits.DEFAULT.memoryBytes());

  /** The values of {@code --nil-reads}. */
  enum NilReadsValue {
    NULL,
    ANY
  }

  /** The model for a growing history ({@code --follow}), and the checker to name in reports. */
  public record StreamModel(Model<?> model, ChosenChecker choice) {}

  public Algorithm algorithm() {
    return algorithm;
  }

  public boolean usesKnossos() {
    return algorithm == Algorithm.KNOSSOS || algorithm == Algorithm.BOTH;
  }

  /** Translates the model and its initial value for Knossos. */
  public KnossosModel forKnossos(AssumedModel model) {
    return new KnossosModel(model.name(), model.initial(), nilReads());
  }

  public Limits limits() {
    return new Limits(timeLimit, memoryLimit.bytes());
  }

  /** Whether a missing completion can make a history invalid, as in aggregate checks. */
  public boolean needsCompletions() {
    return consistency.hasAggregateChecks();
  }

  public RecordedCheck.Settings settings() {
    return new RecordedCheck.Settings(
        needsCompletions(),
        consistency.measuresDurations(),
        nilReads == null ? Optional.empty() : Optional.of(nilReads()));
  }

  /** Rejects invalid options before any history is read. Gives a model program a default name. */
  public void validate() throws BadArguments {
    BadArguments.unless(threads >= 1, "--threads " + threads + ": must be at least 1");
    if (modelProgram != null) {
      BadArguments.unless(
          modelJar == null && initial == null,
          "--model-program cannot be combined with --model-jar or --initial; the program defines"
              + " the initial state");
      modelName = Objects.requireNonNullElse(modelName, DEFAULT_PROGRAM_MODEL_NAME);
    }
    if (modelJar != null && modelName == null) {
      throw new BadArguments("--model-jar needs --model NAME, to select one of its models");
    }
    if (modelName != null) {
      // Loading throws if the model or its initial value is invalid.
      Model<?> unused = loadModel(requestedModel(modelName));
    }
    consistency.validate();
    if (usesKnossos() && !consistency.adjectiveIfValid().equals(InstalledExtensions.LINEARIZABLE)) {
      throw new BadArguments("Knossos checks linearizability only; drop --checker");
    }
  }

  /** Sets {@code --model} or {@code --model-program}; false for any other option. */
  public boolean trySetModel(String option, String value) {
    modelName = option.equals(MODEL) ? value : modelName;
    modelProgram = option.equals(MODEL_PROGRAM) ? value : modelProgram;
    return option.equals(MODEL) || option.equals(MODEL_PROGRAM);
  }

  public boolean hasCustomModel() {
    return modelJar != null || modelProgram != null;
  }

  /** Whether the options name a model or check, and so override the one that a run used. */
  public boolean overridesRun() {
    return modelName != null || consistency.isSet();
  }

  /**
   * Returns a checker for each model that fits the history, the most likely first.
   *
   * @param file the file's name, for messages
   */
  public List<ChosenChecker> checkersForHistory(String file, Columns columns, JepsenTest test)
      throws BadArguments, UncheckableHistoryException {
    if (!hasCustomModel()) {
      RecordedCheck.requireValues(columns);
    }
    return chooseCheckers(
        file, columns, test, /* runModel= */ Optional.empty(), Linearizability::ofRecorded);
  }

  /**
   * Returns the checkers for a run recorded by Minos.
   *
   * @param runChecker the run's original checker, which supplies the default model
   */
  public List<ChosenChecker> checkersForRun(String folder, Columns columns, Checker runChecker)
      throws BadArguments {
    Optional<String> runModel =
        runChecker instanceof Linearizability linearizability
            ? Models.named(linearizability.model().name()).map(Model::name)
            : Optional.empty();
    try {
      return chooseCheckers(folder, columns, JepsenTest.NONE, runModel, Linearizability::new);
    } catch (UncheckableHistoryException e) {
      throw new BadArguments(folder + ": " + e.getMessage());
    }
  }

  /** The checker for {@code --follow}, chosen before any operation is known. */
  public StreamModel streamModel() throws BadArguments {
    if (modelName == null
        || !consistency.adjectiveIfValid().equals(InstalledExtensions.LINEARIZABLE)
        || algorithm != Algorithm.AUTO) {
      throw new BadArguments(
          "--follow needs --model NAME, and checks linearizability only; drop --consistency,"
              + " --checks and --checker");
    }
    AssumedModel assumed = requestedModel(modelName);
    Model<?> objectModel = loadModel(assumed);
    return new StreamModel(
        objectModel,
        new ChosenChecker(
            Linearizability.ofRecorded(objectModel), assumed, consistency.adjectiveIfValid()));
  }

  private List<ChosenChecker> chooseCheckers(
      String file,
      Columns columns,
      JepsenTest test,
      Optional<String> runModel,
      Function<Model<?>, Linearizability> checkerFactory)
      throws BadArguments, UncheckableHistoryException {
    if (!consistency.needsModel()) {
      return List.of(
          new ChosenChecker(
              consistency.checker(checkerChoice().txnInitialValue(columns), nilReads()),
              new AssumedModel(consistency.label(), /* initial= */ null, AssumedModel.Source.ASKED),
              consistency.adjectiveIfValid()));
    }
    boolean needsRealTime = modelName != null || consistency.needsRealTime();
    if (needsRealTime && !columns.hasRealTime()) {
      throw new BadArguments(
          file
              + " has only the order of transactions within each session, not in real time; use"
              + " --consistency serializable, snapshot-isolation or another level without real"
              + " time");
    }
    if (!overridesRun() && runModel.isEmpty()) {
      return checkerChoice().inferCheckers(columns, test);
    }
    List<ChosenChecker> choices = new ArrayList<>();
    for (AssumedModel assumed : assumedModels(columns, runModel)) {
      Model<?> objectModel = loadModel(assumed);
      Checker linearizability =
          checkerChoice().fastestChecker(checkerFactory.apply(objectModel), columns);
      choices.add(
          new ChosenChecker(
              consistency.checker(objectModel, linearizability),
              assumed,
              consistency.adjectiveIfValid()));
    }
    return List.copyOf(choices);
  }

  private List<AssumedModel> assumedModels(Columns columns, Optional<String> runModel)
      throws UncheckableHistoryException {
    if (modelName != null) {
      return List.of(
          hasCustomModel()
              ? requestedModel(modelName)
              : checkerChoice().assumedModel(modelName, columns, AssumedModel.Source.ASKED));
    }
    return runModel.isPresent()
        ? List.of(checkerChoice().assumedModel(runModel.get(), columns, AssumedModel.Source.RUN))
        : checkerChoice().inferredModels(columns);
  }

  private AssumedModel requestedModel(String name) {
    return new AssumedModel(name, checkerChoice().initialValue(name), AssumedModel.Source.ASKED);
  }

  private Model<?> loadModel(AssumedModel assumed) throws BadArguments {
    if (modelProgram != null) {
      return new ProgramModel(
          assumed.name(),
          new UserProgram(
              "the model '" + modelProgram + "'",
              LocalProgram.of(ResolvedRun.splitCommand(modelProgram))));
    }
    if (modelJar != null) {
      BadArguments.unless(
          assumed.initial() == null, checkerChoice().wrongInitialMessage(assumed.name()));
      return UserModelJar.loadModel(modelJar, assumed.name());
    }
    try {
      return checkerChoice().resolveModel(assumed);
    } catch (UncheckableHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  private CheckerChoice checkerChoice() {
    return new CheckerChoice(initial, nilReads(), algorithm, threads);
  }

  NilReads nilReads() {
    return nilReads == NilReadsValue.ANY ? NilReads.ANY : NilReads.ABSENT;
  }
}
