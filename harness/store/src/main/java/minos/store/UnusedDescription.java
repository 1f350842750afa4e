package minos.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.request.StoreOperations;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;
import minos.untested.NotTested.Kind;

/** Finds the operations, services and settings of a description that a run does not use. */
record UnusedDescription(StoreDescription store, String workload) {
  List<NotTested> entries() {
    return Stream.of(
            openQuestions(), operations(), store.leftOut().stream(), lateRepeats(), otherSettings())
        .flatMap(entries -> entries)
        .toList();
  }

  private Stream<NotTested> openQuestions() {
    String mark = "# " + StoreDescription.OPEN;
    List<String> lines = store.source().text().lines().toList();
    return IntStream.range(0, lines.size())
        .filter(at -> lines.get(at).contains(mark))
        .mapToObj(at ->
            new NotTested(
                Kind.OPERATIONS,
                Importance.HIGH,
                "the open question in %s:%d".formatted(store.source().file(), at + 1),
                lines.get(at).split(mark, 2)[1],
                "answer it, and remove the comment"));
  }

  private Stream<NotTested> operations() {
    StoreWorkloads workloads = new StoreWorkloads(store);
    Set<String> sent = operations(workloads, workload);
    Map<String, String> senders = new LinkedHashMap<>();
    workloads
        .names()
        .forEach(other ->
            operations(workloads, other).forEach(name -> senders.putIfAbsent(name, other)));
    // A built-in client has all operations, whether the store is meant for them or not.
    boolean areListed = !store.clients().operations().isEmpty();
    return (areListed ? store.clients().operations() : senders.keySet())
        .stream()
            .filter(name -> !sent.contains(name))
            .sorted()
            .map(name ->
                senders.containsKey(name)
                    ? new NotTested(
                        Kind.OPERATIONS,
                        areListed ? Importance.HIGH : Importance.LOW,
                        name,
                        "not in the workload " + workload,
                        "use --workload " + senders.get(name))
                    : unusable(name, workloads));
  }

  /** A workload of the user's own may send an operation so rarely that its sample has none. */
  private NotTested unusable(String operation, StoreWorkloads workloads) {
    boolean isCertain =
        store.clients().ownWorkloads().isEmpty() && workloads.usual().equals(Optional.of(workload));
    return new NotTested(
        Kind.OPERATIONS,
        isCertain ? Importance.REQUIRED : Importance.HIGH,
        operation,
        "no workload that " + store.source().file() + " can run sends it",
        "describe the other operations of its workload, or remove it");
  }

  private static Set<String> operations(StoreWorkloads workloads, String workload) {
    return workloads.operations(workload).stream()
        .map(StoreOperations::name)
        .collect(Collectors.toSet());
  }

  private Stream<NotTested> lateRepeats() {
    return store.clients().calls().values().stream()
            .noneMatch(call -> call.request().isRepeatable())
        ? Stream.empty()
        : Stream.of(
            new NotTested(
                Kind.OPERATIONS,
                Importance.HIGH,
                "a request that is repeated after a restart",
                "Minos repeats a {request-id} only at once",
                "repeat it later in a client program"));
  }

  /** One entry for each value, so that a suite can list those that none of its runs had. */
  private Stream<NotTested> otherSettings() {
    List<String> settings = new ArrayList<>();
    store
        .forSuites()
        .varied()
        .forEach((name, values) ->
            values.stream()
                .filter(value -> !value.equals(store.source().variables().get(name)))
                .forEach(value -> settings.add(name + "=" + value)));
    return settings.stream()
        .map(it ->
            new NotTested(
                Kind.NODES, Importance.LOW, "the setting " + it, "not chosen", "use --var " + it));
  }
}
