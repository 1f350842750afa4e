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

/** What is known of one log: who sent each message, which offset it has, and whether it arrived. */
final class KafkaLog {
  private final ObjectHistory part;
  private final CheckFindings findings;

  /** The operation that sent each message. */
  private final Map<String, Integer> sends = new HashMap<>();

  private final TreeMap<Long, KafkaSteps.Message> byOffset = new TreeMap<>();
  private final Map<String, KafkaSteps.Message> firstOf = new HashMap<>();
  private final Set<String> polled = new HashSet<>();
  private long lastPolled = Long.MIN_VALUE;

  KafkaLog(ObjectHistory part, CheckFindings findings) {
    this.part = part;
    this.findings = findings;
  }

  void add(KafkaSteps.Message message) {
    if (message.isSent()) {
      // A failed send may be repeated, and then it was the other one that appended the message.
      sends.merge(
          message.text(), message.operation(), (one, other) -> part.isFailed(one) ? other : one);
    } else {
      polled.add(message.text());
      lastPolled = Math.max(lastPolled, message.at());
    }
    if (message.offset().isPresent()) {
      place(message);
    }
  }

  /** Checks that no two messages have the same offset, and that no message has two offsets. */
  void place(KafkaSteps.Message message) {
    KafkaSteps.Message sameOffset = byOffset.putIfAbsent(message.at(), message);
    if (sameOffset != null && !sameOffset.text().equals(message.text())) {
      findings.wrong(
          Reason.of("Offset %d of log %s has two messages: %s in %s, and %s in %s.")
              .formatted(
                  message.at(),
                  message.log(),
                  sameOffset.text(),
                  part.describe(sameOffset.operation()),
                  message.text(),
                  part.describe(message.operation())),
          message.operation(),
          sameOffset.operation());
    }
    KafkaSteps.Message same = firstOf.putIfAbsent(message.text(), message);
    if (same != null && same.at() != message.at()) {
      findings.wrong(
          Reason.of("Message %s is twice in log %s: at offset %d in %s, and at offset %d in %s.")
              .formatted(
                  message.text(),
                  message.log(),
                  same.at(),
                  part.describe(same.operation()),
                  message.at(),
                  part.describe(message.operation())),
          message.operation(),
          same.operation());
    }
  }

  Optional<Integer> sender(String message) {
    return Optional.ofNullable(sends.get(message));
  }

  /** The known message that follows an offset, which must not be the last one. */
  KafkaSteps.Message after(long offset) {
    return byOffset.higherEntry(offset).getValue();
  }

  /** The known message with the lowest offset; there must be one. */
  KafkaSteps.Message first() {
    return byOffset.firstEntry().getValue();
  }

  /** The messages that have committed, by offset. */
  List<KafkaSteps.Message> messages() {
    return byOffset.values().stream()
        .filter(message -> message.isSent() || part.isOk(message.operation()))
        .toList();
  }

  /** Whether a successful poll returned this message. */
  boolean isPolled(KafkaSteps.Message message) {
    return polled.contains(message.text());
  }

  /** Whether some poll returned a message after this one. */
  boolean isPassed(KafkaSteps.Message message) {
    return message.at() < lastPolled;
  }
}
