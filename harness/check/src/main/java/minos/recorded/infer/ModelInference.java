package minos.recorded.infer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.check.calls.CallsByObject;
import minos.history.Columns;
import minos.history.EmptyInitialValueDetector;
import minos.history.Values;
import minos.model.AddAndGetCounter;
import minos.model.Call;
import minos.model.Counter;
import minos.model.Elements;
import minos.model.FencedLock;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.KeyValue;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.Models;
import minos.model.MultiRegister;
import minos.model.Mutex;
import minos.model.OldValueStore;
import minos.model.OneValue;
import minos.model.PriorityQueue;
import minos.model.UnknownOperationException;
import minos.model.VersionedKeyValue;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * Infers which models fit a history, from its operations and their results. {@link OneValue} is the
 * base class of the register and key-value models.
 */
public final class ModelInference {
  /** How many calls to look at for each operation name and outcome. */
  private static final int SAMPLE_SIZE = 500;

  private static final String KEY_VALUE = new KeyValue().name();
  private static final Set<String> TRANSACTION_STEP_NAMES =
      Set.of("r", "w", "read", "write", "append");

  private final Columns columns;
  private final List<Call> calls;
  private final List<Model<?>> candidates;

  private ModelInference(Columns columns) {
    this.columns = columns;
    this.calls = sample(columns);
    this.candidates =
        new ArrayList<>(Models.all().stream().filter(model -> supportsAll(model, calls)).toList());
  }

  /**
   * Returns the models that accept all operations and their results, the most likely first. Omits a
   * model that would always give the same verdict as an earlier model.
   */
  public static List<Model<?>> fittingModels(Columns columns) {
    ModelInference inference = new ModelInference(columns);
    inference.dropUnlikelyModels();
    return List.copyOf(inference.candidates);
  }

  /**
   * Returns the isolation level to check; empty if the history has no transactions. Also empty if
   * {@link MultiRegister} can check them (strict serializability, reads and writes only).
   */
  public static Optional<Isolation> isolation(Columns columns, JepsenTest test) {
    if (!columns.hasRealTime()) {
      return Isolation.named("strong-session-serializable");
    }
    boolean mayHaveTransactions = columns.values().hasNestedLists();
    List<Call> calls = mayHaveTransactions ? sample(columns) : List.of();
    if (calls.isEmpty() || !calls.stream().allMatch(ModelInference::isTransaction)) {
      return Optional.empty();
    }
    Isolation level = test.isolation().orElse(Isolation.STRICT_SERIALIZABLE);
    boolean fitsMultiRegister =
        level.equals(Isolation.STRICT_SERIALIZABLE) && supportsAll(new MultiRegister(), calls);
    return fitsMultiRegister ? Optional.empty() : Optional.of(level);
  }

  /**
   * Whether keys initially hold the empty string, as in porcupine's key-value histories.
   *
   * @param model the name of the model
   */
  public static boolean startsWithEmptyString(String model, Columns columns) {
    return model.equals(KEY_VALUE) && EmptyInitialValueDetector.isInitialValueEmptyString(columns);
  }

  private void dropUnlikelyModels() {
    boolean allTransactions = calls.stream().allMatch(ModelInference::isTransaction);
    keepOnlyOrDrop(MultiRegister.class, allTransactions);
    boolean versioned =
        hasCandidate(VersionedRegister.class)
            && calls.stream().allMatch(ModelInference::hasNullVersion);
    keepOnlyOrDrop(VersionedRegister.class, versioned);
    boolean hasVersionedPuts = hasCandidate(VersionedKeyValue.class) && anyCall(Call::known);
    keepOnlyOrDrop(VersionedKeyValue.class, hasVersionedPuts);
    if (findCollectionRead().isPresent()) {
      // A register cannot return a collection if only scalars were written.
      candidates.removeIf(model -> model instanceof OneValue || model instanceof OldValueStore);
    }
    filterByUpdateResults();
    filterByAddResults();
    // The remaining register and key-value models give the same verdict; keep only the first.
    List<String> redundantNames =
        candidates.stream()
            .filter(model -> model instanceof OneValue)
            .map(Model::name)
            .skip(1)
            .toList();
    candidates.removeIf(model -> redundantNames.contains(model.name()));
    if (hasCandidate(ListAppend.class) && anyCall(ModelInference::readsList)) {
      candidates.removeIf(model -> model instanceof KeyValue);
    }
    if (hasCandidate(GrowOnlySet.class) && !anyCall(ModelInference::returnsChangedFlag)) {
      candidates.removeIf(model -> model instanceof Elements); // the more general set model
    }
    if (!anyCall(call -> call.f().equals("acquire") || call.f().equals("release"))) {
      // Reads that return nil also fit a free lock, but they more likely belong to a register.
      candidates.removeIf(model -> model instanceof FencedLock);
    }
    if (hasCandidate(FencedLock.class) && hasCandidate(Mutex.class)) {
      // Move the mutex to the end: the fenced lock also checks the tokens that acquire returned.
      candidates.removeIf(model -> model instanceof Mutex);
      candidates.add(new Mutex());
    }
    if (hasCandidate(FifoQueue.class) && hasCandidate(PriorityQueue.class)) {
      QueueModelEvidence evidence = QueueModelEvidence.of(columns);
      if (evidence.isPriority()) {
        candidates.removeIf(model -> model instanceof FifoQueue);
      }
      if (evidence.ordersCoincide() || evidence.isFifo()) {
        candidates.removeIf(model -> model instanceof PriorityQueue);
      }
    }
  }

  /** Drops all other models if this kind of model is chosen; otherwise drops this kind. */
  private void keepOnlyOrDrop(Class<?> kind, boolean isChosen) {
    candidates.removeIf(model -> isChosen ? !kind.isInstance(model) : kind.isInstance(model));
  }

  /** Keeps {@link OldValueStore} only if the update results look like old values. */
  private void filterByUpdateResults() {
    for (Model<?> model : List.copyOf(candidates)) {
      if (model instanceof OldValueStore store) {
        List<String> updateNames =
            store.updateKind() == OneValue.Deed.APPEND
                ? List.of("append")
                : List.of("put", "write");
        UpdateResults results = UpdateResults.of(columns, updateNames);
        if (!results.areOldValues()) {
          candidates.removeIf(other -> other.name().equals(store.name()));
        } else if (results.hasEmptyResult()) {
          // An empty result rules out version numbers, so the results are old values.
          candidates.removeIf(other -> other instanceof OneValue || other instanceof ListAppend);
        }
      }
    }
  }

  /** Keeps {@link AddAndGetCounter} only if adds do not just echo their argument. */
  private void filterByAddResults() {
    List<Call> additions = calls.stream().filter(call -> !call.f().equals("read")).toList();
    boolean mayReturnCounts =
        hasCandidate(AddAndGetCounter.class)
            && !UpdateResults.of(columns, UpdateResults.UPDATE_NAMES)
                .informativeUpdates()
                .isEmpty();
    if (!mayReturnCounts) {
      candidates.removeIf(model -> model instanceof AddAndGetCounter);
    } else if (additions.stream().allMatch(call -> call.known() && call.argument() == null)) {
      // Results that rise from 1 are the counts after each increment, so drop the plain counter.
      // The counts before it would start at 0, and mere acknowledgements would be constant.
      LongSummaryStatistics counts =
          additions.stream()
              .mapToLong(call -> call.result() instanceof Long count ? count : 0)
              .summaryStatistics();
      if (counts.getMin() == 1 && counts.getMax() > 1) {
        candidates.removeIf(model -> model instanceof Counter);
      }
    }
  }

  /** Returns the first read if all reads return collections, but all writes are scalars. */
  private Optional<Call> findCollectionRead() {
    List<Call> reads =
        calls.stream()
            .filter(call ->
                call.result() != null && (call.f().equals("read") || call.f().equals("get")))
            .toList();
    List<Call> writes =
        calls.stream().filter(call -> call.f().equals("write") || call.f().equals("put")).toList();
    boolean writesScalars =
        !writes.isEmpty()
            && writes.stream()
                .allMatch(call -> call.argument() != null && !isCollection(call.argument()));
    boolean shapesDiffer =
        writesScalars && reads.stream().allMatch(call -> isCollection(call.result()));
    return shapesDiffer ? reads.stream().findFirst() : Optional.empty();
  }

  private static boolean isCollection(@Nullable Object value) {
    return value instanceof List || value instanceof Map;
  }

  /**
   * Says why {@link #fittingModels} found no model: names the operation that does not fit, and what
   * to do.
   */
  public static String whyNoModelFits(Columns columns) {
    ModelInference inference = new ModelInference(columns);
    Optional<Call> read = inference.findCollectionRead();
    if (read.isPresent() && !inference.candidates.isEmpty()) {
      return "no model fits: writes have single values, but a %s returns %.80s; choose a check with --checks, or --model (see minos list)"
          .formatted(read.get().f(), read.get().result());
    }
    Optional<?> step = inference.calls.stream().flatMap(ModelInference::unknownSteps).findFirst();
    if (step.isPresent()) {
      return "a transaction has the step %.80s, which Minos does not know; it checks transactions of r, w and append"
          .formatted(step.get());
    }
    // The nearest model recognizes the names of the most calls; ties go to the model that accepts
    // the most calls.
    Model<?> nearest =
        Models.all().stream()
            .filter(model -> !(model instanceof MultiRegister))
            .max(
                Comparator.<Model<?>>comparingLong(inference::countRecognizedCalls)
                    .thenComparingLong(inference::countAcceptedCalls))
            .orElseThrow();
    String names =
        inference.calls.stream().map(Call::f).distinct().sorted().collect(Collectors.joining(", "));
    boolean hasUnknownName =
        inference.calls.stream().anyMatch(call -> isUnknownName(nearest, call));
    Optional<RuntimeException> valueError =
        hasUnknownName
            ? Optional.empty()
            : inference.calls.stream()
                .flatMap(call -> modelError(nearest, call).stream())
                .findFirst();
    return valueError
        .map(why ->
            "no model fits the values of its operations (%s); the nearest is %s, but %.200s"
                .formatted(names, nearest.name(), why.getMessage()))
        .orElse(
            ("no model supports all of its operations (%s); see minos list, and map other names"
                 + " with --fields, such as enqueue=offer, or use a --consistency or --checks that"
                 + " needs no model")
                .formatted(names));
  }

  private long countRecognizedCalls(Model<?> model) {
    return calls.stream().filter(call -> !isUnknownName(model, call)).count();
  }

  private long countAcceptedCalls(Model<?> model) {
    return calls.stream().filter(call -> modelError(model, call).isEmpty()).count();
  }

  private static boolean isUnknownName(Model<?> model, Call call) {
    Call probe = new Call(call.f(), /* argument= */ 1L, /* known= */ false, /* result= */ null);
    return modelError(model, probe).filter(UnknownOperationException.class::isInstance).isPresent();
  }

  private boolean hasCandidate(Class<?> kind) {
    return candidates.stream().anyMatch(kind::isInstance);
  }

  private boolean anyCall(Predicate<Call> condition) {
    return calls.stream().anyMatch(condition);
  }

  /** Whether the argument is {@code [null, value]}, which leaves the version to the store. */
  private static boolean hasNullVersion(Call call) {
    return call.argument() instanceof List<?> pair && pair.size() == 2 && pair.getFirst() == null;
  }

  private static boolean readsList(Call call) {
    return call.f().equals("read") && call.result() instanceof List;
  }

  /** Whether an add or remove returned a boolean that says if the set has changed. */
  static boolean returnsChangedFlag(Call call) {
    return (call.f().equals("add") || call.f().equals("remove"))
        && call.known()
        && call.argument() != null
        && Elements.truth("add", call.argument(), call.result()).isPresent();
  }

  /** Recognizes a transaction by its value, a list of steps such as {@code ["r", "x", null]}. */
  private static boolean isTransaction(Call call) {
    return call.argument() instanceof List<?> steps
        && (!steps.isEmpty() || call.f().equals("txn"))
        && steps.stream().allMatch(ModelInference::isStep);
  }

  /** A step is {@code [f, key, value]}; an {@code "r"} step may omit the value. */
  private static boolean isStep(@Nullable Object step) {
    return step instanceof List<?> parts
        && (parts.size() == 3 || (parts.size() == 2 && "r".equals(parts.getFirst())))
        && parts.getFirst() instanceof String verb
        && TRANSACTION_STEP_NAMES.contains(verb);
  }

  private static Stream<?> unknownSteps(Call call) {
    return call.f().equals("txn") && call.argument() instanceof List<?> steps
        ? steps.stream()
            .filter(step ->
                step instanceof List<?> parts
                    && !parts.isEmpty()
                    && !TRANSACTION_STEP_NAMES.contains(String.valueOf(parts.getFirst())))
        : Stream.empty();
  }

  /**
   * Samples the first calls of each operation name. Nil results and calls that did not succeed
   * reveal little about the model, so each of these has a separate quota.
   */
  private static List<Call> sample(Columns columns) {
    int nameCount = columns.fs();
    int[] notOkCounts = new int[nameCount];
    int[] nilCounts = new int[nameCount];
    int[] nonNilCounts = new int[nameCount];
    List<Call> calls = new ArrayList<>();
    for (int operation = 0; operation < columns.size(); operation++) {
      int[] counts = notOkCounts;
      if (columns.isOk(operation)) {
        counts = columns.result(operation) == Values.NIL ? nilCounts : nonNilCounts;
      }
      int nameId = columns.f(operation);
      // A client may fail before it has chosen an argument.
      boolean showsNothing =
          columns.isFailed(operation) && columns.argument(operation) == Values.NIL;
      if (counts[nameId] < SAMPLE_SIZE && !showsNothing) {
        counts[nameId]++;
        calls.add(CallsByObject.toModelCall(columns, operation));
      }
    }
    return calls;
  }

  private static boolean supportsAll(Model<?> model, List<Call> calls) {
    return calls.stream().allMatch(call -> modelError(model, call).isEmpty());
  }

  /** Why the model cannot interpret the call; empty if it can, even if the result is illegal. */
  private static <S> Optional<RuntimeException> modelError(Model<S> model, Call call) {
    try {
      model.step(model.initial(), call);
      return Optional.empty();
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.of(e);
    }
  }
}
