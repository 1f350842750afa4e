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
 * Runs a store's servers on machines reached by ssh. Can also inject faults into servers that
 * already run there (an attached store).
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
  public Optional<String> unavailableReason() {
    return Machines.unavailableReason();
  }

  @Override
  public boolean canRunInParallel(StoreDescription store) {
    return false;
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    boolean isAttached = store.flatMap(StoreDescription::attachment).isPresent();
    Map<Capability, String> missing = RemoteServers.alwaysUnavailableFaults(isAttached, "machines");
    missing.remove(Capability.CLOCK_WALL); // A machine has a wall clock of its own.
    if (!isAttached) {
      boolean canPowerOff =
          store.stream()
              .flatMap(it -> it.faultTargetRoles().stream())
              .allMatch(role -> role.server().machineSetup().powerOff().isPresent());
      if (canPowerOff) {
        missing.remove(Capability.POWER_LOSS);
      } else {
        missing.put(
            Capability.POWER_LOSS,
            "it needs 'power', with the commands that switch a machine off and on");
      }
    }
    return missing;
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    Machines machines =
        Machines.connect(setup.nodes(), setup.deployment().hosts(), time, setup.progress());
    try {
      return store.attachment().isPresent()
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
      if (!machines.node(server.node()).host().hasAddress(server.address())) {
        throw new ClusterFailed(
            "%s: %s is not an address of %s; give --hosts in the order of 'attach'"
                .formatted(
                    store.roleOf(server.node()).sourceLine("attach"),
                    server.address(),
                    machines.sshDestination(server.node())));
      }
    }
    machines.attachProcesses(servers);
    return new PreparedServers(
        machines,
        new ClusterPlaceholders(
            store, /* asSeenByPeers= */ servers, /* asSeenFromMinos= */ servers),
        Upgrade.NONE);
  }

  private static PreparedServers install(StoreDescription store, Setup setup, Machines machines)
      throws ClusterFailed, FaultNotInjected {
    List<ServerLocation> internalLocations = new ArrayList<>();

    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      Map<String, Integer> ports = role.portNumbers(node, ServerContainerSpecs.FIRST_PORT);
      String address = machines.node(node).host().address();

      internalLocations.add(role.location(node, address, Machines.DATA_FOLDER, ports));
    }
    for (RoleDescription role : store.roles()) {
      machines.install(
          installation(store, role),
          role.nodes(),
          role.server().program().refusesRoot(),
          setup.progress());
    }
    ClusterPlaceholders placeholders =
        new ClusterPlaceholders(
            store, internalLocations, machines.toClientLocations(internalLocations));
    Upgrade configureVersion =
        (node, version) ->
            machines.configure(
                node,
                serverLaunch(version.server(), placeholders, node),
                version.server().program().refusesRoot());
    for (String node : setup.nodes()) {
      machines.requireFreePorts(node, placeholders.asSeenByPeers(node).ports().values());
      configureVersion.prepareVersion(node, store.roleOf(node).initialVersion(node));
      powerSwitch(placeholders, node, machines.sshDestination(node))
          .ifPresent(power -> machines.configure(node, power));
    }
    return new PreparedServers(machines, placeholders, configureVersion);
  }

  private static MachineInstallation installation(StoreDescription store, RoleDescription role)
      throws ClusterFailed {
    MachineSetup machineSetup = role.server().machineSetup();
    Path folder = store.source().folder();
    String name =
        (store.name() + "-" + role.name()).replaceAll("[^A-Za-z0-9]+", "-").replaceAll("-$", "");
    try {
      return MachineInstallation.of(
          name,
          folder,
          machineSetup.filesToCopy().isPresent()
              ? machineSetup.filesToCopy().get()
              : FileArchives.projectFiles(folder),
          machineSetup.install());
    } catch (IOException | UncheckedIOException e) {
      throw new ClusterFailed(
          "%s: cannot copy the files of the store: %s; name what the servers need in 'copy'"
              .formatted(role.sourceLine("copy"), e.getMessage()),
          e);
    }
  }

  private static ServerLaunch serverLaunch(
      ServerDescription server, ClusterPlaceholders placeholders, String node)
      throws FaultNotInjected {
    PlaceholderValues values = placeholders.valuesForServer(node);
    ServerLocation location = placeholders.asSeenByPeers(node);
    List<ServerFile> files = new ArrayList<>();
    for (FileTemplate template : server.files().templates()) {
      ServerFile file = template.file(location.dataFolder(), values);
      if (!file.path().startsWith(location.dataFolder())) {
        throw new FaultNotInjected(
            "only containers can have the file " + file.path() + "; name one in {data}");
      }
      files.add(file);
    }
    boolean canLosePower = server.machineSetup().powerOff().isPresent();
    return new ServerLaunch(
        /* prelude= */ "",
        server.withPrepareScript(server.argv(values), values, /* needsSync= */ canLosePower),
        server.environment(values),
        files,
        location.dataFolder(),
        server.logs(location),
        server.files().kindMatcher(location));
  }

  private static Optional<PowerSwitch> powerSwitch(
      ClusterPlaceholders placeholders, String node, String sshDestination) {
    MachineSetup machineSetup = placeholders.store().roleOf(node).server().machineSetup();
    Map<String, String> values =
        Map.of(
            MachineSetup.HOST,
            sshDestination,
            "id",
            node,
            "address",
            placeholders.asSeenByPeers(node).address());
    Function<TextTemplate, LocalProgram> toProgram =
        script ->
            StoreCommandFactory.create(
                    List.of("sh", "-c", script.asScript().fill(values)),
                    placeholders.store().source().folder(),
                    /* environment= */ Map.of())
                .detached();
    return machineSetup
        .powerOff()
        .map(powerOffScript ->
            new PowerSwitch(
                toProgram.apply(powerOffScript), machineSetup.powerOn().map(toProgram)));
  }
}
