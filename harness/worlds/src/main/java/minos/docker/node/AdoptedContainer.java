package minos.docker.node;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.docker.Engine;
import minos.docker.image.ToolsImage;
import minos.host.Host;
import minos.host.ServerProcess;
import minos.host.ServerProcess.Signal;
import minos.time.Polling;

/**
 * A container that Minos did not create. It has neither the tools nor the permission to change its
 * network, so a sidecar with the tools (the "tools container") joins its network namespace after
 * each start.
 */
public final class AdoptedContainer implements ServerProcess {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

  private final ContainerHost host;
  private final IpAddressPreserver addressPreserver;

  /**
   * False until the first {@link #start}; until then the container counts as down, like any new
   * node.
   */
  private volatile boolean isAdopted;

  /**
   * Wraps a running container.
   *
   * @param toolsId the id of the container from {@link #createToolsSidecar}
   */
  public AdoptedContainer(
      Engine engine, String name, String id, String toolsId, IpAddressPreserver addressPreserver) {
    this.addressPreserver = addressPreserver;
    this.host =
        new ContainerHost(
            engine,
            new NodeShell(engine),
            name,
            addressPreserver.originalAddress(id),
            new ContainerProcesses(engine, id, name, /* networkOwner= */ Optional.empty()),
            new ContainerProcesses(
                engine,
                toolsId,
                "the network tools of " + name,
                /* networkOwner= */ Optional.empty()));
  }

  /** Creates the tools container for a container, and returns the new id. */
  public static String createToolsSidecar(Engine engine, String id, Map<String, String> labels) {
    HostConfig hostConfig =
        HostConfig.newHostConfig()
            .withNetworkMode("container:" + id)
            .withCapAdd(Capability.NET_ADMIN);
    return ToolsImage.idleContainerCommand(engine, labels, hostConfig).exec().getId();
  }

  public Host host() {
    return host;
  }

  /**
   * Restarts the container, and then starts its tools. The first call starts only the tools, since
   * the container is running already.
   */
  @Override
  public void start() throws FaultNotInjected {
    // A restarted container has a new network namespace, so the tools container must rejoin it.
    if (!host.tools().hasEnded()) {
      host.tools().signal(Signal.KILL);
      Polling.until(EXIT_TIMEOUT, host.tools()::hasEnded);
    }
    if (isAdopted) {
      addressPreserver.restartAtOriginalAddress(
          host.name(), host.server().id(), host.server()::start);
    }
    isAdopted = true;
    try {
      host.tools().start();
    } catch (FaultNotInjected e) {
      // If the server has exited, its exit is the more useful error.
      if (!hasEnded()) {
        throw e;
      }
    }
  }

  @Override
  public void signal(Signal signal) throws FaultNotInjected {
    host.server().signal(signal);
  }

  @Override
  public Node.State state() throws FaultNotInjected {
    return isAdopted ? host.server().state() : Node.State.GONE;
  }

  @Override
  public boolean hasEnded() throws FaultNotInjected {
    return !isAdopted || host.server().hasEnded();
  }

  @Override
  public String exitDescription() {
    return host.server().exitDescription();
  }

  @Override
  public String program() throws FaultNotInjected {
    return host.server().program();
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    host.server().followOutput(listener);
  }

  @Override
  public String logTail() {
    return host.server().logTail();
  }

  @Override
  public String recentOutput() {
    return host.server().recentOutput();
  }
}
