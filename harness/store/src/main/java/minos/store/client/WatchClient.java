package minos.store.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.store.request.ReaderPositions;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A client for the workload {@code watch}: goes on after the last revision that it has got, at
 * whichever server.
 */
final class WatchClient extends PositionedClient {
  private final Shared shared;
  private long position;

  /**
   * @param acknowledged the values of the writes that succeeded
   * @param latest the revision at which a new client begins, so that it need not get all changes
   *     again
   */
  record Shared(Set<Object> acknowledged, AtomicLong latest) {}

  WatchClient(Client store, Time time, Shared shared) {
    super(store, time);
    this.shared = shared;
    this.position = shared.latest.get();
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    store.prepare(ReaderPositions.sent(read, ReaderPositions.WATCHES), ready);
  }

  @Override
  public void invoke(Op op, Consumer<Completion> done) {
    switch (op.f()) {
      case "watch" -> {
        Watch watch = new Watch(op, position);
        readOnce(
            watch,
            answer -> {
              position = watch.reached;
              shared.latest.set(position);
              done.accept(answer);
            });
      }
      case "watch-all" -> readToEnd(new Watch(op, 0), done);
      default ->
          store.invoke(
              op,
              written -> {
                if (written.type() == Op.Type.OK) {
                  shared.acknowledged.add(op.value());
                }
                done.accept(written);
              });
    }
  }

  private final class Watch implements Reading {
    private final Op cause;
    private final long after;
    private final List<List<?>> changes = new ArrayList<>();
    private long reached;

    Watch(Op cause, long after) {
      this.cause = cause;
      this.after = after;
      this.reached = after;
    }

    @Override
    public Op request() {
      return ReaderPositions.watch(cause, reached);
    }

    @Override
    public boolean take(@Nullable Object result) {
      long before = reached;
      for (List<?> change :
          pairs(result, "a watch returns pairs of revision and value: [[8, 3], [9, 4]]")) {
        changes.add(change);
        reached = Math.max(reached, position(change));
      }
      return reached > before;
    }

    @Override
    public boolean isComplete() {
      return changes.stream()
          .map(List::getLast)
          .collect(Collectors.toSet())
          .containsAll(shared.acknowledged);
    }

    @Override
    public Object value() {
      return Map.of("after", after, "changes", changes);
    }
  }
}
