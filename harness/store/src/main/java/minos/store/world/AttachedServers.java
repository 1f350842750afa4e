package minos.store.world;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.StartProgress;
import minos.host.ServerNode;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.Servers;
import minos.local.MachineLoad;

/** Servers that Minos knows only by their addresses, and assumes to be running. */
record AttachedServers(List<ServerLocation> locations) implements Servers, Network {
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
