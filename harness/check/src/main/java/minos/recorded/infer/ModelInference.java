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

/** Infers which models fit a history, from its operations and their results. */
public final class ModelInference {
  /** How many calls to look at for each operation and outcome. */
  private static final int SAMPLE = 500;

  private static final String KEY_VALUE = new KeyValue().name();
  private static final Set<String> STEPS = Set.of("r", "w", "read", "write", "append");

  private final Columns columns;
  private final List<Call> calls;
  private final List<Model<?>> fitting;

  private ModelInference(Columns columns) {
    this.columns = columns;
    this.calls = sample(columns);
    this.fitting =
        new ArrayList<>(Models.all().stream().filter(model -> supportsAll(model, calls)).toList());
  }

  /**
   * Returns the models that accept all operations and their results, the most likely first, without
   * those whose verdict could not differ from that of an earlier one.
   */
  public static List<Model<?>> of(Columns columns) {
    ModelInference guess = new ModelInference(columns);
    guess.dropUnlikely();
    return List.copyOf(guess.fitting);
  }

  /**
   * The isolation level to check a history for; empty unless it has transactions that need one.
   * Those on registers have a model, unless Jepsen's run was tested for another level.
   */
  public static Optional<Isolation> isolation(Columns columns, JepsenTest test) {
    if (!columns.hasRealTime()) {
      return Isolation.named("strong-session-serializable");
    }
    List<Call> calls = columns.values().hasNestedLists() ? sample(columns) : List.of();
    if (calls.isEmpty() || !calls.stream().allMatch(ModelInference::isTransaction)) {
      return Optional.empty();
    }
    Isolation level = test.isolation().orElse(Isolation.STRICT_SERIALIZABLE);
    boolean hasModel =
        level.equals(Isolation.STRICT_SERIALIZABLE) && supportsAll(new MultiRegister(), calls);
    return hasModel ? Optional.empty() : Optional.of(level);
  }

  /**
   * Whether keys initially hold the empty text, as in porcupine's key-value histories.
   *
   * @param model the name of the model
   */
  public static boolean beginsWithEmptyText(String model, Columns columns) {
    return model.equals(KEY_VALUE) && EmptyInitialValueDetector.isEmpty(columns);
  }

  private void dropUnlikely() {
    boolean transactions = calls.stream().allMatch(ModelInference::isTransaction);
    fitting.removeIf(model -> model instanceof MultiRegister != transactions);
    boolean versioned =
        fits(VersionedRegister.class) && calls.stream().allMatch(ModelInference::leavesVersionOpen);
    fitting.removeIf(model -> model instanceof VersionedRegister != versioned);
    boolean putsVersions = fits(VersionedKeyValue.class) && anyCall(Call::known);
    fitting.removeIf(model -> model instanceof VersionedKeyValue != putsVersions);
    if (readsOtherShape().isPresent()) {
      fitting.removeIf(model -> model instanceof OneValue || model instanceof OldValueStore);
    }
    chooseByResultsOfUpdates();
    chooseByResultsOfAdditions();
    // Registers and key-values behave the same for the operations that both have.
    List<String> same =
        fitting.stream()
            .filter(model -> model instanceof OneValue)
            .map(Model::name)
            .skip(1)
            .toList();
    fitting.removeIf(model -> same.contains(model.name()));
    if (fits(ListAppend.class) && anyCall(ModelInference::readsList)) {
      fitting.removeIf(model -> model instanceof KeyValue);
    }
    if (fits(GrowOnlySet.class) && !anyCall(ModelInference::saysWhetherChanged)) {
      fitting.removeIf(model -> model instanceof Elements);
    }
    if (!anyCall(call -> call.f().equals("acquire") || call.f().equals("release"))) {
      // Without acquire and release, reads of a free lock look like those of a register with nil.
      fitting.removeIf(model -> model instanceof FencedLock);
    }
    if (fits(FencedLock.class) && fitting.removeIf(model -> model instanceof Mutex)) {
      // After the fenced lock, which also checks the numbers that acquire returned.
      fitting.add(new Mutex());
    }
    if (fits(FifoQueue.class) && fits(PriorityQueue.class)) {
      QueueModelEvidence order = QueueModelEvidence.of(columns);
      fitting.removeIf(model ->
          (model instanceof FifoQueue && order.isByPriority())
              || (model instanceof PriorityQueue && (order.isTheSame() || order.isByAge())));
    }
  }

  /** Keeps a model whose updates return old values only if the results look like that. */
  private void chooseByResultsOfUpdates() {
    for (Model<?> model : List.copyOf(fitting)) {
      if (model instanceof OldValueStore store) {
        UpdateResults results =
            UpdateResults.of(
                columns,
                store.returning() == OneValue.Deed.APPEND
                    ? List.of("append")
                    : List.of("put", "write"));
        if (!results.areOldValues()) {
          fitting.removeIf(other -> other.name().equals(store.name()));
        } else if (results.hasFirst()) {
          // Otherwise the results may as well be versions, and both models are tried.
          fitting.removeIf(other -> other instanceof OneValue || other instanceof ListAppend);
        }
      }
    }
  }

  /** Keeps the counter whose additions return the count only if they return more than an echo. */
  private void chooseByResultsOfAdditions() {
    List<Call> additions = calls.stream().filter(call -> !call.f().equals("read")).toList();
    if (!fits(AddAndGetCounter.class)
        || UpdateResults.of(columns, UpdateResults.UPDATES).telling().isEmpty()) {
      fitting.removeIf(model -> model instanceof AddAndGetCounter);
    } else if (additions.stream().allMatch(call -> call.known() && call.argument() == null)) {
      // Old counts would begin at 0, and an acknowledgement is always the same number.
      LongSummaryStatistics counts =
          additions.stream()
              .mapToLong(call -> call.result() instanceof Long count ? count : 0)
              .summaryStatistics();
      fitting.removeIf(
          model -> model instanceof Counter && counts.getMin() == 1 && counts.getMax() > 1);
    }
  }

  /** A read of a collection, if all reads return one although no write has any. */
  private Optional<Call> readsOtherShape() {
    List<Call> reads =
        calls.stream()
            .filter(call ->
                call.result() != null && (call.f().equals("read") || call.f().equals("get")))
            .toList();
    List<Call> writes =
        calls.stream().filter(call -> call.f().equals("write") || call.f().equals("put")).toList();
    boolean differs =
        !writes.isEmpty()
            && writes.stream()
                .noneMatch(call -> call.argument() == null || isCollection(call.argument()))
            && reads.stream().allMatch(call -> isCollection(call.result()));
    return differs ? reads.stream().findFirst() : Optional.empty();
  }

  private static boolean isCollection(@Nullable Object value) {
    return value instanceof List || value instanceof Map;
  }

  /** Says why {@link #of} found no model: names the operation that does not fit, and what to do. */
  public static String whyNone(Columns columns) {
    ModelInference guess = new ModelInference(columns);
    Optional<Call> read = guess.readsOtherShape();
    if (read.isPresent() && !guess.fitting.isEmpty()) {
      return "no model fits: writes have single values, but a %s returns %.80s; choose a check with --checks, or --model (see minos list)"
          .formatted(read.get().f(), read.get().result());
    }
    Optional<?> step = guess.calls.stream().flatMap(ModelInference::unknownSteps).findFirst();
    if (step.isPresent()) {
      return "a transaction has the step %.80s, which Minos does not know; it checks transactions of r, w and append"
          .formatted(step.get());
    }
    // The nearest model knows the most names of operations; of those, it takes the most calls.
    Model<?> nearest =
        Models.all().stream()
            .filter(model -> !(model instanceof MultiRegister))
            .max(
                Comparator.<Model<?>>comparingLong(model ->
                        guess.calls.stream().filter(call -> !isUnknownName(model, call)).count())
                    .thenComparingLong(model ->
                        guess.calls.stream()
                            .filter(call -> objection(model, call).isEmpty())
                            .count()))
            .orElseThrow();
    String names =
        guess.calls.stream().map(Call::f).distinct().sorted().collect(Collectors.joining(", "));
    Optional<RuntimeException> shape =
        guess.calls.stream().anyMatch(call -> isUnknownName(nearest, call))
            ? Optional.empty()
            : guess.calls.stream().flatMap(call -> objection(nearest, call).stream()).findFirst();
    return shape
        .map(why ->
            "no model fits the values of its operations (%s); the nearest is %s, but %.200s"
                .formatted(names, nearest.name(), why.getMessage()))
        .orElse(
            ("no model supports all of its operations (%s); see minos list, and map other names"
                 + " with --fields, such as enqueue=offer, or use a --consistency or --checks that"
                 + " needs no model")
                .formatted(names));
  }

  private static boolean isUnknownName(Model<?> model, Call call) {
    Call bare = new Call(call.f(), 1L, false, null);
    return objection(model, bare).filter(UnknownOperationException.class::isInstance).isPresent();
  }

  private boolean fits(Class<?> kind) {
    return fitting.stream().anyMatch(kind::isInstance);
  }

  private boolean anyCall(Predicate<Call> condition) {
    return calls.stream().anyMatch(condition);
  }

  /** Whether the argument is {@code [null, value]}: only the store knows the next version. */
  private static boolean leavesVersionOpen(Call call) {
    return call.argument() instanceof List<?> pair && pair.size() == 2 && pair.getFirst() == null;
  }

  private static boolean readsList(Call call) {
    return call.f().equals("read") && call.result() instanceof List;
  }

  static boolean saysWhetherChanged(Call call) {
    return (call.f().equals("add") || call.f().equals("remove"))
        && call.known()
        && call.argument() != null
        && Elements.truth("add", call.argument(), call.result()).isPresent();
  }

  /** Recognizes a transaction by its value, a list of steps such as {@code ["r", "x", null]}. */
  private static boolean isTransaction(Call call) {
    return call.argument() instanceof List<?> steps
        && (!steps.isEmpty() || call.f().equals("txn"))
        && steps.stream()
            .allMatch(step ->
                step instanceof List<?> parts
                    && (parts.size() == 3 || (parts.size() == 2 && "r".equals(parts.getFirst())))
                    && parts.getFirst() instanceof String verb
                    && STEPS.contains(verb));
  }

  private static Stream<?> unknownSteps(Call call) {
    return call.f().equals("txn") && call.argument() instanceof List<?> steps
        ? steps.stream()
            .filter(step ->
                step instanceof List<?> parts
                    && !parts.isEmpty()
                    && !STEPS.contains(String.valueOf(parts.getFirst())))
        : Stream.empty();
  }

  /**
   * The first calls of each operation; calls with a nil result are counted separately, because they
   * reveal little about the model.
   */
  private static List<Call> sample(Columns columns) {
    int[] looked = new int[3 * columns.fs()];
    List<Call> calls = new ArrayList<>();
    for (int operation = 0; operation < columns.size(); operation++) {
      boolean ok = columns.isOk(operation);
      int kind = !ok ? 0 : columns.result(operation) == Values.NIL ? 1 : 2;
      if (looked[3 * columns.f(operation) + kind]++ < SAMPLE) {
        calls.add(CallsByObject.call(columns, operation));
      }
    }
    return calls;
  }

  private static boolean supportsAll(Model<?> model, List<Call> calls) {
    return calls.stream().allMatch(call -> objection(model, call).isEmpty());
  }

  private static <S> Optional<RuntimeException> objection(Model<S> model, Call call) {
    try {
      model.step(model.initial(), call);
      return Optional.empty();
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Optional.of(e);
    }
  }
}
