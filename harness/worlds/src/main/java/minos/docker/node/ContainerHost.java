package minos.docker.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.docker.Engine;
import minos.docker.network.Subnet;
import minos.host.Host;
import minos.host.ServerFile;
import minos.local.CommandResult;

/**
 * A {@link Host} backed by a container.
 *
 * @param tools the container with bash and iptables. This is the server's container, or a sidecar
 *     that owns or joins the server's network namespace
 */
record ContainerHost(
    Engine engine,
    NodeShell shell,
    String name,
    String address,
    ContainerProcesses server,
    ContainerProcesses tools)
    implements Host {
  /**
   * Creates the host for a container that Minos created.
   *
   * @param sidecar the id of the container that owns the network namespace; empty if there is no
   *     sidecar
   */
  static ContainerHost of(
      Engine engine,
      NodeShell shell,
      String name,
      String address,
      String id,
      Optional<String> sidecar) {
    Optional<ContainerProcesses> networkOwner =
        sidecar.map(sidecarId ->
            new ContainerProcesses(
                engine, sidecarId, "the network of " + name, /* networkOwner= */ Optional.empty()));
    ContainerProcesses server = new ContainerProcesses(engine, id, name, networkOwner);
    return new ContainerHost(engine, shell, name, address, server, networkOwner.orElse(server));
  }

  /**
   * Empty for containers that Minos created, which are in one network. Only an {@link
   * AdoptedContainer} can be in several.
   */
  @Override
  public Set<String> allAddresses() {
    // A container that Minos created has the tools itself, or uses its sidecar's network. One that
    // the user created owns its network, which the sidecar joins.
    boolean isCreatedByMinos = tools.equals(server) || server.hasNetworkOwner();
    if (isCreatedByMinos) {
      return Set.of();
    }
    return engine.inspect(server.id()).getNetworkSettings().getNetworks().values().stream()
        .flatMap(network -> Stream.of(network.getIpAddress(), network.getGlobalIPv6Address()))
        .filter(ip -> ip != null && !ip.isEmpty())
        .collect(Collectors.toSet());
  }

  @Override
  public String clientAddress() {
    return Subnet.gatewayOf(address);
  }

  @Override
  public CommandResult run(String script) throws FaultNotInjected {
    return shell.run(tools.id(), tools.pid(), script);
  }

  @Override
  public CommandResult runInServerEnv(Duration timeout, String... command) {
    return shell.exec(server.id(), timeout, command);
  }

  @Override
  public void launch(List<String> command) throws FaultNotInjected {
    try {
      shell.launch(tools.id(), command);
    } catch (RuntimeException e) {
      throw new FaultNotInjected(
          name + ": " + command.getFirst() + " does not start: " + Engine.reason(e), e);
    }
  }

  @Override
  public void writeFile(String folder, String file, String text) throws FaultNotInjected {
    try {
      ServerFile content =
          new ServerFile(
              Path.of(file),
              () -> text.getBytes(StandardCharsets.UTF_8),
              /* isExecutable= */ false);
      new ContainerFiles(engine, tools.id()).put(content, folder, ContainerFiles.User.ROOT);
    } catch (IOException | RuntimeException e) {
      throw new FaultNotInjected(name + ": " + folder + "/" + file + ": " + e.getMessage(), e);
    }
  }

  @Override
  public boolean outlivesServer() {
    return server.hasNetworkOwner();
  }
}
