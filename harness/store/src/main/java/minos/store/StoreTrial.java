package minos.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import minos.cluster.ClientContractViolationException;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.NodeRole;
import minos.cluster.StartProgress;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.cluster.ServerLocation;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Workload;
import minos.secret.Masker;
import minos.store.client.RunKeys;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.parse.StoreDescriptionParser;
import minos.store.world.StoreWorld;
import minos.text.MinosCommandName;
import minos.time.RealTime;
import minos.time.Time;
import minos.untested.NotTestedText;

/**
 * Smoke-tests a store description for {@code minos try}. Starts the servers, performs each
 * operation, and shows the request, the answer and its interpretation. This exposes description
 * errors in seconds; in a run, they would look like store bugs.
 *
 * @param workload the only workload to try; empty for all
 */
public record StoreTrial(StoreDescription store, Optional<String> workload) {
  private static final String DESCRIBED_STORE_SYSTEM = "exec";

  /**
   * An operation with its request, answer and interpretation.
   *
   * @param operation such as {@code write 1 7}
   * @param interpretation how Minos interprets the answer, such as {@code ok 7}
   * @param problem why the result cannot be right; empty if it is plausible
   * @param advice what the description could add about this answer; may be empty
   * @param isNil whether the operation succeeded without a value
   */
  public record Step(
      String operation,
      String request,
      String answer,
      String interpretation,
      String problem,
      String advice,
      boolean isNil) {}

  /** Receives each step as soon as it has ended. */
  public interface Listener extends StartProgress {
    /**
     * Called for each server that has started.
     *
     * @param command the server's command, or a note that its image starts it
     * @param address such as {@code client 127.0.0.1:10022}
     */
    void onStarted(String node, String command, String address);

    void onStep(Step step);

    /**
     * Called when a fault has been healed, or has failed.
     *
     * @param problem what went wrong, and on a second line what to change
     */
    void onFault(String fault, Optional<String> problem);

    /**
     * Called if the other nodes took over from a killed one later than the description expects.
     *
     * @param takeover a value of that key that would suffice
     */
    void onSlowFailover(Duration outage, Duration takeover);

    /**
     * Called at the end if an answer was not as expected.
     *
     * @param output the last output of the server that answered, or a note that there was none
     */
    void onServerLog(String node, String output);
  }

  /**
   * Creates a trial for a description file.
   *
   * @throws IllegalArgumentException with a one-line message if the file is not a valid
   *     description, or does not allow these choices
   */
  public static StoreTrial of(Path file, StoreChoices choices) {
    try {
      return new StoreTrial(
          StoreDescriptionParser.reread(StoreDescriptionParser.read(file), choices),
          Optional.empty());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read the store description %s; %s init writes one"
              .formatted(file, MinosCommandName.get()),
          e);
    }
  }

  /**
   * A trial of one workload.
   *
   * @throws IllegalArgumentException if the store cannot run it
   */
  public StoreTrial only(String name) {
    if (!workloads().contains(name)) {
      throw new IllegalArgumentException(
          "--workload %s: %s can run only %s"
              .formatted(name, store.source().file(), String.join(", ", workloads())));
    }
    return new StoreTrial(store, Optional.of(name));
  }

  public String name() {
    return store.name();
  }

  /** The workloads that are tried. */
  public List<String> workloads() {
    return workload
        .map(List::of)
        .orElseGet(() -> new StoreWorkloads(store).runnableNames().toList());
  }

  /**
   * Returns the requested world, defaulting to the choice of {@code minos run}.
   *
   * @throws IllegalArgumentException if the store cannot run there
   */
  public World chooseWorld(Optional<World> requested) {
    DescribedStoreSystem system = new DescribedStoreSystem(store);
    World world = requested.orElseGet(() -> defaultWorld(system));
    if (!system.worlds().contains(world)) {
      throw new IllegalArgumentException(
          world.hasVirtualTime()
              ? "--in sim: only the reference store can be simulated; drop --in"
              : "--in %s: %s has no %s; add it, or drop --in"
                  .formatted(
                      world.label(), store.source().file(), StoreWorld.of(world).neededKeys()));
    }
    Optional<String> obstacle = system.unavailable(world);
    if (obstacle.isPresent()) {
      throw new IllegalArgumentException("cannot run in " + world.label() + ": " + obstacle.get());
    }
    return world;
  }

  /**
   * The number of servers to start, as in a run.
   *
   * @throws IllegalArgumentException if the store does not support the requested number
   */
  public int nodeCount(RunDescription options) {
    if (store.hasNamedRoles()) {
      return store.nodeRoles().nodeCount();
    }
    OptionalInt definedCount = new DescribedStoreSystem(store).definedNodes();
    String noRole = ""; // --nodes holds a count for each role.
    // The count is the first of: --nodes, the count in the description, 1 if the servers form no
    // cluster, the number of --hosts, and the default of --nodes.
    int optionCount = options.get(RunOptions.NODES).getOrDefault(noRole, 1);
    int defaultCount =
        store.hasPeers() ? options.find(RunOptions.HOSTS).map(List::size).orElse(optionCount) : 1;
    int nodes = options.has(RunOptions.NODES) ? optionCount : definedCount.orElse(defaultCount);

    if (nodes < 1) {
      throw new IllegalArgumentException("--nodes " + nodes + ": must be at least 1");
    }
    if (definedCount.isPresent() && nodes > definedCount.getAsInt()) {
      throw new IllegalArgumentException(
          "--nodes %d: %s defines only %d"
              .formatted(nodes, store.source().file(), definedCount.getAsInt()));
    }
    return nodes;
  }

  private static World defaultWorld(DescribedStoreSystem system) {
    List<World> worlds = system.worlds().stream().sorted().toList();
    return worlds.stream()
        .filter(world -> !world.isRemote() && system.unavailable(world).isEmpty())
        .findFirst()
        .orElse(worlds.getFirst());
  }

  /**
   * Starts the cluster, and tries all operations, a restart and a partition.
   *
   * @param world see {@link #chooseWorld}
   * @param hosts see {@link Deployment#hosts}
   * @return whether every operation had the expected result
   */
  public boolean run(World world, int nodes, List<String> hosts, Listener listener)
      throws ClusterFailed {
    try {
      return tryAll(world, nodes, hosts, listener);
    } catch (ClusterFailed | ClientContractViolationException | IllegalArgumentException e) {
      throw new ClusterFailed(Masker.maskOutput(String.valueOf(e.getMessage())), e);
    }
  }

  private Setup setup(World world, int nodes, List<String> hosts, Listener listener) {
    Deployment deployment =
        new Deployment(
                DESCRIBED_STORE_SYSTEM, world, nodes, /* flaws= */ List.of(), /* image= */ "")
            .running(List.of(store.source().file()))
            .on(hosts);
    return new Setup(
        "try-" + ProcessHandle.current().pid(),
        deployment,
        /* seed= */ 1,
        workload.orElse(""),
        StoreTrialFaults.capabilitiesIn(world, store, nodes),
        /* watched= */ false,
        /* keep= */ false,
        /* logs= */ Optional.empty(),
        listener,
        /* settings= */ Map.of());
  }

  private boolean tryAll(World world, int nodes, List<String> hosts, Listener listener)
      throws ClusterFailed {
    Setup setup = setup(world, nodes, hosts, listener);
    List<StoreTrialStep> steps = StoreTrialStep.stepsFor(new StoreWorkloads(store), workload);
    // Creating the checker of a custom workload tries its model on a few operations.
    Workload.Options minimal =
        new Workload.Options(/* keys= */ 1, /* concurrency= */ 1, /* seed= */ 1);
    store.clients().customWorkloads().stream()
        .filter(it -> workloads().contains(it.name()) || workload.isEmpty())
        .forEach(it -> it.checker(minimal));
    NotTestedText.sentences(store.unusedParts())
        .forEach(line -> listener.at(line, /* progress= */ ""));
    new StoreWorkloads(store).unsafeReasons().forEach(why -> listener.notice("not tried: " + why));
    AtomicReference<ClusterPlaceholders> placeholdersRef = new AtomicReference<>();
    Time time = new RealTime();
    RunKeys keys = new RunKeys(store);
    try (Cluster cluster =
        DescribedClusterStarter.start(
            store, /* runsClientPrograms= */ false, keys, setup, time, placeholdersRef::set)) {
      ClusterPlaceholders placeholders = placeholdersRef.get();
      cluster
          .roles()
          .nodes(role -> role.use() != NodeRole.Use.SPARE)
          .forEach(node -> reportStarted(listener, placeholders, node));
      List<String> clientNodes = clientNodesLeaderFirst(cluster);
      StoreTrialSender sender =
          new StoreTrialSender(placeholders, keys, listener, new AtomicInteger());
      // The probe is a write to a separate key, retried until some node accepts it.
      Optional<StoreTrialStep> probeWrite = StoreTrialStep.probeWrite(steps);
      probeWrite.ifPresent(
          it -> listener.at("waiting for the first successful " + it.op().f(), /* progress= */ ""));
      Optional<String> servingNode =
          probeWrite.isEmpty()
              ? Optional.empty()
              : sender.findServingNode(clientNodes, probeWrite.get());
      String targetNode = servingNode.orElse(clientNodes.getFirst());
      boolean asExpected = sender.tryAll(targetNode, steps);
      boolean wroteProbeKey =
          servingNode.isPresent() && probeWrite.orElseThrow().op().f().equals("write");
      if (asExpected && wroteProbeKey && store.hasPeers()) {
        asExpected = sender.isReplicated(clientNodes);
      }
      boolean hasFailedFault = false;
      if (asExpected && servingNode.isPresent() && cluster.deaths().isEmpty()) {
        hasFailedFault =
            !new StoreTrialFaults(
                    store,
                    cluster,
                    time,
                    listener,
                    () -> sender.findServingNode(clientNodes, probeWrite.orElseThrow()).isPresent())
                .tryAll(setup.needs());
      }
      cluster.removeOwnData().ifPresent(line -> listener.at(line, /* progress= */ ""));
      List<String> unexpectedExits = new ArrayList<>(cluster.deaths());
      if (!unexpectedExits.isEmpty() && !hasFailedFault) {
        throw new ClusterFailed(unexpectedExits.getFirst());
      }
      if (!asExpected) {
        String lastOutput = cluster.nodes().get(setup.nodes().indexOf(targetNode)).lastWords();
        listener.onServerLog(targetNode, Masker.maskOutput(lastOutput));
      }
      return asExpected && !hasFailedFault;
    }
  }

  private static List<String> clientNodesLeaderFirst(Cluster cluster) {
    Optional<String> leader = cluster.leader();
    return cluster.roles().clientNodes().stream()
        .sorted(Comparator.comparing(node -> !leader.equals(Optional.of(node))))
        .toList();
  }

  private void reportStarted(Listener listener, ClusterPlaceholders placeholders, String node) {
    RoleDescription role = placeholders.store().roleOf(node);
    String imageNote = role.hasImage() && !role.hasCommand() ? "started by its image " : "";
    String command =
        role.initialVersion(node).server().argv(placeholders.valuesForServer(node)).stream()
            .map(argument -> argument.isEmpty() ? "''" : argument)
            .collect(Collectors.joining(" "));
    listener.onStarted(
        store.hasNamedRoles() ? node + " (" + role.name() + ")" : node,
        imageNote + Masker.maskOutput(command),
        addresses(placeholders.asSeenFromMinos(node)));
  }

  private static String addresses(ServerLocation server) {
    return server.ports().entrySet().stream()
        .map(port ->
            "%s %s:%d"
                .formatted(
                    port.getKey(), server.addressFor(List.of(port.getKey())), port.getValue()))
        .collect(Collectors.joining(", "));
  }
}
