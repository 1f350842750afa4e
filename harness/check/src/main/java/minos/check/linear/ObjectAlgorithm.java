package minos.check.linear;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.CallsByObject.SearchInput;
import minos.check.calls.RegisterCalls;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.ElementwiseSetSearch;
import minos.check.special.lock.FencedLockAlgorithm;
import minos.check.special.register.RepeatedValueAlgorithm;
import minos.check.special.register.ZoneCheck;
import minos.model.Call;
import minos.model.Elements;
import minos.model.EtcdStore;
import minos.model.FencedLock;
import minos.model.GuidedEtcdStore;
import minos.model.OneValue;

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
      case Elements set -> {
        Calls calls = callsByObject.withoutCrashedReads(key, /* readName= */ "contains");
        yield ElementwiseSetSearch.of(calls).map(search -> new Elementwise(calls, search));
      }
      case EtcdStore store -> Optional.of(new Revisions(guidedInput(callsByObject, key)));
      case FencedLock lock ->
          FencedLockAlgorithm.of(callsByObject.withoutCrashedReads(key, /* readName= */ "read"))
              .map(finder -> new OrderOnly(finder, callsByObject.searchInput(key)));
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

  /** The search input for a model that uses etcd's revisions to guide the search. */
  private static SearchInput guidedInput(CallsByObject callsByObject, int key) {
    List<Call> calls =
        Arrays.stream(callsByObject.searchInput(key).calls().op())
            .mapToObj(op -> CallsByObject.toModelCall(callsByObject.columns(), op))
            .toList();
    return new CallsByObject(new GuidedEtcdStore(calls), callsByObject.columns()).searchInput(key);
  }

  /** Whether the result of some completed call depends on the state. */
  default boolean observesState() {
    return switch (this) {
      case Zones it -> it.registerCalls().observesState();
      case Appends it -> it.registerCalls().observesState();
      case OrderOnly it -> it.input().observesState();
      case Elementwise it -> it.search().observesState();
      case Revisions it -> it.guidedInput().observesState();
      case Specialized it -> it.algorithm().observesState();
      case Search it -> it.input().observesState();
    };
  }
}
