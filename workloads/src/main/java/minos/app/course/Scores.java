package minos.app.course;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.app.course.CourseTestConfiguration.Load;

/**
 * The scores of a test, computed from the message log in the same way as the course CS3700 does.
 * The final reads, which the course does not have, do not count.
 *
 * @param replicaMessageCount number of messages between replicas
 * @param requests number of requests in the message log, by type ({@code get} and {@code put})
 * @param unanswered number of requests without an answer, by type
 * @param failReplies number of requests that were answered with {@code fail}
 * @param duplicates number of repeated answers
 * @param sentRequests number of requests that clients invoked, according to the history
 * @param medianLatencySeconds in seconds; empty if no request was answered
 */
record Scores(
    long replicaMessageCount,
    Map<String, Long> requests,
    Map<String, Long> unanswered,
    long failReplies,
    long duplicates,
    long sentRequests,
    OptionalDouble medianLatencySeconds) {
  private static final double NANOS_PER_SECOND = 1e9;

  /** Below this many messages per put per replica, the store is not replicating. */
  private static final double MESSAGES_PER_PUT_MIN = 0.5;

  /** The value that the course measures; the latency is infinite if no request was answered. */
  double valueOf(CourseMetric metric) {
    return switch (metric) {
      case TOTAL_MSGS -> replicaMessageCount;
      case FAILURES -> failReplies + unanswered.values().stream().mapToLong(Long::longValue).sum();
      case DUPLICATES -> duplicates;
      case MEDIAN_LATENCY -> medianLatencySeconds.orElse(Double.POSITIVE_INFINITY);
    };
  }

  /** The unmet course requirements, one line each. */
  List<String> shortfalls(CourseTestConfiguration config) {
    List<String> lines = new ArrayList<>();
    Load load = config.load();
    addShortfallIfTooManyUnanswered("get", config.tolerance().maxGetFail(), lines);
    addShortfallIfTooManyUnanswered("put", config.tolerance().maxPutFail(), lines);
    long unsent = load.requests() - sentRequests;
    if (unsent > config.tolerance().maxUnsent() * load.requests()) {
      lines.add(
          "%d of %d requests were not sent, since all clients were waiting for answers"
              .formatted(unsent, load.requests()));
    }
    double minMessages =
        load.requests() * config.replicas() * (1 - load.readFraction()) * MESSAGES_PER_PUT_MIN;
    if (replicaMessageCount < minMessages) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%,d messages between replicas are too few for replication; expected at least %,.0f",
              replicaMessageCount,
              minMessages));
    }
    return lines;
  }

  private void addShortfallIfTooManyUnanswered(
      String requestType, double maxFraction, List<String> lines) {
    long requestCount = requests.getOrDefault(requestType, 0L);
    long unansweredCount = unanswered.getOrDefault(requestType, 0L);
    if (unansweredCount > maxFraction * requestCount) {
      lines.add("%d of %d %ss had no answer".formatted(unansweredCount, requestCount, requestType));
    }
  }

  /** Counts messages and answers, in the order in which they were sent. */
  static final class Accumulator {
    private final List<String> nodes;
    private final Map<String, SentRequest> requestsById = new HashMap<>();
    private final Map<String, Long> requests = new HashMap<>();
    private final List<Long> latencies = new ArrayList<>();
    private OptionalLong firstRequestNanos = OptionalLong.empty();
    private long messages;
    private long failReplies;
    private long duplicates;

    /** A request and whether it was answered. */
    private record SentRequest(String requestType, long sentNanos, boolean answered) {}

    Accumulator(List<String> nodes) {
      this.nodes = nodes;
    }

    /** The time of the first request in the log. */
    OptionalLong firstRequestNanos() {
      return firstRequestNanos;
    }

    void addMessage(
        long nanos, String source, String target, String messageType, String messageId) {
      boolean isFromClient = !nodes.contains(source);
      if (isFromClient) {
        if (firstRequestNanos.isEmpty()) {
          firstRequestNanos = OptionalLong.of(nanos);
        }
        requestsById.put(messageId, new SentRequest(messageType, nanos, /* answered= */ false));
        requests.merge(messageType, 1L, Long::sum);
        return;
      }
      SentRequest request = requestsById.get(messageId);
      if (nodes.contains(target)) {
        messages++;
      } else if (request != null && request.answered) {
        duplicates++;
      } else if (request != null) {
        requestsById.put(
            messageId,
            new SentRequest(request.requestType, request.sentNanos, /* answered= */ true));
        failReplies += messageType.equals("fail") ? 1 : 0;
        latencies.add(nanos - request.sentNanos);
      }
    }

    /**
     * Computes the scores from the messages so far.
     *
     * @param sentRequests number of requests that clients invoked, according to the history
     */
    Scores scores(long sentRequests) {
      Map<String, Long> unanswered = new HashMap<>();
      requestsById.values().stream()
          .filter(request -> !request.answered)
          .forEach(request -> unanswered.merge(request.requestType, 1L, Long::sum));
      Collections.sort(latencies);
      return new Scores(
          messages,
          Map.copyOf(requests),
          Map.copyOf(unanswered),
          failReplies,
          duplicates,
          sentRequests,
          latencies.isEmpty()
              ? OptionalDouble.empty()
              : OptionalDouble.of(latencies.get(latencies.size() / 2) / NANOS_PER_SECOND));
    }
  }
}
