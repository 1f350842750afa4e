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
 * The fastest algorithm whose conditions the calls on an object meet. Verdict and witness both come
 * from it.
 */
sealed interface ObjectAlgorithm {
  /** For a register whose values are written once. */
  record Zones(RegisterCalls registerCalls, ZoneCheck zones) implements ObjectAlgorithm {}

  /** For a string that grows by appends, as calls on a register. */
  record Appends(RegisterCalls registerCalls, Optional<ZoneCheck> zones)
      implements ObjectAlgorithm {}

  /** Finds an order, but does not say why there is none. */
  record Scheduling(OrderFinder finder, SearchInput input) implements ObjectAlgorithm {}

  /** For a set: a search for each element. */
  record Elementwise(Calls calls, ElementwiseSetSearch search) implements ObjectAlgorithm {}

  /** For etcd: a search that is guided by the revisions. */
  record Revisions(SearchInput guided) implements ObjectAlgorithm {}

  /** One of {@link SpecializedAlgorithms}. */
  record Specialized(SpecializedAlgorithm algorithm) implements ObjectAlgorithm {}

  /** The general search. */
  record Search(SearchInput input) implements ObjectAlgorithm {}

  static ObjectAlgorithm of(CallsByObject callsByObject, int key, boolean onlySearch) {
    Optional<ObjectAlgorithm> faster = onlySearch ? Optional.empty() : faster(callsByObject, key);
    return faster.orElseGet(() -> new Search(callsByObject.searchInput(key)));
  }

  private static Optional<ObjectAlgorithm> faster(CallsByObject callsByObject, int key) {
    return switch (callsByObject.model()) {
      case OneValue one ->
          callsByObject
              .registerCalls(key)
              .map(ObjectAlgorithm::ofRegister)
              .or(() ->
                  callsByObject
                      .appendsAsRegisterCalls(key)
                      .map(it -> new Appends(it, ZoneCheck.of(it))));
      case Elements set -> {
        Calls calls = callsByObject.callsWithoutUnknown(key, "contains");
        yield ElementwiseSetSearch.of(calls).map(search -> new Elementwise(calls, search));
      }
      case EtcdStore store -> Optional.of(new Revisions(guided(callsByObject, key)));
      case FencedLock lock ->
          FencedLockAlgorithm.of(callsByObject.callsWithoutUnknown(key, "read"))
              .map(finder -> new Scheduling(finder, callsByObject.searchInput(key)));
      default -> SpecializedAlgorithms.of(callsByObject, key).map(Specialized::new);
    };
  }

  private static ObjectAlgorithm ofRegister(RegisterCalls registerCalls) {
    Optional<ZoneCheck> zones = ZoneCheck.of(registerCalls);
    if (zones.isPresent()) {
      return new Zones(registerCalls, zones.get());
    }
    Optional<OrderFinder> finder = RepeatedValueAlgorithm.of(registerCalls);
    return finder.isPresent()
        ? new Scheduling(finder.get(), registerCalls.searchInput())
        : new Search(registerCalls.searchInput());
  }

  private static SearchInput guided(CallsByObject callsByObject, int key) {
    List<Call> calls =
        Arrays.stream(callsByObject.searchInput(key).calls().op())
            .mapToObj(op -> CallsByObject.call(callsByObject.columns(), op))
            .toList();
    return new CallsByObject(new GuidedEtcdStore(calls), callsByObject.columns()).searchInput(key);
  }

  /** Whether the result of some completed call depends on the state. */
  default boolean observes() {
    return switch (this) {
      case Zones it -> it.registerCalls().observes();
      case Appends it -> it.registerCalls().observes();
      case Scheduling it -> it.input().observes();
      case Elementwise it -> it.search().observes();
      case Revisions it -> it.guided().observes();
      case Specialized it -> it.algorithm().observes();
      case Search it -> it.input().observes();
    };
  }
}
