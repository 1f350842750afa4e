package minos.run.ballast;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A completed ballast (background load) operation, without its value.
 *
 * @param startNanos nanoseconds since the run began
 * @param exchange the request and reply on the wire; see {@link Op#EXCHANGE}
 */
record BallastCall(
    String node, long startNanos, long endNanos, Op.Type outcome, Optional<Object> exchange) {
  static BallastCall of(String node, long startNanos, long endNanos, Completion completion) {
    return new BallastCall(
        node,
        startNanos,
        endNanos,
        completion.type(),
        Optional.ofNullable(completion.extra().get(Op.EXCHANGE)));
  }

  BallastCall withoutExchange() {
    return new BallastCall(node, startNanos, endNanos, outcome, Optional.empty());
  }

  Operation toOperation(long index, int process, Invocation request, @Nullable Object result) {
    Map<String, Object> extra = new HashMap<>(Map.of("node", node));
    exchange.ifPresent(it -> extra.put(Op.EXCHANGE, it));
    return new Operation(
        request.op(index, startNanos, process),
        Optional.of(
            new Op(
                index + 1, endNanos, process, outcome, request.f(), request.key(), result, extra)));
  }
}
