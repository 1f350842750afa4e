package minos.check.aggregate.kafka;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.aggregate.kafka.KafkaSteps.Message;
import minos.check.proof.Reason;

/** Checks that the logs still have, in the end, every message that was acknowledged or polled. */
record KafkaLossCheck(ObjectHistory history, KafkaSteps steps, CheckFindings findings) {

  void check(Collection<KafkaLog> logs) {
    if (logs.stream().allMatch(log -> log.messages().isEmpty())) {
      findings.addDoubt("Not checked: no message was acknowledged or read.");
      return;
    }
    boolean isJepsenFormat = history.operations().anyMatch(steps::isJepsenFormat);
    OptionalInt finalRead = finalRead();
    int unpolledCount = 0;
    for (KafkaLog log : logs) {
      List<Message> unseen = log.messages().stream().filter(one -> !log.isPolled(one)).toList();
      unpolledCount += unseen.size();
      if (finalRead.isPresent()) {
        checkReceived(unseen, finalRead.getAsInt());
        // The final polls wait only for the messages of successful operations.
        reportSkipped(
            unseen.stream()
                .filter(one -> !history.isOk(one.operation()) && log.isBeforeLastPolled(one))
                .toList());
      } else if (isJepsenFormat) {
        reportSkipped(unseen.stream().filter(log::isBeforeLastPolled).toList());
      }
    }
    if (finalRead.isPresent() && isPollAll(finalRead.getAsInt())) {
      checkRetained(logs, finalRead.getAsInt());
      checkAtomicity(finalRead.getAsInt());
    } else if (finalRead.isEmpty() && !isJepsenFormat) {
      findings.addDoubt("Not checked for lost messages: no final read of all logs completed.");
    } else if (finalRead.isEmpty() && unpolledCount > 0) {
      findings.addNote(
          "No final read returned messages, so it is open whether the last %,d would have arrived."
              .formatted(unpolledCount));
    }
  }

  /**
   * The operation that began the last read of all logs. In Jepsen it is an assign, provided that
   * later polls returned messages; in Maelstrom 0.2.3 they never do.
   */
  private OptionalInt finalRead() {
    int lastPoll =
        history
            .operations()
            .filter(one ->
                history.isOk(one) && steps.of(one).stream().anyMatch(message -> !message.isSent()))
            .max()
            .orElse(0);
    return history
        .operations()
        .filter(
            one -> history.isOk(one) && (isPollAll(one) || (steps.rewinds(one) && one < lastPoll)))
        .max();
  }

  private boolean isPollAll(int operation) {
    return history.f(operation).equals(KafkaSteps.POLL_ALL);
  }

  private void checkReceived(List<Message> unseen, int finalRead) {
    List<Message> lost = unseen.stream().filter(one -> isKnownBefore(one, finalRead)).toList();
    if (!lost.isEmpty()) {
      reportLoss("Nobody ever received " + describeMessages(lost), lost.getFirst(), finalRead);
    }
  }

  /**
   * Checks that the final polls return the messages that were polled before. Only {@code poll-all}
   * reads to the end of the logs; the final polls of Jepsen may stop anywhere.
   */
  private void checkRetained(Collection<KafkaLog> logs, int finalRead) {
    Set<List<String>> kept = finallyPolled(finalRead);
    for (KafkaLog log : logs) {
      List<Message> lost =
          log.messages().stream()
              .filter(one -> log.isPolled(one) && isKnownBefore(one, finalRead))
              .filter(one -> !kept.contains(one.id()))
              .toList();
      if (!lost.isEmpty()) {
        reportLoss(
            "The final polls lack %s, which clients had received".formatted(describeMessages(lost)),
            lost.getFirst(),
            finalRead);
      }
    }
  }

  /**
   * Checks that the final polls return all messages of a transaction of unknown outcome if any of
   * them was polled. A transaction that commits during the final polls may be partly visible.
   */
  private void checkAtomicity(int finalRead) {
    Set<List<String>> kept = finallyPolled(finalRead);
    Set<List<String>> seen = new HashSet<>();
    history
        .operations()
        .filter(one -> history.f(one).equals(KafkaSteps.POLL) || isPollAll(one))
        .mapToObj(steps::of)
        .flatMap(List::stream)
        .filter(one -> isKnownBefore(one, finalRead))
        .forEach(one -> seen.add(one.id()));
    for (int commit :
        history
            .operations()
            .filter(one -> history.isUnknown(one) && history.f(one).equals(KafkaSteps.COMMIT))
            .toArray()) {
      List<Message> sent = steps.of(commit);
      Optional<Message> polled = sent.stream().filter(one -> seen.contains(one.id())).findFirst();
      Optional<Message> lost = sent.stream().filter(one -> !kept.contains(one.id())).findFirst();
      if (polled.isPresent() && lost.isPresent() && !seen.contains(lost.get().id())) {
        findings.addViolation(
            Reason.of("%s is torn: clients received %s of log %s, but never %s of log %s.")
                .formatted(
                    history.describe(commit),
                    polled.get().payload(),
                    polled.get().log(),
                    lost.get().payload(),
                    lost.get().log()),
            finalRead,
            commit);
      }
    }
  }

  /**
   * The log and the payload of each message that a {@code poll-all} returned after the load. Every
   * such poll counts, since a single server may lag behind.
   */
  private Set<List<String>> finallyPolled(int finalRead) {
    int endOfLoad =
        history
            .operations()
            .filter(one -> one < finalRead && !isPollAll(one))
            .map(history::invoked)
            .max()
            .orElse(-1);
    Set<List<String>> polled = new HashSet<>();
    for (int poll : history.okByCompletion(KafkaSteps.POLL_ALL)) {
      if (history.completed(poll) > endOfLoad) {
        steps.of(poll).forEach(message -> polled.add(message.id()));
      }
    }
    return polled;
  }

  private boolean isKnownBefore(Message message, int finalRead) {
    return history.isOk(message.operation())
        && history.completed(message.operation()) < history.invoked(finalRead);
  }

  private void reportLoss(String loss, Message example, int finalRead) {
    findings.addViolation(
        Reason.of("%s. For example, %s %s before %s.")
            .formatted(
                loss,
                history.describe(example.operation()),
                example.isSent() ? "was acknowledged" : "returned " + example.payload(),
                history.describe(finalRead)),
        finalRead,
        example.operation());
  }

  private void reportSkipped(List<Message> lost) {
    if (!lost.isEmpty()) {
      int send = lost.getFirst().operation();
      findings.addViolation(
          Reason.of(
                  "Nobody ever received %s, although later ones arrived. The first was acknowledged"
                      + " to %s.")
              .formatted(describeMessages(lost), history.describe(send)),
          send);
    }
  }

  private static String describeMessages(List<Message> lost) {
    return "%s of log %s"
        .formatted(
            ObjectHistory.summarize(lost.stream().map(Message::payload).toList()),
            lost.getFirst().log());
  }
}
