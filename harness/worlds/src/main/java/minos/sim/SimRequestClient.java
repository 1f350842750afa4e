package minos.sim;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** The default client: sends each operation once, to the node that the run has chosen. */
final class SimRequestClient implements SimClient {
  private static final long TIMEOUT_NANOS = 1_000_000_000;

  /** The message with an operation. */
  record Request(long number, Op op) {}

  /** The message with the outcome of the request with this number. */
  record Response(long number, Completion completion) {}

  private record InFlightOp(
      Op op, String node, Consumer<Completion> callback, Time.Timer timeout) {}

  private final SimProgramEnvironment host;
  private @Nullable InFlightOp pending;
  private long lastRequestNumber;

  SimRequestClient(SimProgramEnvironment host) {
    this.host = host;
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> callback) {
    List<String> nodes = host.nodes();
    int fallbackIndex = host.random().nextInt(nodes.size());
    String node = nodes.get(Client.position(invocation, nodes, fallbackIndex));
    pending =
        new InFlightOp(
            invocation,
            node,
            callback,
            host.after(TIMEOUT_NANOS, () -> giveUp(node, Op.Type.INFO, "timeout")));
    host.send(node, new Request(++lastRequestNumber, invocation));
  }

  @Override
  public void receive(String from, Object message) {
    if (pending != null
        && message instanceof Response(long number, Completion completion)
        && number == lastRequestNumber) {
      finish(pending, completion);
    }
  }

  @Override
  public void disconnected(String node) {
    giveUp(node, Op.Type.INFO, "connection lost");
  }

  @Override
  public void unreachable(String node) {
    giveUp(node, Op.Type.FAIL, "connection refused");
  }

  private void giveUp(String node, Op.Type type, String why) {
    if (pending != null && pending.node.equals(node)) {
      finish(pending, new Completion(type, pending.op.value(), Map.of("error", why)));
    }
  }

  private void finish(InFlightOp call, Completion completion) {
    pending = null;
    call.timeout.cancel();
    Map<String, Object> extra = new TreeMap<>(completion.extra());
    extra.put("node", call.node);
    // A read has no effect, so one with an unknown outcome can count as failed.
    boolean isIndeterminateRead =
        completion.type() == Op.Type.INFO && List.of("read", "get").contains(call.op.f());
    call.callback.accept(
        new Completion(
            isIndeterminateRead ? Op.Type.FAIL : completion.type(), completion.value(), extra));
  }

  @Override
  public void close() {}
}
