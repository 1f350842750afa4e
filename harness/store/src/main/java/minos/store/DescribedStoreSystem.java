package minos.store;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Roles;
import minos.cluster.StoreChoices;
import minos.cluster.StoreProfile;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.Fault;
import minos.run.BallastLimits;
import minos.run.DescribedStore;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSource;
import minos.store.client.RunKeys;
import minos.store.description.Attachment;
import minos.store.description.StoreClients;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.parse.StoreDescriptionParser;
import minos.store.world.StoreWorld;
import minos.time.Time;
import minos.untested.NotTested;

/**
 * A system under test defined by a {@link StoreDescription}, as {@code --system exec} loads it. It
 * can run in any {@link StoreWorld}.
 */
public class DescribedStoreSystem extends ExecSystem implements WorkloadSource, DescribedStore {

  private final StoreDescription store;

  public DescribedStoreSystem(StoreDescription store) {
    this.store = store;
  }

  /**
   * Creates the system for a store whose description comes with Minos.
   *
   * @param file name of the description, for messages
   * @param text its content
   */
  public static DescribedStoreSystem fromDescription(String file, String text) {
    return new DescribedStoreSystem(
        StoreDescriptionParser.read(file, text, /* folder= */ Path.of(""), StoreChoices.NONE));
  }

  @Override
  public String storeName() {
    return store.name();
  }

  @Override
  public SystemUnderTest choosing(StoreChoices choices) {
    return new DescribedStoreSystem(StoreDescriptionParser.reread(store, choices));
  }

  @Override
  public Optional<String> workload() {
    // Empty selects the default of --workload, which is the register workload.
    return new StoreWorkloads(store)
        .defaultWorkload()
        .filter(name -> !name.equals(StoreWorkloads.REGISTER));
  }

  @Override
  public boolean configuresFamily(Fault.Family family) {
    return new ConfiguredFaults(store).isConfigured(family);
  }

  @Override
  public BallastLimits ballastLimits(Test test) {
    StoreClients clients = store.clients();
    Optional<String> obstacle = new StoreWorkloads(store).whyNoBallast(test.clients().workload());
    if (obstacle.isPresent()) {
      return BallastLimits.unsupported(obstacle.get());
    }
    OptionalInt bytes = test.clients().settings().ballastBytes();
    return bytes.isEmpty()
        ? BallastLimits.NOT_REQUESTED
        : new BallastLimits(
            bytes, clients.supportsOnRegister("delete"), /* reductionReason= */ Optional.empty());
  }

  @Override
  public List<NotTested> untestedParts(Test test) {
    return new UnusedPartsFinder(store, test.clients().workload()).entries();
  }

  @Override
  public List<String> usedParts(Test test) {
    return new UnusedPartsFinder(store, test.clients().workload()).usedSubjects();
  }

  @Override
  public boolean expectsExit(String output) {
    return store.roles().stream()
        .flatMap(role -> role.server().expectedExit().stream())
        .anyMatch(pattern -> pattern.matcher(output).find());
  }

  @Override
  public Optional<String> refuses(String workload) {
    StoreWorkloads storeWorkloads = new StoreWorkloads(store);
    // For a refused workload, the result lists the supported ones, and then gives the reason.
    return storeWorkloads.canRun(workload)
        ? Optional.empty()
        : Optional.of(
            String.join(", ", workloads()) + ", because " + storeWorkloads.whyCannotRun(workload));
  }

  public StoreDescription.SuiteSettings suiteSettings() {
    return store.suiteSettings();
  }

  /** Whether two descriptions are the same, except for the name of the store. */
  public boolean differsOnlyInName(DescribedStoreSystem other) {
    return linesWithoutName().equals(other.linesWithoutName());
  }

  private List<String> linesWithoutName() {
    return store
        .source()
        .text()
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("name:") && !line.startsWith("#"))
        .toList();
  }

  /** See {@link StoreWorkloads#covering}. */
  public List<String> coveringWorkloads() {
    return new StoreWorkloads(store).covering();
  }

  /** The workloads that the store supports. */
  public List<String> workloads() {
    return new StoreWorkloads(store).runnableNames().toList();
  }

  @Override
  public List<Workload> providedWorkloads() {
    return store.clients().customWorkloads();
  }

  @Override
  public Optional<String> isolation() {
    return Optional.of(store.isolation().name());
  }

  @Override
  public boolean pipelinesRequests() {
    return store.clients().canPipeline();
  }

  @Override
  public boolean hasCostlyClients() {
    return store.clients().spawnsProcesses();
  }

  @Override
  public Map<String, String> defaultOptions() {
    boolean allowsOnlyCustomFaults =
        store.attachment().isPresent()
            && store.promises().faults().equals(List.of(Fault.Family.CUSTOM.label()));
    boolean hasNoUsableFault = allowsOnlyCustomFaults && customFaults().isEmpty();
    return hasNoUsableFault ? Map.of("faults", "none") : super.defaultOptions();
  }

  @Override
  public Optional<String> promisedChecks(String workload) {
    return store.promises().checks(workload);
  }

  /** Why the store need not tolerate this family of faults; empty if it must. */
  @Override
  public Optional<String> promisesNothingUnder(String family) {
    String why =
        store.attachment().isPresent()
            ? " is attached, and 'promises' does not allow the fault "
            : " promises nothing under the fault ";
    return store.promises().faults().contains(family)
        ? Optional.empty()
        : Optional.of(store.name() + why + family);
  }

  /** The number of nodes, if a compose file or {@code attach} defines them. */
  @Override
  public OptionalInt definedNodes() {
    if (store.hasNamedRoles()) {
      return OptionalInt.empty();
    }
    int count =
        store.attachment().map(Attachment::count).orElse(store.mainRole().composeServices().size());
    return count == 0 ? OptionalInt.empty() : OptionalInt.of(count);
  }

  @Override
  public boolean hasPeers() {
    return store.hasPeers();
  }

  @Override
  public boolean isAttached() {
    return store.attachment().isPresent();
  }

  @Override
  public boolean runsSideBySide(World world) {
    return StoreWorld.of(world).canRunInParallel(store);
  }

  @Override
  public boolean tellsWhoLeads() {
    return store.mainRole().nodeRole().hasLeader();
  }

  @Override
  public StoreProfile profile() {
    return store.profile();
  }

  @Override
  public Map<String, String> customFaults() {
    Map<String, String> summaries = new LinkedHashMap<>();
    store
        .faultTargetRoles()
        .forEach(role ->
            role.requests()
                .faults()
                .forEach((name, fault) -> summaries.putIfAbsent(name, fault.summary())));
    return summaries;
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    return new ConfiguredFaults(store).adjustForStore(lacks(world, Optional.of(store)));
  }

  @Override
  public Roles roles() {
    return store.hasNamedRoles() ? store.nodeRoles() : Roles.NONE;
  }

  @Override
  public Map<String, String> variables() {
    return store.source().variables();
  }

  @Override
  public Map<Capability, String> lacksInRole(String role) {
    return new ConfiguredFaults(store).missingCapabilities(store.role(role));
  }

  @Override
  public Set<String> customFaultsOfRole(String role) {
    return store.role(role).requests().faults().keySet();
  }

  @Override
  public Set<World> worlds() {
    return StoreWorld.all().stream()
        .filter(world -> world.canRun(store))
        .map(StoreWorld::world)
        .collect(Collectors.toSet());
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    return DescribedClusterStarter.start(
        store,
        /* runsClientPrograms= */ store.clients().program().isPresent(),
        new RunKeys(store),
        setup,
        time,
        /* addressListener= */ addresses -> {});
  }
}
