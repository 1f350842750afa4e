package minos.ssh;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.host.ParallelTasks;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteServers;
import minos.host.remote.ServerLaunch;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.text.MinosCommandName;
import minos.time.Time;

/**
 * A cluster's servers on SSH machines, one server per machine. Here, {@link FaultNotInjected}
 * reports any failure on a machine, even during setup.
 */
public final class Machines extends RemoteServers<MachineNode> {
  static final String RUN_FOLDER = Machine.HOME + "/run";

  /** The data folder of each server. */
  public static final Path DATA_FOLDER = Path.of(RUN_FOLDER, "data");

  private static final String NOBODY_UID_GID = "65534:65534";

  private final Map<String, Machine> machines;
  private final Path localFolder;

  private Machines(
      List<MachineNode> nodes, Map<String, Machine> machines, Path localFolder, Time time)
      throws FaultNotInjected {
    super(nodes, time);
    this.machines = machines;

    this.localFolder = localFolder;
    for (Machine machine : machines.values()) {
      machine
          .survey()
          .unavailableFaults()
          .forEach((capability, why) ->
              markUnavailable(machine.sshDestination() + ": " + why, capability));
      // All machines must see the clients at the same address.
      boolean canPartitionClients =
          machine.isDirectlyReachable()
              && machine
                  .addresses()
                  .clientAddress()
                  .equals(nodes.getFirst().host().clientAddress());
      if (!canPartitionClients) {
        markUnavailable(
            "clients do not reach " + machine.sshDestination() + " directly",
            Capability.PARTITION_CLIENT);
      }
    }
    detectNetem();
  }

  /** Why SSH cannot be used from here; empty if it can. */
  public static Optional<String> unavailableReason() {
    return LocalProgram.find("ssh").isPresent()
        ? Optional.empty()
        : Optional.of("there is no ssh on the PATH; install OpenSSH");
  }

  /**
   * Logs in to all machines. Checks that all are usable and marked as test machines before changing
   * any.
   *
   * @param hosts see {@link minos.cluster.Deployment#hosts}
   */
  public static Machines connect(
      List<String> names, List<String> hosts, Time time, StartProgress progress)
      throws ClusterFailed {
    progress.at(/* step= */ "logging in", /* progress= */ "");
    Path localFolder = Folders.createTemporary("minos-ssh-");
    Map<String, Machine> machines = new LinkedHashMap<>();
    for (String name : names) {
      String nextHost = hosts.get(machines.size());
      machines.put(name, new Machine(nextHost, localFolder.resolve(name)));
    }
    List<MachineNode> nodes = new ArrayList<>();
    try {
      List<Machine> machineList = List.copyOf(machines.values());
      ParallelTasks.forEach(
          machineList,
          FaultNotInjected.class,
          machine -> withHostInErrors(machine, it -> logInAndCheck(it, hosts)));
      requireDistinctAddresses(machineList);
      for (Map.Entry<String, Machine> each : machines.entrySet()) {
        nodes.add(new MachineNode(each.getKey(), each.getValue(), localFolder));
      }
      ParallelTasks.forEach(
          nodes,
          FaultNotInjected.class,
          node ->
              withHostInErrors(
                  machineList.get(nodes.indexOf(node)), it -> node.connect(it.addresses())));
      return new Machines(nodes, machines, localFolder, time);
    } catch (FaultNotInjected | IOException e) {
      release(nodes);
      machines.values().forEach(Machine::close);
      Folders.deleteTemporary(localFolder);
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private static void withHostInErrors(
      Machine machine, ParallelTasks.Action<Machine, FaultNotInjected> step)
      throws FaultNotInjected {
    try {
      step.apply(machine);
    } catch (FaultNotInjected e) {
      throw new FaultNotInjected(machine.sshDestination() + ": " + e.getMessage(), e);
    }
  }

  private static void logInAndCheck(Machine machine, List<String> hosts) throws FaultNotInjected {
    MachineSurvey survey = machine.logIn();
    Optional<String> problem = survey.unusableReason();
    if (problem.isPresent()) {
      throw new FaultNotInjected(problem.get());
    }
    if (!survey.isMarked()) {
      throw new FaultNotInjected(
          "it is not marked as a test machine; %s doctor --fix --hosts %s shows what Minos would change, and asks"
              .formatted(MinosCommandName.get(), String.join(",", hosts)));
    }
    RemoteHost.Addresses unused = machine.addresses(); // throws if there is no usable address
  }

  /** Network faults match on addresses, so Minos and each node need distinct addresses. */
  private static void requireDistinctAddresses(List<Machine> machines) throws FaultNotInjected {
    Map<String, String> destinationsByAddress = new HashMap<>();
    for (Machine machine : machines) {
      String other =
          destinationsByAddress.put(machine.addresses().address(), machine.sshDestination());
      if (other != null) {
        throw new FaultNotInjected(
            "%s and %s both have the address %s; give each its own, as in --hosts db1=10.0.0.1"
                .formatted(other, machine.sshDestination(), machine.addresses().address()));
      }
    }
    for (Machine machine : machines) {
      String machineWithMinosAddress =
          destinationsByAddress.get(machine.addresses().clientAddress());
      if (machineWithMinosAddress != null) {
        throw new FaultNotInjected(
            "Minos reaches %s from %s, so faults would cut it off; run Minos on a machine that is not a node"
                .formatted(machine.sshDestination(), machineWithMinosAddress));
      }
    }
  }

  /**
   * Puts the files of a store on the machines of some nodes.
   *
   * @param refusesRoot see {@link #configure(String, ServerLaunch, boolean)}
   */
  public void install(
      MachineInstallation installation,
      List<String> names,
      boolean refusesRoot,
      StartProgress progress)
      throws FaultNotInjected {
    installation.ensureInstalled(
        names.stream()
            .map(name ->
                new MachineInstallation.Target(node(name).host(), serverUser(name, refusesRoot)))
            .toList(),
        localFolder.resolve("files.tar"),
        progress);
    names.forEach(name ->
        machine(name)
            .setShellPrelude(
                "cd %s; PATH=$PWD/.minos/bin:$PATH"
                    .formatted(installation.remoteFolder(node(name).host()))));
  }

  private String serverUser(String node, boolean refusesRoot) {
    MachineSurvey survey = machine(node).survey();
    return survey.isRoot() && refusesRoot ? NOBODY_UID_GID : survey.uidAndGid();
  }

  /**
   * Sets how a server is started: in its installation folder, as the SSH user.
   *
   * @param refusesRoot whether the server refuses to run as root; if the SSH user is root, the
   *     server then runs as {@code nobody}
   */
  public void configure(String node, ServerLaunch launch, boolean refusesRoot)
      throws FaultNotInjected {
    String user = serverUser(node, refusesRoot);
    String[] uidAndGid = user.split(":", 2);
    String uid = uidAndGid[0];
    String gid = uidAndGid[1];
    node(node).host().runOrFail("mkdir -p %1$s && chown %2$s %1$s".formatted(DATA_FOLDER, user));
    List<String> command =
        Stream.concat(
                Stream.of("setpriv", "--reuid", uid, "--regid", gid, "--init-groups", "--"),
                launch.command().stream())
            .toList();
    String exportHome = "export HOME=$(getent passwd " + uid + " | cut -d: -f6)";
    node(node)
        .setLaunch(
            new ServerLaunch(
                machine(node).shellPrelude() + "; " + exportHome,
                command,
                launch.environment(),
                launch.files(),
                launch.dataFolder(),
                launch.logs(),
                launch.fileKindMatcher()));
  }

  /** Checks that a node's ports are free; otherwise another server would be tested by mistake. */
  public void requireFreePorts(String node, Collection<Integer> ports) throws FaultNotInjected {
    RemoteHost host = node(node).host();
    for (int port : ports) {
      if (host.canConnectTo(host.address(), port)) {
        throw new FaultNotInjected(
            "%s: another program listens on port %d; end it, or give the store other 'ports'"
                .formatted(sshDestination(node), port));
      }
    }
  }

  /** Enables power losses of a node. */
  public void configure(String node, PowerSwitch power) {
    node(node).setPowerSwitch(power);
  }

  /** The SSH destination of a node's machine. */
  public String sshDestination(String node) {
    return machine(node).sshDestination();
  }

  private Machine machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }

  @Override
  public InetSocketAddress address(String node, int port) throws ClusterFailed {
    try {
      return machine(node).reachableAddress(port);
    } catch (FaultNotInjected | IOException e) {
      throw new ClusterFailed(sshDestination(node) + ": " + e.getMessage(), e);
    }
  }

  @Override
  public Map<Capability, String> prepareClocks(List<String> names) {
    if (lacks().containsKey(Capability.CLOCK_WALL)) {
      return Map.of(); // already reported as unavailable
    }
    try {
      for (String name : names) {
        node(name).enableFaults(new MachineClock(node(name).host()));
      }
      return Map.of();
    } catch (FaultNotInjected e) {
      return Map.of(Capability.CLOCK_WALL, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> properties = super.description();
    machines.forEach(
        (node, machine) -> properties.put("machine-" + node, machine.sshDestination()));
    return properties;
  }

  @Override
  protected void removeHosts() {
    machines.values().forEach(Machine::close);
    Folders.deleteTemporary(localFolder);
  }
}
