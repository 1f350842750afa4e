package minos.check.linear;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.CallsByObject.SearchInput;
import minos.check.calls.RegisterCalls;
import minos.check.calls.UnreadWrites;
import minos.check.search.LinearizationSearch;
import minos.check.search.QueuePairSearch;
import minos.check.search.SearchBudget;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.lock.FencedLockAlgorithm;
import minos.check.special.register.RepeatedValueAlgorithm;
import minos.check.special.register.ZoneCheck;
import minos.model.Call;
import minos.model.CellModel;
import minos.model.DerivedModel;
import minos.model.Elements;
import minos.model.EtcdStore;
import minos.model.FencedLock;
import minos.model.FifoQueue;
import minos.model.GuidedEtcdStore;
import minos.model.GuidedVersionedRegister;
import minos.model.Model;
import minos.model.OldValueStore;
import minos.model.OneValue;
import minos.model.VersionedRegister;

/**
 * The fastest algorithm that applies to the calls on an object. Produces both the verdict and the
 * witness (a linearization).
 */
sealed interface ObjectAlgorithm {
  /** For a register on which no value is written twice; see {@link ZoneCheck}. */
  record Zones(RegisterCalls registerCalls, ZoneCheck zones) implements ObjectAlgorithm {}

  /** For string appends that were converted to register calls. */
  record Appends(RegisterCalls registerCalls, Optional<ZoneCheck> zones)
      implements ObjectAlgorithm {}

  /** For updates that return the old value, converted to compare-and-sets of unique values. */
  record OldValues(RegisterCalls registerCalls, ZoneCheck zones) implements ObjectAlgorithm {}

  /**
   * For fenced locks and for registers with repeated values. Finds a linearization, but cannot
   * explain a violation.
   */
  record OrderOnly(OrderFinder finder, SearchInput input) implements ObjectAlgorithm {}

  /** For a set: a search for each element. */
  record Elementwise(Calls calls, ElementwiseSetSearch search) implements ObjectAlgorithm {}

  /** For etcd: a search that orders the calls by the revisions that etcd returned. */
  record Revisions(SearchInput guidedInput) implements ObjectAlgorithm {}

  /** One of {@link SpecializedAlgorithms}. */
  record Specialized(SpecializedAlgorithm algorithm) implements ObjectAlgorithm {}

  /** For a FIFO queue whose values repeat; see {@link QueuePairSearch}. */
  record QueuePairs(SearchInput input) implements ObjectAlgorithm {}

  /** A brief search that rules out unlikely orders, and then the general one. */
  record Guided(SearchInput guidedInput, SearchInput input) implements ObjectAlgorithm {
    private static final int BASE_STEPS = 30_000;
    private static final int STEPS_PER_CALL = 20;

    Optional<int[]> findOrder(SearchBudget budget) {
      Calls calls = guidedInput.calls();
      SearchBudget brief = budget.limitedTo(BASE_STEPS + (long) STEPS_PER_CALL * calls.size());
      return LinearizationSearch.findOrder(calls, guidedInput.transitions(), brief)
          .map(calls::operationNumbers);
    }
  }

  /** The general search. */
  record Search(SearchInput input) implements ObjectAlgorithm {}

  static ObjectAlgorithm choose(CallsByObject callsByObject, int key, boolean onlySearch) {
    Optional<ObjectAlgorithm> fastAlgorithm =
        onlySearch ? Optional.empty() : fastAlgorithm(callsByObject, key);
    return fastAlgorithm.orElseGet(() -> new Search(callsByObject.searchInput(key)));
  }

  private static Optional<ObjectAlgorithm> fastAlgorithm(CallsByObject callsByObject, int key) {
    return switch (callsByObject.model()) {
      case OneValue register ->
          callsByObject
              .registerCalls(key)
              .map(ObjectAlgorithm::chooseForRegister)
              .or(() ->
                  callsByObject
                      .appendsAsRegisterCalls(key)
                      .map(converted -> new Appends(converted, ZoneCheck.of(converted))));
      case OldValueStore store ->
          callsByObject
              .registerCalls(key)
              .or(() -> callsByObject.appendsAsRegisterCalls(key))
              .flatMap(
                  converted -> ZoneCheck.of(converted).map(it -> new OldValues(converted, it)));
      case Elements set -> {
        Calls calls = callsByObject.withoutCrashedReads(key, /* readName= */ "contains");
        yield ElementwiseSetSearch.of(calls).map(search -> new Elementwise(calls, search));
      }
      case EtcdStore store ->
          Optional.of(new Revisions(guidedInput(callsByObject, key, GuidedEtcdStore::new)));
      case VersionedRegister register ->
          Optional.of(callsByObject.searchInput(key))
              .filter(input -> input.calls().where(input.calls()::isCrashed).findAny().isPresent())
              .map(input ->
                  new Guided(guidedInput(callsByObject, key, GuidedVersionedRegister::new), input));
      case DerivedModel<?> stale
          when stale.maxChangesBehind() > 0 && stale.baseModel() instanceof CellModel cells -> {
        SearchInput input = callsByObject.searchInput(key);
        yield UnreadWrites.leaveOut(input, cells).map(fewer -> new Guided(fewer, input));
      }
      case FencedLock lock ->
          FencedLockAlgorithm.of(callsByObject.withoutCrashedReads(key, /* readName= */ "read"))
              .map(finder -> new OrderOnly(finder, callsByObject.searchInput(key)));
      case FifoQueue queue ->
          SpecializedAlgorithms.of(callsByObject, key)
              .<ObjectAlgorithm>map(Specialized::new)
              .or(() ->
                  Optional.of(callsByObject.searchInput(key))
                      .filter(input -> QueuePairSearch.accepts(input.calls()))
                      .map(QueuePairs::new));
      default -> SpecializedAlgorithms.of(callsByObject, key).map(Specialized::new);
    };
  }

  private static ObjectAlgorithm chooseForRegister(RegisterCalls registerCalls) {
    Optional<ZoneCheck> zones = ZoneCheck.of(registerCalls);
    if (zones.isPresent()) {
      return new Zones(registerCalls, zones.get());
    }
    Optional<OrderFinder> finder = RepeatedValueAlgorithm.of(registerCalls);
    return finder.isPresent()
        ? new OrderOnly(finder.get(), registerCalls.searchInput())
        : new Search(registerCalls.searchInput());
  }

  /** The search input for a model that uses the results of all calls to guide the search. */
  private static SearchInput guidedInput(
      CallsByObject callsByObject, int key, Function<List<Call>, Model<?>> guidedModel) {
    List<Call> calls =
        Arrays.stream(callsByObject.searchInput(key).calls().op())
            .mapToObj(op -> CallsByObject.toModelCall(callsByObject.columns(), op))
            .toList();
    return new CallsByObject(guidedModel.apply(calls), callsByObject.columns()).searchInput(key);
  }

  /** Whether the result of some completed call depends on the state. */
  default boolean observesState() {
    return switch (this) {
      case Zones it -> it.registerCalls().observesState();
      case Appends it -> it.registerCalls().observesState();
      case OldValues it -> it.registerCalls().observesState();
      case OrderOnly it -> it.input().observesState();
      case Elementwise it -> it.search().observesState();
      case Revisions it -> it.guidedInput().observesState();
      case Specialized it -> it.algorithm().observesState();
      case QueuePairs it -> it.input().observesState();
      case Guided it -> it.input().observesState();
      case Search it -> it.input().observesState();
    };
  }
}
