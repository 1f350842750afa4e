package minos.store.client;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.ClientContractViolationException;
import minos.history.Op;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.OffsetRequests;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper that tracks a read position and adds it to each request, so the underlying client can
 * be stateless.
 *
 * @see OffsetRequests
 */
public abstract class OffsetTrackingClient implements Client {
  private static final long RETRY_PAUSE_NANOS = 100_000_000;

  /**
   * How long a lagging server may return nothing new before missing data counts as lost. The limit
   * is a time, not a number of attempts: slow attempts could make the operation time out, which
   * would hide the loss.
   */
  private static final long LAG_NANOS_MAX = 2_000_000_000;

  final Client delegate;
  private final Time time;
  private boolean closed;

  OffsetTrackingClient(Client delegate, Time time) {
    this.delegate = delegate;
    this.time = time;
  }

  /** Returns a function that wraps the plain clients of one run as its workload requires. */
  public static UnaryOperator<Client> wrapperForRun(String workload, Time time) {
    Map<String, Long> logEnds = new TreeMap<>();
    WatchClient.SharedState watchState =
        new WatchClient.SharedState(new HashSet<>(), new AtomicLong());
    return client ->
        switch (workload) {
          case OffsetRequests.LOG_WORKLOAD, OffsetRequests.LOG_TXN_WORKLOAD ->
              new LogClient(client, time, logEnds);
          case OffsetRequests.WATCH_WORKLOAD -> new WatchClient(client, time, watchState);
          default -> client;
        };
  }

  /**
   * The state of one read operation: creates each request from the current position, and collects
   * the results.
   */
  interface Cursor {
    Op request();

    /** Adds the result of a request, and returns whether it contained anything new. */
    boolean addResult(@Nullable Object result);

    /** Whether everything that was acknowledged has been received. */
    boolean isComplete();

    /** The value of the operation in the history. */
    Object value();
  }

  final void readOnce(Cursor cursor, Consumer<Completion> done) {
    delegate.invoke(
        cursor.request(),
        answer -> {
          if (answer.type() == Op.Type.OK) {
            boolean unusedHasNewData = cursor.addResult(answer.value());
          }
          done.accept(completion(cursor, answer));
        });
  }

  /**
   * Reads until nothing new arrives. While acknowledged data is missing, retries for up to {@link
   * #LAG_NANOS_MAX}.
   */
  final void readToEnd(Cursor cursor, Consumer<Completion> done) {
    readToEnd(cursor, time.nanos(), done);
  }

  private void readToEnd(Cursor cursor, long lastProgressNanos, Consumer<Completion> done) {
    if (closed) {
      return;
    }
    boolean isLastAttempt = time.nanos() - lastProgressNanos >= LAG_NANOS_MAX;
    delegate.invoke(
        cursor.request(),
        answer -> {
          boolean isOk = answer.type() == Op.Type.OK;
          boolean hasNewData = isOk && cursor.addResult(answer.value());
          if (hasNewData) {
            readToEnd(cursor, done);
          } else if (!isOk || cursor.isComplete() || isLastAttempt) {
            done.accept(completion(cursor, answer));
          } else {
            time.after(RETRY_PAUSE_NANOS, () -> readToEnd(cursor, lastProgressNanos, done));
          }
        });
  }

  private static Completion completion(Cursor cursor, Completion answer) {
    return new Completion(
        answer.type(), answer.type() == Op.Type.OK ? cursor.value() : null, answer.extra());
  }

  /** Parses a result into [position, value] pairs. */
  static List<List<?>> parsePairs(@Nullable Object result, String formatHint) {
    if (result instanceof List<?> all && all.stream().allMatch(OffsetTrackingClient::isPair)) {
      return all.stream().<List<?>>map(each -> (List<?>) each).toList();
    }
    throw badResultError(result, formatHint);
  }

  private static boolean isPair(@Nullable Object element) {
    return element instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long;
  }

  static ClientContractViolationException badResultError(
      @Nullable Object result, String formatHint) {
    return new ClientContractViolationException(
        "the client returned %.100s; %s"
            .formatted(ClientProgramProtocol.toJson(result), formatHint));
  }

  static long positionOf(List<?> pair) {
    return (Long) pair.getFirst();
  }

  @Override
  public void close() {
    closed = true;
    delegate.close();
  }
}
