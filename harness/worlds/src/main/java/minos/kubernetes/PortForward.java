package minos.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.cluster.FaultNotInjected;
import minos.host.remote.InteractiveProcess;
import minos.host.remote.RemoteHost;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.text.BundledText;
import minos.time.Polling;

/**
 * Forwards fixed local ports to a node's current pod. The ports are closed while the server is
 * down, so clients get "connection refused" and know that nothing was sent.
 */
final class PortForward implements AutoCloseable {
  /** A port inside the pod; see {@link #startPodForwarders}. */
  private static final int FIRST_FORWARDER_PORT = 65_200;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * A script that runs its arguments, the kubectl command, and kills that child once {@code cat}
   * sees stdin (copied to descriptor 3) close. So kubectl ends when Minos exits, even after kill
   * -9.
   */
  private static final String EXIT_WITH_MINOS_SCRIPT =
      "exec 3<&0; \"$@\" >/dev/null 2>&1 & child=$!; { cat <&3; kill $child; } >/dev/null 2>&1 &"
          + " wait $child";

  private final PodAccess pod;
  private final RemoteHost host;
  private final List<Integer> serverPorts;
  private final List<Integer> localPorts = new ArrayList<>();
  private volatile Optional<InteractiveProcess> kubectlProcess = Optional.empty();
  private volatile boolean isClosed;

  PortForward(PodAccess pod, RemoteHost host, List<Integer> ports) throws IOException {
    this.pod = pod;
    this.host = host;
    this.serverPorts = ports;
    while (localPorts.size() < serverPorts.size()) {
      localPorts.add(FreePorts.allocate());
    }
    Thread.ofPlatform().daemon().name("minos-port-forward").start(this::keepOpen);
  }

  InetSocketAddress address(int port) {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), localPorts.get(serverPorts.indexOf(port)));
  }

  /**
   * Starts a forwarder for each port inside a new pod. It passes kubectl's connections on to the
   * pod's IP address, since kubectl reaches only the pod's 127.0.0.1.
   */
  void startPodForwarders() throws FaultNotInjected {
    for (int i = 0; i < serverPorts.size(); i++) {
      host.launch(
          List.of(
              "perl",
              "-e",
              BundledText.read(PortForward.class, "forward.pl"),
              String.valueOf(FIRST_FORWARDER_PORT + i),
              host.address() + ":" + serverPorts.get(i)));
    }
  }

  private void keepOpen() {
    while (!isClosed) {
      boolean isForwarding = kubectlProcess.filter(InteractiveProcess::isAlive).isPresent();
      if (!isForwarding && isServerListening()) {
        open();
      }
      Polling.pause(POLL_INTERVAL);
    }
  }

  private boolean isServerListening() {
    return host.isConnected()
        && serverPorts.stream().anyMatch(port -> host.canConnectTo(host.address(), port));
  }

  private synchronized void open() {
    closePorts();
    List<String> portMappings =
        IntStream.range(0, serverPorts.size())
            .mapToObj(i -> localPorts.get(i) + ":" + (FIRST_FORWARDER_PORT + i))
            .toList();
    try {
      if (!isClosed) {
        kubectlProcess =
            Optional.of(
                new InteractiveProcess(
                    LocalProgram.of("sh", "-c", EXIT_WITH_MINOS_SCRIPT, "sh")
                        .withArguments(pod.portForward().withArguments(portMappings).commandLine())
                        .detached()));
      }
    } catch (FaultNotInjected e) {
      // kubectl could not be started. Clients are refused until the next attempt.
    }
  }

  /** Closes the ports until the server listens again. */
  synchronized void closePorts() {
    kubectlProcess.ifPresent(InteractiveProcess::close);
  }

  @Override
  public void close() {
    isClosed = true;
    closePorts();
  }
}
