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
import minos.store.request.OffsetRequests;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A client for the workload {@code watch}: resumes after the last revision that it received, on any
 * server.
 */
final class WatchClient extends OffsetTrackingClient {
  private final SharedState shared;
  private long resumeRevision;

  /**
   * The state that all watch clients of a run share.
   *
   * @param acknowledged the values of the writes that succeeded
   * @param latestRevision the revision at which a new client starts, so that it need not fetch all
   *     changes again
   */
  record SharedState(Set<Object> acknowledged, AtomicLong latestRevision) {}

  WatchClient(Client delegate, Time time, SharedState shared) {
    super(delegate, time);
    this.shared = shared;
    this.resumeRevision = shared.latestRevision.get();
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    delegate.prepare(OffsetRequests.exampleRequest(read, OffsetRequests.WATCH_WORKLOAD), ready);
  }

  @Override
  public void invoke(Op op, Consumer<Completion> done) {
    switch (op.f()) {
      case "watch" -> {
        Watch watch = new Watch(op, resumeRevision);
        readOnce(
            watch,
            answer -> {
              resumeRevision = watch.lastRevision;
              shared.latestRevision.set(resumeRevision);
              done.accept(answer);
            });
      }
      case "watch-all" -> readToEnd(new Watch(op, /* afterRevision= */ 0), done);
      default -> // a write
          delegate.invoke(
              op,
              completion -> {
                if (completion.type() == Op.Type.OK) {
                  shared.acknowledged.add(op.value());
                }
                done.accept(completion);
              });
    }
  }

  private final class Watch implements Cursor {
    private final Op invocation;
    private final long afterRevision;
    private final List<List<?>> changes = new ArrayList<>();
    private long lastRevision;

    Watch(Op invocation, long afterRevision) {
      this.invocation = invocation;
      this.afterRevision = afterRevision;
      this.lastRevision = afterRevision;
    }

    @Override
    public Op request() {
      return OffsetRequests.watch(invocation, lastRevision);
    }

    @Override
    public boolean addResult(@Nullable Object result) {
      long before = lastRevision;
      for (List<?> change :
          parsePairs(result, "a watch returns pairs of revision and value: [[8, 3], [9, 4]]")) {
        changes.add(change);
        lastRevision = Math.max(lastRevision, positionOf(change));
      }
      return lastRevision > before;
    }

    @Override
    public boolean isComplete() {
      return changes.stream()
          .map(List::getLast) // a change is [revision, value]
          .collect(Collectors.toSet())
          .containsAll(shared.acknowledged);
    }

    @Override
    public Object value() {
      return Map.of("after", afterRevision, "changes", changes);
    }
  }
}
