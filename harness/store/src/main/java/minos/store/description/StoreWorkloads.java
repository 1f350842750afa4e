package minos.store.description;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.ClientContractViolationException;
import minos.generate.Generator;
import minos.history.Op;
import minos.run.Workload;
import minos.run.WorkloadSource;
import minos.store.request.OffsetRequests;
import minos.store.request.StoreOperations;

/**
 * Finds the workloads that a store can run: its custom workloads, plus installed workloads whose
 * operations it supports.
 */
public record StoreWorkloads(StoreDescription store) {
  /** The default workload of all systems. */
  public static final String REGISTER = "register";

  /** Of the workloads that send an operation, these find the most. */
  private static final List<String> PREFERRED =
      List.of(
          "txn-list-append",
          "txn-rw-register",
          "key-value",
          "set",
          "counter",
          "list-append",
          "queue",
          "lock");

  /** Enough to sample an operation that makes up only 5% of a workload. */
  private static final int SAMPLE_STEPS = 200;

  private static final int SAMPLE_PROCESSES = 6;
  private static final Map<String, List<Op>> SAMPLES_BY_WORKLOAD = new ConcurrentHashMap<>();

  /** Lazy holder for the installed workloads. */
  private static final class Installed {
    static final Map<String, Workload> BY_NAME =
        WorkloadSource.withBuiltIns(ServiceLoader.load(Workload.class)).stream()
            .collect(
                Collectors.toMap(Workload::name, it -> it, (first, second) -> first, TreeMap::new));
  }

  public static boolean isInstalled(String workload) {
    return Installed.BY_NAME.containsKey(workload);
  }

  /**
   * The names of all workloads that the store can run; the workloads from its description come
   * first.
   */
  public Stream<String> runnableNames() {
    return allNames().filter(this::canRun);
  }

  private Stream<String> allNames() {
    return allNames(store.clients());
  }

  /** The custom and the installed workloads, whether or not the store can run them. */
  public static Stream<String> allNames(StoreClients clients) {
    return Stream.concat(
            clients.customWorkloads().stream().map(Workload::name),
            Installed.BY_NAME.keySet().stream())
        .distinct();
  }

  public boolean canRun(String workload) {
    return isSupported(workload) && whyUnsafe(workload).isEmpty();
  }

  /**
   * Why supported workloads must not run: on an existing cluster, they could touch the user's data.
   */
  public Stream<String> unsafeReasons() {
    return allNames()
        .filter(this::isSupported)
        .flatMap(workload -> whyUnsafe(workload).stream())
        .distinct();
  }

  private Optional<String> whyUnsafe(String workload) {
    if (store.attachment().isEmpty()) {
      return Optional.empty();
    }
    try {
      return sampleOps(workload).stream().flatMap(op -> store.whyUnsafe(op).stream()).findFirst();
    } catch (ClientContractViolationException e) {
      return Optional.empty(); // The generator failed; its first real use reports that.
    }
  }

  private boolean isSupported(String workload) {
    return customWorkload(workload).isPresent()
        || (supportsAllOperations(workload)
            && Objects.requireNonNull(Installed.BY_NAME.get(workload))
                .appliesTo(store.isolation()));
  }

  /**
   * The default workload. Prefers the first custom workload, then the workload that covers the most
   * register operations. Never picks {@code long-fork}, which finds fewer bugs than other
   * transaction workloads.
   */
  public Optional<String> defaultWorkload() {
    Stream<String> registerWorkloads =
        store.clients().operations().contains("delete")
            ? Stream.of("key-value", "read-write-delete", REGISTER)
            : Stream.of(REGISTER);
    return Stream.of(
            store.clients().customWorkloads().stream().map(Workload::name),
            registerWorkloads.filter(this::canRun),
            runnableNames())
        .flatMap(names -> names)
        .filter(name -> !name.equals("long-fork"))
        .findFirst();
  }

  /** A few workloads that together send every operation of the store, the default one first. */
  public List<String> covering() {
    Set<String> sent = new HashSet<>();
    List<String> chosen = new ArrayList<>();
    List<String> own = store.clients().customWorkloads().stream().map(Workload::name).toList();
    Stream.of(
            defaultWorkload().stream(),
            own.stream(),
            PREFERRED.stream().filter(this::canRun),
            runnableNames())
        .flatMap(names -> names)
        .distinct()
        .forEach(name -> {
          if (own.contains(name) ? canRun(name) : sent.addAll(operationsOf(name))) {
            chosen.add(name);
          }
        });
    return chosen;
  }

  /** A request serves all kinds of objects, but a built-in client has one for each. */
  private List<String> operationsOf(String workload) {
    boolean hasDriver = store.clients().driver().isPresent();
    return sampleOps(workload).stream()
        .map(op ->
            StoreOperations.operationName(op)
                + (hasDriver ? " " + StoreOperations.objectKind(op) : ""))
        .toList();
  }

  /** Why Minos must not write keys of its own beside a workload; empty if it may. */
  public Optional<String> whyNoBallast(String workload) {
    StoreClients clients = store.clients();
    if (!clients.supportsOnRegister("read") || !clients.supportsOnRegister("write")) {
      return Optional.of("the description has no registers");
    }
    // The watch workload would see the writes, and a custom one may give 'write' another meaning.
    boolean isWatchWithoutDriver =
        clients.driver().isEmpty() && workload.equals(OffsetRequests.WATCH_WORKLOAD);
    return isWatchWithoutDriver || customWorkload(workload).isPresent()
        ? Optional.of("it could disturb the workload " + workload)
        : Optional.empty();
  }

  /** Why the store cannot run a workload, phrased to follow "because". */
  public String whyCannotRun(String workload) {
    String file = store.source().file();
    if (isSupported(workload)) {
      return whyUnsafe(workload).orElseThrow();
    }
    if (supportsAllOperations(workload)) {
      return "%s promises only %s".formatted(file, store.isolation().name());
    }
    return store.clients().operations().isEmpty()
        ? "the client in " + file + " has no other operations"
        : "%s defines only %s".formatted(file, String.join(", ", store.clients().operations()));
  }

  private boolean supportsAllOperations(String workload) {
    return isInstalled(workload)
        && sampleOps(workload).stream().allMatch(store.clients()::supports);
  }

  /**
   * One sample of each operation that a workload sends to the store, in order of first appearance.
   */
  public List<Op> sampleOps(String workload) {
    Optional<Workload> custom = customWorkload(workload);
    if (custom.isPresent()) {
      return sample(custom.get());
    }
    return isInstalled(workload)
        ? SAMPLES_BY_WORKLOAD.computeIfAbsent(workload, StoreWorkloads::sampleInstalled)
        : List.of();
  }

  private static List<Op> sampleInstalled(String workload) {
    return sample(Objects.requireNonNull(Installed.BY_NAME.get(workload))).stream()
        .map(op -> OffsetRequests.exampleRequest(op, workload))
        .toList();
  }

  public Optional<Workload> customWorkload(String workload) {
    return store.clients().customWorkloads().stream()
        .filter(it -> it.name().equals(workload))
        .findFirst();
  }

  private static List<Op> sample(Workload workload) {
    Workload.Options options = new Workload.Options(/* keys= */ 3, SAMPLE_PROCESSES, /* seed= */ 1);
    Map<String, Op> firstByKindAndName = new LinkedHashMap<>();
    for (Generator start : List.of(workload.generator(options), workload.finalGenerator(options))) {
      Generator generator = start;
      long nanos = 0;
      for (int step = 0; step < SAMPLE_STEPS; step++) {
        switch (generator.next(new Generator.Context(nanos, step % SAMPLE_PROCESSES))) {
          case Generator.Next.Invoke(Generator.Invocation invocation, Generator rest) -> {
            List<Generator.Invocation> followUps = rest.after(invocation);
            Stream.concat(Stream.of(invocation), followUps.stream())
                .map(each -> each.op(/* index= */ 0, /* nanos= */ 0, /* process= */ 0))
                .forEach(op ->
                    firstByKindAndName.putIfAbsent(
                        StoreOperations.objectKind(op) + " " + StoreOperations.operationName(op),
                        op));
            generator = rest;
          }
          case Generator.Next.Wait(long until, Generator rest) -> {
            nanos = until;
            generator = rest;
          }
          case Generator.Next.Done done -> {}
        }
      }
    }
    return List.copyOf(firstByKindAndName.values());
  }
}
