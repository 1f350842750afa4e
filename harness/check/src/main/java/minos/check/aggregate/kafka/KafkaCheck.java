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
 * Checks append-only logs, as in Kafka. {@code send} appends a message to a log and returns its
 * offset. {@code poll} returns the next messages of the logs that the client has chosen with {@code
 * assign} or {@code subscribe}, and {@code poll-all} all logs from their beginning; a {@code txn}
 * sends and polls. {@code send-commit} sends several messages, all or none, and {@code send-abort}
 * none that may be polled. Offsets may have gaps, and reads may lag behind, but no client may miss
 * a message or receive one again.
 */
public final class KafkaCheck {
  /** The field of an assign after which the client reads its logs from their beginning. */
  public static final String REWINDS = "seek-to-beginning?";

  /** The field of an operation during which the client's logs were assigned anew. */
  public static final String REBALANCES = "rebalance-log";

  private static final String ASSIGN = "assign";
  private static final String SUBSCRIBE = "subscribe";

  /** The names of all operations. */
  public static final List<String> OPERATIONS =
      List.of(
          KafkaSteps.SEND,
          KafkaSteps.COMMIT,
          KafkaSteps.ABORT,
          KafkaSteps.POLL,
          KafkaSteps.POLL_ALL,
          KafkaSteps.TXN,
          ASSIGN,
          SUBSCRIBE,
          "crash",
          "debug-topic-partitions");

  private final ObjectHistory part;
  private final KafkaSteps steps;
  private final CheckFindings findings;
  private final Map<String, KafkaLog> logs = new TreeMap<>();

  /** The last messages that each process has sent and polled, by log. */
  private final Map<Integer, Map<String, KafkaSteps.Message>> lastSent = new HashMap<>();

  private final Map<Integer, Map<String, KafkaSteps.Message>> lastPolled = new HashMap<>();

  /** Leads from each transaction that sent a message to those that polled it. */
  private final DependencyGraph.Builder deliveries;

  /** Whether the broker moves logs between clients, which then go on from the committed offset. */
  private final boolean hasGroups;

  private KafkaCheck(ObjectHistory part) {
    this.part = part;
    this.findings = new CheckFindings(part);
    steps = new KafkaSteps(part);
    hasGroups = part.has(SUBSCRIBE);
    deliveries = new DependencyGraph.Builder(part.has(KafkaSteps.TXN) ? part.columns().size() : 0);
  }

  public static CheckFindings of(ObjectHistory part) {
    KafkaCheck check = new KafkaCheck(part);
    part.each(
        "kafka",
        OPERATIONS,
        operation -> check.steps.of(operation).forEach(message -> check.log(message).add(message)));
    part.operations().filter(part::isUnknown).forEach(check::placeIfCommitted);
    part.operations().forEach(check::placeAbortedPolls);
    part.operations().filter(part::isOk).forEach(check::follow);
    check.findings.wrongIfCyclic(
        "Each of these polled a message of the one before it, and the first one of the last (G1c):"
            + " %s.",
        check.deliveries, part::describe);
    part.operations().filter(part::isOk).forEach(check::checkNotEarly);
    new KafkaLossCheck(part, check.steps, check.findings).check(check.logs.values());
    return check.findings;
  }

  private KafkaLog log(KafkaSteps.Message message) {
    return logs.computeIfAbsent(message.log(), name -> new KafkaLog(part, findings));
  }

  /** A transaction of unknown outcome has committed if one of its messages was polled. */
  private void placeIfCommitted(int operation) {
    if (steps.of(operation).stream().anyMatch(message -> log(message).isPolled(message))) {
      steps.beforeError(operation).stream()
          .filter(KafkaSteps.Message::isSent)
          .forEach(message -> log(message).place(message));
    }
  }

  /** A poll must return committed messages even if its own transaction does not commit. */
  private void placeAbortedPolls(int operation) {
    steps.beforeError(operation).stream()
        .filter(message -> !message.isSent())
        .forEach(message -> log(message).place(message));
  }

  /** Follows the position of an operation's client in each log. */
  private void follow(int operation) {
    int process = part.columns().process(operation);
    String f = part.f(operation);
    Map<String, KafkaSteps.Message> sent =
        lastSent.computeIfAbsent(process, none -> new HashMap<>());
    Map<String, KafkaSteps.Message> polled =
        f.equals(KafkaSteps.POLL_ALL) || hasGroups
            ? new HashMap<>()
            : lastPolled.computeIfAbsent(process, none -> new HashMap<>());
    if (steps.rewinds(operation)) {
      polled.clear();
    } else if (f.equals(ASSIGN) && part.argument(operation) instanceof List<?> assigned) {
      polled.keySet().retainAll(assigned.stream().map(String::valueOf).collect(Collectors.toSet()));
    }
    boolean isRebalanced =
        part.field(operation, REBALANCES) instanceof List<?> changes && !changes.isEmpty();
    for (KafkaSteps.Message message : steps.of(operation)) {
      if (!message.isSent()) {
        checkSender(message);
        KafkaSteps.Message before = polled.put(message.log(), message);
        if (before != null && !isRebalanced) {
          checkOrder(before, message);
        } else if (before == null && f.equals(KafkaSteps.POLL_ALL)) {
          checkIsFirst(message);
        }
      } else if (message.offset().isPresent()) {
        checkSend(sent.put(message.log(), message), message);
      }
    }
  }

  private void checkSend(KafkaSteps.@Nullable Message before, KafkaSteps.Message message) {
    if (before != null && before.at() >= message.at()) {
      findings.wrong(
          Reason.of(
                  "%s received offset %d in log %s, but an earlier message of the same client has"
                      + " offset %d.")
              .formatted(
                  part.describe(message.operation()), message.at(), message.log(), before.at()),
          message.operation(),
          before.operation());
    }
  }

  private void checkSender(KafkaSteps.Message message) {
    int poll = message.operation();
    Optional<Integer> send = log(message).sender(message.text());
    if (send.isEmpty()) {
      findings.wrong(Reason.of(returned(message), ", which nobody sent."), poll);
    } else if (part.isFailed(send.get())) {
      findings.wrong(
          Reason.of("%s, although %s had failed.")
              .formatted(returned(message), part.describe(send.get())),
          poll,
          send.get());
    } else if (part.f(send.get()).equals(KafkaSteps.ABORT)) {
      findings.wrong(
          Reason.of("%s, which %s never committed.")
              .formatted(returned(message), part.describe(send.get())),
          poll,
          send.get());
    } else if (send.get() == poll) {
      findings.wrong(
          Reason.of(returned(message), ", which it had sent itself and not yet committed."), poll);
    } else if (part.f(poll).equals(KafkaSteps.TXN)) {
      deliveries.edge(send.get(), poll, DependencyGraph.WR, 0);
    }
  }

  private Reason returned(KafkaSteps.Message message) {
    return Reason.of("%s returned %s from log %s")
        .formatted(part.describe(message.operation()), message.text(), message.log());
  }

  /** Checks that a client receives the messages of a log in order and misses none. */
  private void checkOrder(KafkaSteps.Message before, KafkaSteps.Message message) {
    if (before.at() >= message.at()) {
      findings.wrong(
          Reason.of(returnedAfter(before, message), "."), message.operation(), before.operation());
      return;
    }
    KafkaSteps.Message next = log(message).after(before.at());
    if (next.at() < message.at()) {
      findings.wrong(
          Reason.of("%s, and skipped the message at offset %d, which is known from %s.")
              .formatted(
                  returnedAfter(before, message), next.at(), part.describe(next.operation())),
          message.operation(),
          next.operation());
    }
  }

  /** Checks that a read from the beginning of a log misses none of its first messages. */
  private void checkIsFirst(KafkaSteps.Message message) {
    KafkaSteps.Message first = log(message).first();
    if (first.at() < message.at()) {
      findings.wrong(
          Reason.of(
                  "%s began log %s at offset %d, and skipped the message at offset %d, which is"
                      + " known from %s.")
              .formatted(
                  part.describe(message.operation()),
                  message.log(),
                  message.at(),
                  first.at(),
                  part.describe(first.operation())),
          message.operation(),
          first.operation());
    }
  }

  private Reason returnedAfter(KafkaSteps.Message before, KafkaSteps.Message message) {
    return Reason.of("%s returned offset %d of log %s after offset %d")
        .formatted(part.describe(message.operation()), message.at(), message.log(), before.at());
  }

  /** Checks that an operation polled no message whose send began only after it. */
  private void checkNotEarly(int poll) {
    for (KafkaSteps.Message message : steps.of(poll)) {
      log(message)
          .sender(message.text())
          .filter(send -> !message.isSent() && part.invoked(send) > part.completed(poll))
          .ifPresent(send ->
              findings.wrong(
                  Reason.of("%s before %s began.")
                      .formatted(returned(message), part.describe(send)),
                  poll,
                  send));
    }
  }
}
