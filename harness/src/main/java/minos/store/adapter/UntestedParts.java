package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest.Setup;
import minos.store.description.Promises;
import minos.store.description.StoreDescription;
import minos.store.request.StoreOperation;

/** Names what a description has, but a run has not tested; one line each. */
record UntestedParts(StoreDescription store, Setup setup) {
  private static final Map<String, Capability> USUAL_FAULTS =
      new TreeMap<>(
          Map.of(
              "partition",
              Capability.PARTITION,
              "kill",
              Capability.KILL,
              "pause",
              Capability.PAUSE));

  List<String> lines() {
    return Stream.of(services(), operations(), faults()).flatMap(Optional::stream).toList();
  }

  private Optional<String> services() {
    return store.compose().others().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s: these services were not started, so the store was tested without them: %s; 'nodes' selects services"
                .formatted(
                    store.compose().services().getFirst().place().file(),
                    String.join(", ", store.compose().others())));
  }

  /** A built-in client has all operations, whether the store is meant for them or not. */
  private Optional<String> operations() {
    Set<StoreOperation> sent = StoreOperation.of(List.of(setup.workload()));
    List<String> others =
        StoreOperation.of(store.clients().workloads()).stream()
            .filter(it -> !sent.contains(it))
            .map(StoreOperation::word)
            .toList();
    return others.isEmpty() || sent.isEmpty() || store.clients().driver().isPresent()
        ? Optional.empty()
        : Optional.of(
            "the workload %s has not tested %s; --workload also takes %s"
                .formatted(
                    setup.workload(),
                    String.join(", ", others),
                    store.clients().workloads().stream()
                        .filter(workload -> !sent.containsAll(StoreOperation.of(List.of(workload))))
                        .collect(Collectors.joining(", "))));
  }

  private Optional<String> faults() {
    List<String> leftOut =
        USUAL_FAULTS.entrySet().stream()
            .filter(fault ->
                !store.promises().faults().contains(fault.getKey())
                    && !setup.needsAny(fault.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return leftOut.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s: the store promises nothing under %s, so that was not tested"
                .formatted(store.source().place(Promises.KEY), String.join(" and ", leftOut)));
  }
}
