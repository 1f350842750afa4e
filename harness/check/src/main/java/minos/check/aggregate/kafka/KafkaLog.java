package minos.check.aggregate.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/** The observations of one log: each message's sender and offset, and whether it was polled. */
final class KafkaLog {
  private final ObjectHistory history;
  private final CheckFindings findings;

  /** The operation that sent each message. */
  private final Map<String, Integer> senderByPayload = new HashMap<>();

  private final TreeMap<Long, KafkaSteps.Message> byOffset = new TreeMap<>();
  private final Map<String, KafkaSteps.Message> firstByPayload = new HashMap<>();
  private final Set<String> polledPayloads = new HashSet<>();
  private long maxPolledOffset = Long.MIN_VALUE;

  KafkaLog(ObjectHistory history, CheckFindings findings) {
    this.history = history;
    this.findings = findings;
  }

  void add(KafkaSteps.Message message) {
    if (message.isSend()) {
      // If a failed send was retried, the retry counts as the sender.
      senderByPayload.merge(
          message.payload(),
          message.operation(),
          (earlier, retry) -> history.isFailed(earlier) ? retry : earlier);
    } else {
      polledPayloads.add(message.payload());
      maxPolledOffset = Math.max(maxPolledOffset, message.knownOffset());
    }
    if (message.offset().isPresent()) {
      recordOffset(message);
    }
  }

  /**
   * Records the offset of a message. Checks that no two messages have the same offset, and that no
   * message has two offsets.
   */
  void recordOffset(KafkaSteps.Message message) {
    KafkaSteps.Message sameOffset = byOffset.putIfAbsent(message.knownOffset(), message);
    if (sameOffset != null && !sameOffset.payload().equals(message.payload())) {
      findings.addViolation(
          Reason.format(
              "Offset %d of log %s has two messages: %s in %s, and %s in %s.",
              message.knownOffset(),
              message.log(),
              sameOffset.payload(),
              history.describe(sameOffset.operation()),
              message.payload(),
              history.describe(message.operation())),
          message.operation(),
          sameOffset.operation());
    }
    KafkaSteps.Message samePayload = firstByPayload.putIfAbsent(message.payload(), message);
    if (samePayload != null && samePayload.knownOffset() != message.knownOffset()) {
      findings.addViolation(
          Reason.format(
              "Message %s appears twice in log %s: at offset %d in %s, and at offset %d in %s.",
              message.payload(),
              message.log(),
              samePayload.knownOffset(),
              history.describe(samePayload.operation()),
              message.knownOffset(),
              history.describe(message.operation())),
          message.operation(),
          samePayload.operation());
    }
  }

  Optional<Integer> sender(String payload) {
    return Optional.ofNullable(senderByPayload.get(payload));
  }

  /** The next known message after an offset; there must be one. */
  KafkaSteps.Message messageAfter(long offset) {
    return byOffset.higherEntry(offset).getValue();
  }

  /** The known message with the lowest offset; there must be one. */
  KafkaSteps.Message firstMessage() {
    return byOffset.firstEntry().getValue();
  }

  /** The committed messages, by offset. Omits those first seen by a poll that did not succeed. */
  List<KafkaSteps.Message> committedMessages() {
    return byOffset.values().stream()
        .filter(message -> message.isSend() || history.isOk(message.operation()))
        .toList();
  }

  /** Whether a successful poll returned this message. */
  boolean isPolled(KafkaSteps.Message message) {
    return polledPayloads.contains(message.payload());
  }

  /** Whether some poll returned a message after this one. */
  boolean isBeforeLastPolled(KafkaSteps.Message message) {
    return message.knownOffset() < maxPolledOffset;
  }
}
