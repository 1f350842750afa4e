package minos.store;

import java.util.ArrayList;
import java.util.Collection;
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
record UnusedPartsFinder(StoreDescription store, String workload) {
  private static final String SETTING_PREFIX = "the setting ";

  List<NotTested> entries() {
    return Stream.of(
            openQuestions(), unsentOperations(), store.unusedParts().stream(), unusedSettings())
        .flatMap(entries -> entries)
        .toList();
  }

  /** The operations and settings that the run uses. */
  List<String> usedSubjects() {
    Stream<String> settings =
        store.suiteSettings().variedVariables().keySet().stream()
            .map(name -> SETTING_PREFIX + name + "=" + store.source().variables().get(name));
    return Stream.concat(operationNames(new StoreWorkloads(store), workload).stream(), settings)
        .toList();
  }

  /** The questions that {@code minos init} left as comments in the description. */
  private Stream<NotTested> openQuestions() {
    String questionPrefix = "# " + StoreDescription.OPEN_QUESTION_PREFIX;
    List<String> lines = store.source().text().lines().toList();
    return IntStream.range(0, lines.size())
        .filter(lineIndex -> lines.get(lineIndex).contains(questionPrefix))
        .mapToObj(lineIndex ->
            new NotTested(
                Kind.OPERATIONS,
                Importance.HIGH,
                "the open question in %s:%d".formatted(store.source().file(), lineIndex + 1),
                lines.get(lineIndex).split(questionPrefix, 2)[1],
                "answer it, and remove the comment"));
  }

  private Stream<NotTested> unsentOperations() {
    StoreWorkloads workloads = new StoreWorkloads(store);
    Set<String> sent = operationNames(workloads, workload);
    Map<String, String> workloadByOperation = new LinkedHashMap<>();
    workloads
        .runnableNames()
        .forEach(runnableWorkload ->
            operationNames(workloads, runnableWorkload)
                .forEach(name -> workloadByOperation.putIfAbsent(name, runnableWorkload)));
    // If the description lists no operations, a built-in client offers those of all workloads.
    // The store may not support them, so it matters less that they were not sent.
    boolean listsOperations = !store.clients().operations().isEmpty();
    Collection<String> offered =
        listsOperations ? store.clients().operations() : workloadByOperation.keySet();
    return offered.stream()
        .filter(name -> !sent.contains(name))
        .sorted()
        .map(name ->
            workloadByOperation.containsKey(name)
                ? new NotTested(
                    Kind.OPERATIONS,
                    listsOperations ? Importance.HIGH : Importance.LOW,
                    name,
                    "not in the workload " + workload,
                    "use --workload " + workloadByOperation.get(name))
                : neverSentEntry(name, workloads));
  }

  /**
   * Reports an operation that no workload sends. Only a sample of a custom workload's operations is
   * known, so a rare operation may be reported wrongly.
   */
  private NotTested neverSentEntry(String operation, StoreWorkloads workloads) {
    boolean isCertainlyNeverSent =
        store.clients().customWorkloads().isEmpty()
            && workloads.defaultWorkload().equals(Optional.of(workload));
    return new NotTested(
        Kind.OPERATIONS,
        isCertainlyNeverSent ? Importance.REQUIRED : Importance.HIGH,
        operation,
        "no workload that " + store.source().file() + " can run sends it",
        "describe the other operations of its workload, or remove it");
  }

  private static Set<String> operationNames(StoreWorkloads workloads, String workload) {
    return workloads.sampleOps(workload).stream()
        .map(StoreOperations::operationName)
        .collect(Collectors.toSet());
  }

  /**
   * Returns an entry for each value that the description lists under {@code vary} and this run does
   * not use. A suite can thus find the values that none of its runs used.
   */
  private Stream<NotTested> unusedSettings() {
    List<String> settings = new ArrayList<>();
    store
        .suiteSettings()
        .variedVariables()
        .forEach((name, values) ->
            values.stream()
                .filter(value -> !value.equals(store.source().variables().get(name)))
                .forEach(value -> settings.add(name + "=" + value)));
    return settings.stream()
        .map(it ->
            new NotTested(
                Kind.NODES, Importance.LOW, SETTING_PREFIX + it, "not chosen", "use --var " + it));
  }
}
