package minos.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteNode;
import minos.time.Polling;

/** A node in a pod, which may be deleted. */
public final class PodNode extends RemoteNode {
  private static final Duration DELETION_LIMIT = Duration.ofMinutes(2);

  private final PodSource source;
  private final PodAccess access;
  private final PortForward forward;
  private volatile Move onMove = () -> {};
  private String uid = "";

  /** Called when it has a new pod, before its server starts there. */
  interface Move {
    void done() throws FaultNotInjected;
  }

  PodNode(String name, PodSource source, List<Integer> ports, Path local) throws IOException {
    this(name, source, new PodAccess(source.kubectl()), ports, local);
  }

  private PodNode(String name, PodSource source, PodAccess access, List<Integer> ports, Path local)
      throws IOException {
    super(new RemoteHost(name, PodManifests.RUN_FOLDER, access), local);
    this.source = source;
    this.access = access;
    this.forward = new PortForward(access, host(), ports);
  }

  void onMove(Move listener) {
    onMove = listener;
  }

  String pod() {
    return source.kubectl().namespace() + "/" + access.pod();
  }

  InetSocketAddress address(int port) {
    return forward.address(port);
  }

  /** Clients come through a forwarded port, and so from the pod itself. */
  synchronized void enter(PodSource.ReadyPod pod) throws FaultNotInjected {
    uid = pod.status().uid();
    access.use(pod.status().name(), pod.tools());
    connect(
        new RemoteHost.Addresses(
            Stream.concat(Stream.of(pod.status().address()), pod.services().stream()).toList(),
            pod.status().address(),
            OptionalInt.empty()));
    forward.enterPod();
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    super.kill();
    forward.interrupt();
  }

  @Override
  public synchronized void stop() throws FaultNotInjected {
    super.stop();
    forward.interrupt();
  }

  /** Proven by its id, which no pod has any more. */
  @Override
  public synchronized void deletePod() throws FaultNotInjected {
    if (isAttached()) {
      resume();
    } else {
      stop();
    }
    source.kubectl().run("", "delete", "pod", access.pod(), "--wait=false");
    if (!Polling.untilAnswered(
        DELETION_LIMIT,
        () ->
            PodStatus.list(source.kubectl(), "").stream()
                .noneMatch(pod -> pod.uid().equals(uid)))) {
      throw new FaultNotInjected(
          "pod " + pod() + " still exists after " + DELETION_LIMIT.toMinutes() + " minutes");
    }
    host().forget();
    forward.interrupt();
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (!host().isConnected()) {
      enter(source.provide(List.of(name())).getFirst());
      onMove.done();
      if (isAttached()) {
        hasReturned();
      }
    }
    super.start();
  }

  @Override
  public Optional<String> release() {
    forward.close();
    return super.release();
  }
}
