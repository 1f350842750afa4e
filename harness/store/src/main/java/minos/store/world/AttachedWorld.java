package minos.store.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.StartProgress;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.ServerNode;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.Servers;
import minos.local.MachineLoad;
import minos.store.description.Attachment;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.time.Time;

/** Connects to already running servers, without controlling them. */
public final class AttachedWorld implements StoreWorld {
  @Override
  public World world() {
    return World.ATTACH;
  }

  @Override
  public boolean canRun(StoreDescription store) {
    return store.attachment().orElse(null) instanceof Attachment.Addresses;
  }

  @Override
  public String neededKeys() {
    return "'attach' with addresses";
  }

  /** Never, since the faults of one run would affect the other runs. */
  @Override
  public boolean canRunInParallel(StoreDescription store) {
    return false;
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    return Capabilities.allMissingExcept(
        /* available= */ List.of(),
        "Minos only connects to attached servers; define it in 'faults', or name their machines"
            + " with --hosts");
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time) {
    List<ServerLocation> locations = locations(store, setup);
    return new PreparedServers(
        new AttachedServers(locations),
        new ClusterPlaceholders(
            store, /* asSeenByPeers= */ locations, /* asSeenFromMinos= */ locations),
        Upgrade.NONE);
  }

  static List<ServerLocation> locations(StoreDescription store, Setup setup) {
    List<ServerLocation> locations = new ArrayList<>();
    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      Attachment.Addresses addresses =
          (Attachment.Addresses) role.startup().attached().orElseThrow();
      Attachment.Address address = addresses.all().get(role.numberInRole(node) - 1);
      Map<String, Integer> ports = role.portNumbers(node, address.port());
      // The address's port replaces the number of the first port that the description declares.
      ports.put(role.server().ports().getFirst().name(), address.port());

      locations.add(role.location(node, address.host(), /* data= */ Path.of("/"), ports));
    }
    return locations;
  }

  /** Servers that Minos knows only by their addresses, and assumes to be running. */
  private record AttachedServers(List<ServerLocation> locations) implements Servers, Network {
    private static FaultNotInjected unsupported() {
      return new FaultNotInjected("Minos only connects to attached servers");
    }

    private record AttachedNode(String name) implements ServerNode {
      @Override
      public State state() {
        return State.RUNNING;
      }

      @Override
      public void kill() throws FaultNotInjected {
        throw unsupported();
      }

      @Override
      public void pause() throws FaultNotInjected {
        throw unsupported();
      }

      @Override
      public void start() {}

      @Override
      public void resume() {}

      @Override
      public void keepDown(boolean down) {}

      @Override
      public void allowCleanExit() {}

      @Override
      public void expectExits(Pattern pattern) {}

      @Override
      public void onLaunch(Runnable listener) {}
    }

    @Override
    public List<Node> nodes() {
      return locations.stream().<Node>map(server -> node(server.node())).toList();
    }

    @Override
    public ServerNode node(String name) {
      return new AttachedNode(name);
    }

    @Override
    public Network network() {
      return this;
    }

    @Override
    public Evidence drop(Grudge grudge) throws FaultNotInjected {
      throw unsupported();
    }

    @Override
    public Evidence heal() {
      return Evidence.of("Minos has not changed the network");
    }

    @Override
    public Optional<MachineLoad> machineLoad() {
      return MachineLoad.local();
    }

    @Override
    public ClusterFailed notReadyError(String node, String why) {
      return new ClusterFailed(why);
    }

    @Override
    public Map<Capability, String> prepareClocks(List<String> nodes) {
      return Map.of();
    }

    @Override
    public Map<String, String> description() {
      return locations.stream()
          .collect(Collectors.toMap(server -> "address-" + server.node(), ServerLocation::address));
    }

    @Override
    public void start(List<String> nodes, StartProgress progress) {}

    @Override
    public void requireRunning() {}

    @Override
    public void collectLogs(Path folder) {}

    @Override
    public void close() {}
  }
}
