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
import minos.store.description.StoreWorkloads;
import minos.store.request.StoreOperations;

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
    return Stream.concat(
            store.control().leftOut().stream(),
            Stream.of(operations(), faults()).flatMap(Optional::stream))
        .toList();
  }

  /** A built-in client has all operations, whether the store is meant for them or not. */
  private Optional<String> operations() {
    if (store.clients().driver().isPresent()) {
      return Optional.empty();
    }
    StoreWorkloads workloads = new StoreWorkloads(store);
    Set<String> sent = names(workloads, setup.workload());
    if (sent.isEmpty() || sent.containsAll(store.clients().operations())) {
      return Optional.empty();
    }
    List<String> more =
        workloads
            .names()
            .filter(workload ->
                workloads.own(workload).isEmpty() && !sent.containsAll(names(workloads, workload)))
            .toList();
    List<String> others =
        store.clients().operations().stream()
            .filter(name ->
                !sent.contains(name)
                    && more.stream()
                        .anyMatch(workload -> names(workloads, workload).contains(name)))
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the workload %s has not tested %s; --workload also takes %s"
                .formatted(setup.workload(), String.join(", ", others), String.join(", ", more)));
  }

  private static Set<String> names(StoreWorkloads workloads, String workload) {
    return workloads.operations(workload).stream()
        .map(StoreOperations::name)
        .collect(Collectors.toSet());
  }

  private Optional<String> faults() {
    List<String> leftOut =
        USUAL_FAULTS.entrySet().stream()
            .filter(fault ->
                !store.promises().faults().contains(fault.getKey())
                    && !setup.needsAny(fault.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return leftOut.isEmpty() || store.attached().isPresent()
        ? Optional.empty()
        : Optional.of(
            "%s: the store promises nothing under %s, so that was not tested"
                .formatted(store.source().place(Promises.KEY), String.join(" and ", leftOut)));
  }
}
