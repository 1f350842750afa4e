package minos.docker.network;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.NetworkSettings;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.engine.ContainerLogs;
import minos.docker.engine.DockerLabels;
import minos.docker.engine.DockerObjectRemover;
import minos.host.ParallelTasks;
import minos.local.OwnerProcess;
import minos.time.Polling;

/**
 * Determines how this machine can reach containers. It first creates a test network. If the bridge
 * is a local interface, containers are directly reachable. Otherwise it starts a test server and
 * tries all candidate addresses concurrently.
 */
public final class ContainerAddressingProbe {
  private static final int PORT = 7000;
  private static final int SHORT_ID_LENGTH = 12;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration REPLY_TIMEOUT = Duration.ofMillis(1500);
  private static final String LOOPBACK = "127.0.0.1";
  private static final String READY = "ready";

  /** Matches the id of Minos's own container in /proc/self/mountinfo. */
  private static final Pattern OWN_CONTAINER =
      Pattern.compile("/[a-z-]*containers/([0-9a-f]{64})/");

  private static final AtomicInteger PROBE_COUNT = new AtomicInteger();

  private final Engine engine;

  /** The unique name of the test network, which the test server also sends as its reply. */
  private final String networkName =
      "minos-probe-%08x-%d"
          .formatted(OwnerProcess.self().label().hashCode(), PROBE_COUNT.incrementAndGet());

  public ContainerAddressingProbe(Engine engine) {
    this.engine = engine;
  }

  public ContainerReachability probe() throws ClusterFailed {
    try {
      Subnet subnet =
          BridgeNetworks.createInFreeSubnet(
              engine,
              /* fixedAddresses= */ List.of(),
              candidate ->
                  BridgeNetworks.create(
                      engine, networkName, candidate, DockerLabels.forRun("probe")));
      return isBridgeLocal(subnet.gateway()) ? ContainerReachability.DIRECT : probeWithContainer();
    } catch (DockerException e) {
      throw new ClusterFailed("cannot find out how to reach containers: " + Engine.reason(e), e);
    } finally {
      new DockerObjectRemover(engine).removeNetwork(networkName);
    }
  }

  /**
   * Whether the test network's bridge is a local interface. Also checks the device name, because
   * another local engine may use the same addresses.
   */
  private boolean isBridgeLocal(String gateway) {
    String id = engine.client().inspectNetworkCmd().withNetworkId(networkName).exec().getId();
    try {
      NetworkInterface device = NetworkInterface.getByInetAddress(Subnet.inetAddress(gateway));
      return device != null && device.getName().equals("br-" + id.substring(0, SHORT_ID_LENGTH));
    } catch (SocketException e) {
      return false;
    }
  }

  private ContainerReachability probeWithContainer() throws ClusterFailed {
    List<String> hosts = candidateHosts();
    Optional<String> image =
        Images.id(engine, Images.BASE).or(() -> Images.built(engine).stream().findFirst());
    if (image.isEmpty()) {
      // No image can run the test server, so assume published ports on the most likely host.
      return new ContainerReachability(hosts.getFirst());
    }
    String container = createContainer(image.get(), serverScript(networkName));
    try {
      engine.client().startContainerCmd(container).exec();
      boolean isReady =
          Polling.until(
              START_TIMEOUT, () -> ContainerLogs.readAll(engine, container).contains(READY));
      if (!isReady) {
        throw new ClusterFailed(
            "cannot start a test container: " + ContainerLogs.readAll(engine, container));
      }
      return firstWorkingRoute(hosts, container);
    } finally {
      new DockerObjectRemover(engine).removeContainer(container);
    }
  }

  /** The test server, in Perl: prints {@link #READY}, and sends the reply on each connection. */
  private static String serverScript(String reply) {
    return """
    use Socket; $| = 1;
    socket(my $s, PF_INET, SOCK_STREAM, 0);
    bind($s, sockaddr_in(%d, INADDR_ANY)) or die "bind: $!"; listen($s, 9); print "%s\\n";
    while (accept(my $c, $s)) { syswrite($c, "%s\\n"); close($c); }
    """
        .formatted(PORT, READY, reply);
  }

  private String createContainer(String image, String perlScript) {
    return engine
        .client()
        .createContainerCmd(image)
        .withLabels(DockerLabels.forRun("probe"))
        .withEntrypoint("perl", "-e", perlScript)
        .withExposedPorts(ExposedPort.tcp(PORT))
        .withHostConfig(
            HostConfig.newHostConfig()
                .withNetworkMode(networkName)
                .withPortBindings(new PortBinding(Ports.Binding.empty(), ExposedPort.tcp(PORT))))
        .exec()
        .getId();
  }

  /** A possible route to the container, with its address. */
  private record Route(ContainerReachability reachability, InetSocketAddress address) {}

  private ContainerReachability firstWorkingRoute(List<String> hosts, String container)
      throws ClusterFailed {
    List<Route> routes = new ArrayList<>();
    NetworkSettings settings = engine.inspect(container).getNetworkSettings();
    ContainerNetwork network = settings.getNetworks().get(networkName);
    if (network != null && network.getIpAddress() != null) {
      routes.add(
          new Route(
              ContainerReachability.DIRECT,
              new InetSocketAddress(Subnet.inetAddress(network.getIpAddress()), PORT)));
    }
    Ports.Binding[] published = settings.getPorts().getBindings().get(ExposedPort.tcp(PORT));
    if (published != null && published.length > 0) {
      int port = Integer.parseInt(published[0].getHostPortSpec());
      for (String host : hosts) {
        routes.add(
            new Route(
                new ContainerReachability(host),
                new InetSocketAddress(Subnet.inetAddress(host), port)));
      }
    }
    List<Boolean> answered =
        ParallelTasks.map(
            routes, RuntimeException.class, route -> repliesWith(route.address(), networkName));
    if (answered.contains(true)) {
      return routes.get(answered.indexOf(true)).reachability();
    }
    throw new ClusterFailed(
        "cannot reach containers of the Docker engine at %s: neither at their own addresses nor at published ports of %s"
            .formatted(engine.endpoint(), String.join(", ", hosts)));
  }

  private static boolean repliesWith(InetSocketAddress address, String reply) {
    try (Socket socket = new Socket()) {
      socket.connect(address, (int) REPLY_TIMEOUT.toMillis());
      socket.setSoTimeout((int) REPLY_TIMEOUT.toMillis());
      byte[] received = socket.getInputStream().readNBytes(reply.length());
      return new String(received, StandardCharsets.UTF_8).equals(reply);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The hosts where published ports may be reachable. Normally loopback; if Minos itself runs in
   * one of the engine's containers, the gateways of that container's networks.
   */
  private List<String> candidateHosts() {
    try {
      Matcher ownContainer =
          OWN_CONTAINER.matcher(Files.readString(Path.of("/proc/self/mountinfo")));
      if (ownContainer.find()) {
        String containerId = ownContainer.group(1);
        List<String> gateways =
            engine.inspect(containerId).getNetworkSettings().getNetworks().values().stream()
                .map(network -> String.valueOf(network.getGateway()))
                .filter(Subnet::isIpv4Address)
                .toList();
        if (!gateways.isEmpty()) {
          return gateways;
        }
      }
    } catch (IOException | NotFoundException e) {
      // Minos runs outside a container, or in a container of another engine.
    }
    return List.of(LOOPBACK);
  }
}
