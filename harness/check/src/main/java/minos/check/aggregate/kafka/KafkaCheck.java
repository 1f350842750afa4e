package minos.check.aggregate.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Checks append-only logs, as in Kafka. Offsets may have gaps and reads may lag, but no client may
 * miss a message or receive it twice.
 *
 * <p>{@code send} appends a message and returns its offset. {@code poll} returns the next messages
 * of the logs chosen with {@code assign} or {@code subscribe}. {@code poll-all} reads all logs from
 * the start. A {@code txn} sends and polls. {@code send-commit} sends several messages atomically.
 * {@code send-abort} sends messages that no poll may return.
 */
public final class KafkaCheck {
  /** Marks an assign that rewinds the client to the start of its logs. */
  public static final String REWIND_FIELD = "seek-to-beginning?";

  /** Marks an operation during which the client's logs were rebalanced. */
  public static final String REBALANCE_FIELD = "rebalance-log";

  private static final String ASSIGN = "assign";
  private static final String SUBSCRIBE = "subscribe";

  public static final List<String> OPERATIONS =
      List.of(
          KafkaSteps.SEND,
          KafkaSteps.SEND_COMMIT,
          KafkaSteps.SEND_ABORT,
          KafkaSteps.POLL,
          KafkaSteps.POLL_ALL,
          KafkaSteps.TXN,
          ASSIGN,
          SUBSCRIBE,
          "crash",
          "debug-topic-partitions");

  private final ObjectHistory history;
  private final KafkaSteps steps;
  private final CheckFindings findings;
  private final Map<String, KafkaLog> logs = new TreeMap<>();

  /** The last messages that each process has sent and polled, by log. */
  private final Map<Integer, Map<String, KafkaSteps.Message>> lastSent = new HashMap<>();

  private final Map<Integer, Map<String, KafkaSteps.Message>> lastPolled = new HashMap<>();

  /** Has an edge from each transaction that sent a message to the transactions that polled it. */
  private final DependencyGraph.Builder deliveryGraph;

  /** Whether the broker moves logs between clients, which then resume from the committed offset. */
  private final boolean hasConsumerGroups;

  private KafkaCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
    steps = new KafkaSteps(history);
    hasConsumerGroups = history.hasOperation(SUBSCRIBE);
    int transactionCount = history.hasOperation(KafkaSteps.TXN) ? history.columns().size() : 0;
    deliveryGraph = new DependencyGraph.Builder(transactionCount);
  }

  public static CheckFindings run(ObjectHistory history) {
    KafkaCheck check = new KafkaCheck(history);
    history.validateEach("kafka", OPERATIONS, check::addMessagesToLogs);
    history.operations().filter(history::isUnknown).forEach(check::recordIfCommitted);
    history.operations().forEach(check::recordAbortedPolls);
    history.operations().filter(history::isOk).forEach(check::checkClientPosition);
    check.findings.checkAcyclic(
        "These transactions form a cycle in which each polled a message sent by the previous one"
            + " (G1c): %s.",
        check.deliveryGraph, history::describe);
    history.operations().filter(history::isOk).forEach(check::checkSentBeforePolled);
    new KafkaLossCheck(history, check.steps, check.findings).check(check.logs.values());
    return check.findings;
  }

  private void addMessagesToLogs(int operation) {
    steps.messagesOf(operation).forEach(message -> logOf(message).add(message));
  }

  private KafkaLog logOf(KafkaSteps.Message message) {
    return logs.computeIfAbsent(message.log(), name -> new KafkaLog(history, findings));
  }

  /** A transaction of unknown outcome has committed if one of its messages was polled. */
  private void recordIfCommitted(int operation) {
    if (steps.messagesOf(operation).stream()
        .anyMatch(message -> logOf(message).isPolled(message))) {
      steps.messagesBeforeError(operation).stream()
          .filter(KafkaSteps.Message::isSend)
          .forEach(message -> logOf(message).recordOffset(message));
    }
  }

  /** Polls in aborted transactions count too, since they must also return committed messages. */
  private void recordAbortedPolls(int operation) {
    steps.messagesBeforeError(operation).stream()
        .filter(message -> !message.isSend())
        .forEach(message -> logOf(message).recordOffset(message));
  }

  /**
   * Checks the messages of an operation against its client's position in each log, and advances the
   * positions.
   */
  private void checkClientPosition(int operation) {
    int process = history.columns().process(operation);
    String f = history.f(operation);
    Map<String, KafkaSteps.Message> lastSentByLog =
        lastSent.computeIfAbsent(process, newProcess -> new HashMap<>());
    boolean ignoresEarlierPolls = f.equals(KafkaSteps.POLL_ALL) || hasConsumerGroups;
    Map<String, KafkaSteps.Message> lastPolledByLog =
        ignoresEarlierPolls
            ? new HashMap<>()
            : lastPolled.computeIfAbsent(process, newProcess -> new HashMap<>());
    if (steps.rewinds(operation)) {
      lastPolledByLog.clear();
    } else if (f.equals(ASSIGN) && history.argument(operation) instanceof List<?> assigned) {
      lastPolledByLog
          .keySet()
          .retainAll(assigned.stream().map(String::valueOf).collect(Collectors.toSet()));
    }
    boolean isRebalanced =
        history.extraField(operation, REBALANCE_FIELD) instanceof List<?> changes
            && !changes.isEmpty();
    for (KafkaSteps.Message message : steps.messagesOf(operation)) {
      if (!message.isSend()) {
        checkSender(message);
        KafkaSteps.Message previous = lastPolledByLog.put(message.log(), message);
        if (previous != null && !isRebalanced) {
          checkPollOrder(previous, message);
        } else if (previous == null && f.equals(KafkaSteps.POLL_ALL)) {
          checkLogStart(message);
        }
      } else if (message.offset().isPresent()) {
        KafkaSteps.Message previous = lastSentByLog.put(message.log(), message);
        checkSendOrder(previous, message);
      }
    }
  }

  private void checkSendOrder(KafkaSteps.@Nullable Message previous, KafkaSteps.Message message) {
    if (previous != null && previous.knownOffset() >= message.knownOffset()) {
      findings.addViolation(
          Reason.format(
              "%s received offset %d in log %s, but an earlier message of the same client has"
                  + " offset %d.",
              history.describe(message.operation()),
              message.knownOffset(),
              message.log(),
              previous.knownOffset()),
          message.operation(),
          previous.operation());
    }
  }

  /** Checks that a polled message was sent by another operation that did not fail or abort. */
  private void checkSender(KafkaSteps.Message message) {
    int poll = message.operation();
    Optional<Integer> send = logOf(message).sender(message.payload());
    if (send.isEmpty()) {
      findings.report("%s, which nobody sent.", describePoll(message));
    } else if (history.isFailed(send.get())) {
      findings.report(
          "%s, although %s had failed.", describePoll(message), history.describe(send.get()));
    } else if (history.f(send.get()).equals(KafkaSteps.SEND_ABORT)) {
      findings.report(
          "%s, which %s never committed.", describePoll(message), history.describe(send.get()));
    } else if (send.get() == poll) {
      findings.report("%s, which it had sent itself and not yet committed.", describePoll(message));
    } else if (history.f(poll).equals(KafkaSteps.TXN)) {
      deliveryGraph.addEdge(send.get(), poll, DependencyGraph.WR, /* key= */ 0);
    }
  }

  private Reason describePoll(KafkaSteps.Message message) {
    return Reason.format(
        "%s returned %s from log %s",
        history.describe(message.operation()), message.payload(), message.log());
  }

  /** Checks that a client receives the messages of a log in order and misses none. */
  private void checkPollOrder(KafkaSteps.Message previous, KafkaSteps.Message message) {
    if (previous.knownOffset() >= message.knownOffset()) {
      findings.addViolation(
          Reason.of(describePollOrder(previous, message), "."),
          message.operation(),
          previous.operation());
      return;
    }
    KafkaSteps.Message next = logOf(message).messageAfter(previous.knownOffset());
    if (next.knownOffset() < message.knownOffset()) {
      findings.report(
          "%s, and skipped the message at offset %d, which is known from %s.",
          describePollOrder(previous, message),
          next.knownOffset(),
          history.describe(next.operation()));
    }
  }

  /** Checks that a read from the beginning of a log misses none of its first messages. */
  private void checkLogStart(KafkaSteps.Message message) {
    KafkaSteps.Message first = logOf(message).firstMessage();
    if (first.knownOffset() < message.knownOffset()) {
      findings.report(
          "%s began log %s at offset %d, and skipped the message at offset %d, which is"
              + " known from %s.",
          history.describe(message.operation()),
          message.log(),
          message.knownOffset(),
          first.knownOffset(),
          history.describe(first.operation()));
    }
  }

  private Reason describePollOrder(KafkaSteps.Message previous, KafkaSteps.Message message) {
    return Reason.format(
        "%s returned offset %d of log %s after offset %d",
        history.describe(message.operation()),
        message.knownOffset(),
        message.log(),
        previous.knownOffset());
  }

  /** Checks that a poll returned no message whose send began after the poll had completed. */
  private void checkSentBeforePolled(int poll) {
    for (KafkaSteps.Message message : steps.messagesOf(poll)) {
      if (message.isSend()) {
        continue;
      }
      logOf(message)
          .sender(message.payload())
          .filter(send -> history.precedes(poll, send))
          .ifPresent(send ->
              findings.report(
                  "%s before %s began.", describePoll(message), history.describe(send)));
    }
  }
}
