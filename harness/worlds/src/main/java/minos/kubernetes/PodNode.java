package minos.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.capability.HasPod;
import minos.host.remote.InteractiveProcess;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteNode;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.text.BundledText;
import minos.time.Polling;

/**
 * A node in a pod, which a fault may delete. The node is "attached" if Minos does not launch its
 * server.
 */
public final class PodNode extends RemoteNode implements HasPod {
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

  private final PodSource source;
  private final PodAccess access;
  private final PortForward portForward;
  private volatile NewPodListener onNewPod = () -> {};
  private String podUid = "";

  /** Called when the node has a new pod, before its server starts there. */
  interface NewPodListener {
    void afterNewPod() throws FaultNotInjected;
  }

  PodNode(String name, PodSource source, List<Integer> ports, Path localFolder) throws IOException {
    this(name, source, new PodAccess(source.kubectl()), ports, localFolder);
  }

  private PodNode(
      String name, PodSource source, PodAccess access, List<Integer> ports, Path localFolder)
      throws IOException {
    super(new RemoteHost(name, PodManifests.RUN_FOLDER, access), localFolder);
    this.source = source;
    this.access = access;
    this.portForward = new PortForward(access, host(), ports);
  }

  void onNewPod(NewPodListener listener) {
    onNewPod = listener;
  }

  String podName() {
    return source.kubectl().namespace() + "/" + access.podName();
  }

  InetSocketAddress address(int port) {
    return portForward.address(port);
  }

  /**
   * Connects this node to a pod. Because of port forwarding, clients appear to come from the pod's
   * own address.
   */
  synchronized void connectToPod(PodSource.ReadyPod pod) throws FaultNotInjected {
    podUid = pod.status().uid();
    access.setPod(pod.status().name(), pod.toolsContainer());
    String podIp = pod.status().address();
    List<String> allIps = Stream.concat(Stream.of(podIp), pod.serviceIps().stream()).toList();
    connect(
        new RemoteHost.Addresses(
            allIps, /* clientAddress= */ podIp, /* controlPort= */ OptionalInt.empty()));
    portForward.startPodForwarders();
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    super.kill();
    portForward.closePorts();
  }

  @Override
  public synchronized void stop() throws FaultNotInjected {
    super.stop();
    portForward.closePorts();
  }

  /** Deletes the pod and waits until it is gone. */
  @Override
  public synchronized void deletePod() throws FaultNotInjected {
    if (isAttached()) {
      resume();
    } else {
      stop();
    }
    source.kubectl().run(/* input= */ "", "delete", "pod", access.podName(), "--wait=false");
    if (!Polling.untilWithLongPauses(DELETION_TIMEOUT, this::isPodGone)) {
      throw new FaultNotInjected(
          "pod " + podName() + " still exists after " + DELETION_TIMEOUT.toMinutes() + " minutes");
    }
    host().disconnect();
    portForward.closePorts();
  }

  private boolean isPodGone() throws FaultNotInjected {
    return PodStatus.list(source.kubectl(), Kubectl.NO_SELECTOR).stream()
        .noneMatch(pod -> pod.uid().equals(podUid));
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (!host().isConnected()) {
      connectToPod(source.providePods(List.of(name())).getFirst());
      onNewPod.afterNewPod();
      if (isAttached()) {
        onExternalRestart();
      }
    }
    super.start();
  }

  /** Closes the port forwarding and heals the pod; returns a message if faults may remain. */
  @Override
  public Optional<String> release() {
    portForward.close();
    return super.release();
  }

  /**
   * Forwards fixed local ports to a node's current pod. The ports are closed while the server is
   * down, so clients get "connection refused" and know that nothing was sent.
   */
  private static final class PortForward implements AutoCloseable {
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
                          .withArguments(
                              pod.portForward().withArguments(portMappings).commandLine())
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
}
