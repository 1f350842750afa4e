package minos.check.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Events;
import minos.history.Mismatch;
import minos.history.RecordedProcess;
import minos.model.Call;
import minos.model.ExternalModel;
import minos.model.MismatchCalls;
import minos.model.Model;

/**
 * Extracts the {@link Calls} on each object from a history. A call is an operation that the checker
 * must consider; failed operations are dropped, unless they are {@link CountedMismatches}. A call
 * is <em>crashed</em> if its outcome is unknown, and identical calls form a <em>kind</em>.
 * Thread-safe for different objects.
 */
public final class CallsByObject {
  private static final int DROPPED = -1;

  private final Model<?> model;
  private final Columns columns;
  private final Columns.ByKey byKey;

  /** Each operation's call number. An operation has only one object, so threads do not conflict. */
  private final int[] callByOperation;

  private final Optional<RegisterRules> registerRules;

  public CallsByObject(Model<?> model, Columns columns) {
    this.model = model;
    this.columns = columns;
    byKey = columns.byKey();
    callByOperation = new int[columns.size()];
    registerRules = RegisterRules.of(model, columns);
  }

  public Columns columns() {
    return columns;
  }

  public Model<?> model() {
    return model;
  }

  /** The number of events (invocations and completions) of the object. */
  public int eventCount(int key) {
    return byKey.starts()[key + 1] - byKey.starts()[key];
  }

  /** All operations on the object, including failed ones and reads of unknown outcome. */
  public IntStream operations(int key) {
    return byKey.operationsOf(key);
  }

  /**
   * The calls on an object that holds one value; empty for other objects, or if some call is not a
   * read, write, delete or compare-and-set.
   */
  public Optional<RegisterCalls> registerCalls(int key) {
    return registerRules.flatMap(it -> RegisterCalls.of(it, withoutCrashedReads(key, it)));
  }

  /**
   * Converts string appends to register calls; empty if {@link AppendToCasConverter} does not
   * apply.
   */
  public Optional<RegisterCalls> appendsAsRegisterCalls(int key) {
    return registerRules.flatMap(
        it -> AppendToCasConverter.convert(it, withoutCrashedReads(key, it)));
  }

  /**
   * The calls on an object, without reads of unknown outcome.
   *
   * @param readName the name of the read operation
   */
  public Calls withoutCrashedReads(int key, String readName) {
    return calls(key, op -> !columns.isOk(op) && columns.nameOf(op).equals(readName));
  }

  private Calls withoutCrashedReads(int key, RegisterRules rules) {
    return calls(key, op -> rules.isCrashedRead(columns, op));
  }

  /**
   * Builds the search input for an object.
   *
   * @throws IllegalArgumentException naming an operation that the model does not support
   */
  public SearchInput searchInput(int key) {
    return searchInput(key, CountedMismatches.NONE);
  }

  /** Builds the search input for an object, with some of its refused compare-and-sets. */
  public SearchInput searchInput(int key, CountedMismatches counted) {
    Kinds kinds = new Kinds();
    Calls calls = kinds.assignKinds(calls(key, kinds::isIgnorable, counted));
    return new SearchInput(calls, StateTransitions.of(model, kinds.callByKind));
  }

  /**
   * The calls on an object, starting from the given states instead of the initial state.
   *
   * @param typedModel this instance's model, with its state type
   * @param starts the possible start states
   */
  public <S> CallsAfterPrefix<S> callsAfterPrefix(
      Model<S> typedModel, int key, List<S> starts, CountedMismatches counted) {
    Kinds kinds = new Kinds();
    Calls calls = kinds.assignKinds(calls(key, kinds::isIgnorable, counted));
    return StateTransitions.afterPrefix(typedModel, kinds.callByKind, calls, starts);
  }

  /**
   * What the object's refused compare-and-sets say; empty if the model has no use for them. Leaves
   * out those that the initial state explains because they began before any change, as all do if
   * reads may be arbitrarily stale.
   */
  public Set<Mismatch> mismatches(int key) {
    Set<Mismatch> present = EnumSet.noneOf(Mismatch.class);
    if (MismatchCalls.isKnownTo(model)
        && columns.mayHaveFurtherFields()
        && operations(key).anyMatch(op -> CountedMismatches.POSSIBLE.includes(columns, op))) {
      operations(key)
          .dropWhile(op -> keepsInitialState(model, op))
          .forEach(op -> present.add(CountedMismatches.of(columns, op)));
    }
    return present;
  }

  private <S> boolean keepsInitialState(Model<S> typedModel, int op) {
    Call call = toModelCall(typedModel, columns, op);
    return MismatchCalls.is(call)
        ? typedModel.step(typedModel.initial(), call).isPresent()
        : columns.isFailed(op) || typedModel.onlyReads(call);
  }

  /** Converts an operation to a model call. */
  public static Call toModelCall(Columns columns, int op) {
    boolean isOk = columns.isOk(op);
    Object argument = columns.argumentValue(op);
    Object result = isOk ? columns.resultValue(op) : null;
    return new Call(columns.nameOf(op), argument, isOk, result);
  }

  /** The call for an operation, including its process if the model needs that. */
  public static Call toModelCall(Model<?> model, Columns columns, int op) {
    if (MismatchCalls.isKnownTo(model) && CountedMismatches.POSSIBLE.includes(columns, op)) {
      return MismatchCalls.call(columns.argumentValue(op));
    }
    return model.needsProcess()
        ? Call.forModel(model, columns.operation(op))
        : toModelCall(columns, op);
  }

  /**
   * Whether the call never changes the state.
   *
   * @throws IllegalArgumentException naming the operation, if the model does not support it
   */
  public static <S> boolean onlyReads(Model<S> model, Call call, Columns columns, int op) {
    try {
      // Validate the call with a trial step. Not for external models: steps are slow, and their
      // errors already name the request.
      if (!(model instanceof ExternalModel)) {
        var unused = model.step(model.initial(), call);
      }
      return model.onlyReads(call);
    } catch (IllegalArgumentException e) {
      long index = columns.invocationIndex(op);
      throw new IllegalArgumentException("at index %d, %s".formatted(index, e.getMessage()), e);
    }
  }

  private Calls calls(int key, IntPredicate isIgnorable) {
    return calls(key, isIgnorable, CountedMismatches.NONE);
  }

  private Calls calls(int key, IntPredicate isIgnorable, CountedMismatches counted) {
    int from = byKey.starts()[key];
    int to = byKey.starts()[key + 1];
    int[] operationByCall = new int[to - from + 1];
    int[] events = new int[to - from];
    int callCount = 0;
    int eventCount = 0;
    for (int at = from; at < to; at++) {
      int event = byKey.events()[at];
      int operation = Events.operationOf(event);
      if (Events.isInvocation(event)) {
        boolean provesNothing =
            columns.isFailed(operation) && !counted.includes(columns, operation);
        boolean dropped = provesNothing || isIgnorable.test(operation);
        callByOperation[operation] = dropped ? DROPPED : callCount;
        if (!dropped) {
          events[eventCount++] = Calls.eventOf(callCount, /* isReturn= */ false);
          operationByCall[callCount++] = operation;
        }
      } else if (callByOperation[operation] != DROPPED
          && (columns.isOk(operation) || columns.isFailed(operation))) {
        events[eventCount++] = Calls.eventOf(callByOperation[operation], /* isReturn= */ true);
      }
    }
    return Calls.fromEvents(
        columns,
        Arrays.copyOf(operationByCall, callCount),
        /* kind= */ new int[0],
        /* kindCount= */ 0,
        Arrays.copyOf(events, eventCount));
  }

  /** Calls with kinds, and the state transitions of the model for these kinds. */
  public record SearchInput(Calls calls, StateTransitions transitions) {
    /** Whether the result of some completed call depends on the state. */
    public boolean observesState() {
      return IntStream.range(0, calls.size())
          .anyMatch(
              call -> !calls.isCrashed(call) && transitions.observesState(calls.kind()[call]));
    }
  }

  /** Groups identical calls into kinds, so that the model is queried once per kind. */
  private final class Kinds {
    private final DenseNumbering argumentAndResultIds = new DenseNumbering();
    private final DenseNumbering idsWithProcess = new DenseNumbering();
    private final DenseNumbering kindIds = new DenseNumbering();
    private final List<Call> callByKind = new ArrayList<>();
    private final List<Boolean> isIgnorableByKind = new ArrayList<>();

    /** Registers the call's kind, and returns whether it only reads and has no known result. */
    boolean isIgnorable(int op) {
      int kind = kindOf(op);
      boolean isNewKind = kind == callByKind.size();
      if (isNewKind) {
        Call call = toModelCall(model, columns, op);
        isIgnorableByKind.add(onlyReads(model, call, columns, op) && !call.known());
        callByKind.add(call);
      }
      return isIgnorableByKind.get(kind);
    }

    /** Numbers the distinct tuples of argument, result, process (if needed), name and outcome. */
    private int kindOf(int op) {
      boolean isOk = columns.isOk(op);
      long result = isOk ? columns.result(op) : 0;
      int id = argumentAndResultIds.intern((long) columns.argument(op) << 32 | result);
      if (model.needsProcess()) {
        long process = RecordedProcess.of(columns.operation(op).invocation());
        id = idsWithProcess.intern(process << 32 | id);
      }
      int knownOutcome = isOk ? 1 : 2;
      long nameAndOutcome = 3L * columns.f(op) + (isOk || columns.isFailed(op) ? knownOutcome : 0);
      return kindIds.intern((long) id << 32 | nameAndOutcome);
    }

    Calls assignKinds(Calls calls) {
      int[] kind = new int[calls.size()];
      Arrays.setAll(kind, call -> kindOf(calls.op()[call]));
      return calls.withKinds(kind, callByKind.size());
    }
  }

  /**
   * The calls that follow an already checked prefix of an object's history.
   *
   * @param startStates the ids of the possible states after the prefix
   * @param stateById maps an id to the model's state
   * @param <S> the model's state
   */
  public record CallsAfterPrefix<S>(
      Calls calls,
      StateTransitions transitions,
      List<Integer> startStates,
      IntFunction<S> stateById) {}
}
