package minos.store.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.store.request.OffsetRequests;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** A client for the {@code kafka} workload. Tracks its offset in each assigned log. */
final class LogClient extends OffsetTrackingClient {
  private static final String FORMAT_HINT =
      "a poll returns pairs of offset and message by log: {\"3\": [[0, 7]]}";

  /** For each log, the offset after the last acknowledged message. Shared by all clients. */
  private final Map<String, Long> endOffsets;

  /** For each assigned log, the offset that this client reads next. */
  private Map<String, Long> nextOffsets = new TreeMap<>();

  LogClient(Client delegate, Time time, Map<String, Long> endOffsets) {
    super(delegate, time);
    this.endOffsets = endOffsets;
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    delegate.prepare(OffsetRequests.exampleRequest(read, OffsetRequests.LOG_WORKLOAD), ready);
  }

  @Override
  public void invoke(Op op, Consumer<Completion> done) {
    List<?> arguments = op.value() instanceof List<?> list ? list : List.of();
    switch (op.f()) {
      // A plain send has one [log, message] pair; a transactional send has a list of pairs.
      case "send" -> send(op, List.of(arguments), done);
      case "send-commit", "send-abort" -> send(op, arguments, done);
      case "poll" -> readOnce(new Poll(op, nextOffsets), done);
      case "poll-all" -> {
        Map<String, Long> fromBeginning = startOffsets(endOffsets.keySet(), /* known= */ Map.of());
        readToEnd(new Poll(op, fromBeginning), done);
      }
      case "assign" -> assign(op, startOffsets(arguments, nextOffsets), done);
      // Ballast, and queries for the state of a replica.
      default -> delegate.invoke(op, done);
    }
  }

  /**
   * Sends messages and records their acknowledged offsets.
   *
   * @param sends pairs of log and message
   */
  private void send(Op op, List<?> sends, Consumer<Completion> done) {
    List<String> logs =
        sends.stream().map(it -> String.valueOf(((List<?>) it).getFirst())).toList();
    logs.forEach(log -> endOffsets.putIfAbsent(log, 0L));
    delegate.invoke(
        op,
        completion -> {
          List<?> offsets =
              completion.value() instanceof List<?> list
                  ? list
                  : Collections.singletonList(completion.value());
          for (int i = 0; i < Math.min(logs.size(), offsets.size()); i++) {
            if (completion.type() == Op.Type.OK && offsets.get(i) instanceof Long offset) {
              endOffsets.merge(logs.get(i), offset + 1, Math::max);
            }
          }
          done.accept(completion);
        });
  }

  /**
   * Assigns logs to this client. Also polls the store, since a purely local success would make an
   * unavailable store look available.
   */
  private void assign(Op op, Map<String, Long> assigned, Consumer<Completion> done) {
    readOnce(
        new Poll(op, new TreeMap<>(assigned)),
        answer -> {
          if (answer.type() == Op.Type.OK) {
            nextOffsets = assigned;
          }
          done.accept(new Completion(answer.type(), op.value(), answer.extra()));
        });
  }

  /** Maps each log to its known offset, or else to 0. */
  private static Map<String, Long> startOffsets(Collection<?> logs, Map<String, Long> known) {
    Map<String, Long> offsets = new TreeMap<>();
    logs.forEach(
        log -> offsets.put(String.valueOf(log), known.getOrDefault(String.valueOf(log), 0L)));
    return offsets;
  }

  private final class Poll implements Cursor {
    private final Op invocation;
    private final Map<String, Long> offsets;
    private final Map<String, List<List<?>>> received = new TreeMap<>();

    /**
     * Creates a poll.
     *
     * @param offsets where to read each log; updated in place as messages arrive
     */
    Poll(Op invocation, Map<String, Long> offsets) {
      this.invocation = invocation;
      this.offsets = offsets;
      if (offsets.isEmpty()) {
        offsets.put("0", 0L); // Without an assigned log, poll log 0.
      }
    }

    @Override
    public Op request() {
      return OffsetRequests.poll(invocation, offsets);
    }

    @Override
    public boolean addResult(@Nullable Object result) {
      if (!(result instanceof Map<?, ?> byLog)) {
        throw badResultError(result, FORMAT_HINT);
      }
      Map<String, Long> before = Map.copyOf(offsets);
      byLog.forEach((log, messages) -> {
        for (List<?> message : parsePairs(messages, FORMAT_HINT)) {
          received.computeIfAbsent(String.valueOf(log), any -> new ArrayList<>()).add(message);
          offsets.merge(String.valueOf(log), positionOf(message) + 1, Math::max);
        }
      });
      return !before.equals(offsets);
    }

    @Override
    public boolean isComplete() {
      return endOffsets.entrySet().stream()
          .allMatch(end -> offsets.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    @Override
    public Object value() {
      return received;
    }
  }
}
