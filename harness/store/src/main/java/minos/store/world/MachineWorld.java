package minos.store.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.ServerFile;
import minos.host.cluster.ServerLocation;
import minos.host.remote.RemoteServers;
import minos.host.remote.ServerLaunch;
import minos.local.FileArchives;
import minos.local.LocalProgram;
import minos.ssh.MachineInstallation;
import minos.ssh.Machines;
import minos.ssh.PowerSwitch;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.MachineSetup;
import minos.store.description.RoleDescription;
import minos.store.description.ServerDescription;
import minos.store.description.StoreDescription;
import minos.store.request.FileTemplate;
import minos.store.request.PlaceholderValues;
import minos.store.request.StoreCommandFactory;
import minos.store.request.TextTemplate;
import minos.time.Time;

/**
 * Runs the servers of a described store on machines, or injects faults into attached servers
 * through their machines.
 */
public final class MachineWorld implements StoreWorld {

  @Override
  public World world() {
    return World.SSH;
  }

  @Override
  public boolean canRun(StoreDescription store) {
    return new AttachedWorld().canRun(store) || StoreWorld.super.canRun(store);
  }

  @Override
  public Optional<String> unavailable() {
    return Machines.unavailableReason();
  }

  @Override
  public boolean runsSideBySide(StoreDescription store) {
    return false;
  }

  @Override
  public Map<Capability, String> lacks(Optional<StoreDescription> store) {
    boolean isAttached = store.flatMap(StoreDescription::attached).isPresent();
    Map<Capability, String> lacks = RemoteServers.alwaysUnavailableFaults(isAttached, "machines");
    lacks.remove(Capability.CLOCK_WALL);
    if (!isAttached) {
      lacks.put(
          Capability.POWER_LOSS,
          "it needs 'power', with the commands that switch a machine off and on");
      if (store.stream()
          .flatMap(it -> it.faultTargetRoles().stream())
          .allMatch(role -> role.server().machine().powerOff().isPresent())) {
        lacks.remove(Capability.POWER_LOSS);
      }
    }
    return lacks;
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    Machines machines =
        Machines.connect(setup.nodes(), setup.deployment().hosts(), time, setup.progress());
    try {
      return store.attached().isPresent()
          ? attach(store, setup, machines)
          : install(store, setup, machines);
    } catch (FaultNotInjected | ClusterFailed | RuntimeException e) {
      machines.close();
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private static PreparedServers attach(StoreDescription store, Setup setup, Machines machines)
      throws ClusterFailed {
    List<ServerLocation> servers = AttachedWorld.locations(store, setup);
    for (ServerLocation server : servers) {
      if (!machines.node(server.node()).host().owns(server.address())) {
        throw new ClusterFailed(
            "%s: %s is not an address of %s; give --hosts in the order of 'attach'"
                .formatted(
                    store.roleOf(server.node()).place("attach"),
                    server.address(),
                    machines.destination(server.node())));
      }
    }
    machines.findProcesses(servers);
    return new PreparedServers(
        machines, new ClusterPlaceholders(store, servers, servers), Upgrade.NONE);
  }

  private static PreparedServers install(StoreDescription store, Setup setup, Machines machines)
      throws ClusterFailed, FaultNotInjected {
    List<ServerLocation> internalLocations = new ArrayList<>();

    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      Map<String, Integer> ports = role.portNumbers(node, ServerContainerSpecs.FIRST_PORT);
      String address = machines.node(node).host().address();
      internalLocations.add(
          role.location(node, internalLocations.size() + 1, address, Machines.DATA, ports));
    }
    for (RoleDescription role : store.roles()) {
      machines.install(
          installation(store, role),
          role.nodes(),
          role.server().program().refusesRoot(),
          setup.progress());
    }
    ClusterPlaceholders cluster =
        new ClusterPlaceholders(
            store, internalLocations, machines.toClientLocations(internalLocations));
    Upgrade selectVersion =
        (node, version) ->
            machines.configure(
                node,
                launch(version.server(), cluster, node),
                version.server().program().refusesRoot());
    for (String node : setup.nodes()) {
      machines.requireFreePorts(node, cluster.internal(node).ports().values());
      selectVersion.prepare(node, store.roleOf(node).initialVersion(node));
      power(cluster, node, machines.destination(node))
          .ifPresent(power -> machines.configure(node, power));
    }
    return new PreparedServers(machines, cluster, selectVersion);
  }

  private static MachineInstallation installation(StoreDescription store, RoleDescription role)
      throws ClusterFailed {
    MachineSetup machine = role.server().machine();
    Path folder = store.source().folder();
    String name =
        (store.name() + "-" + role.name()).replaceAll("[^A-Za-z0-9]+", "-").replaceAll("-$", "");
    try {
      return MachineInstallation.of(
          name,
          folder,
          machine.filesToCopy().isPresent()
              ? machine.filesToCopy().get()
              : FileArchives.projectFiles(folder),
          machine.install());
    } catch (IOException | UncheckedIOException e) {
      throw new ClusterFailed(
          "%s: cannot copy the files of the store: %s; name what the servers need in 'copy'"
              .formatted(role.place("copy"), e.getMessage()),
          e);
    }
  }

  private static ServerLaunch launch(
      ServerDescription server, ClusterPlaceholders cluster, String node) throws FaultNotInjected {
    PlaceholderValues values = cluster.ofServer(node);
    ServerLocation location = cluster.internal(node);
    List<ServerFile> files = new ArrayList<>();
    for (FileTemplate template : server.files().templates()) {
      ServerFile file = template.file(location.data(), values);
      if (!file.path().startsWith(location.data())) {
        throw new FaultNotInjected(
            "only containers can have the file " + file.path() + "; name one in {data}");
      }
      files.add(file);
    }
    return new ServerLaunch(
        "",
        server.withPrepareScript(
            server.commandWords(values), values, server.machine().powerOff().isPresent()),
        server.environment(values),
        files,
        location.data(),
        server.logs(location),
        server.files().layout(location));
  }

  private static Optional<PowerSwitch> power(
      ClusterPlaceholders cluster, String node, String host) {
    MachineSetup machine = cluster.store().roleOf(node).server().machine();
    Map<String, String> values =
        Map.of(MachineSetup.HOST, host, "id", node, "address", cluster.internal(node).address());
    Function<TextTemplate, LocalProgram> command =
        text ->
            StoreCommandFactory.of(
                    List.of("sh", "-c", text.asScript().fill(values)),
                    cluster.store().source().folder(),
                    Map.of())
                .detached();
    return machine
        .powerOff()
        .map(off -> new PowerSwitch(command.apply(off), machine.powerOn().map(command)));
  }
}
