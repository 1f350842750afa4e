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

/** Checks that every acknowledged or polled message is still in its log at the end. */
record KafkaLossCheck(ObjectHistory history, KafkaSteps steps, CheckFindings findings) {

  void check(Collection<KafkaLog> logs) {
    if (logs.stream().allMatch(log -> log.committedMessages().isEmpty())) {
      findings.addDoubt("Not checked: no message was acknowledged or read.");
      return;
    }
    boolean isJepsenFormat = history.operations().anyMatch(steps::isJepsenFormat);
    OptionalInt finalRead = finalRead();
    int unpolledCount = 0;
    for (KafkaLog log : logs) {
      List<Message> unpolled =
          log.committedMessages().stream().filter(it -> !log.isPolled(it)).toList();
      unpolledCount += unpolled.size();
      if (finalRead.isPresent()) {
        reportNeverReceived(unpolled, finalRead.getAsInt());
        // The final polls wait only for the messages of successful operations. So a message whose
        // send is not ok counts as lost only if a later one was polled.
        reportSkipped(
            unpolled.stream()
                .filter(it -> !history.isOk(it.operation()) && log.isBeforeLastPolled(it))
                .toList());
      } else if (isJepsenFormat) {
        reportSkipped(unpolled.stream().filter(log::isBeforeLastPolled).toList());
      }
    }
    if (finalRead.isPresent() && isPollAll(finalRead.getAsInt())) {
      checkRetained(logs, finalRead.getAsInt());
      checkAtomicity(finalRead.getAsInt());
    } else if (finalRead.isEmpty() && !isJepsenFormat) {
      findings.addDoubt("Not checked for lost messages: no final read of all logs completed.");
    } else if (finalRead.isEmpty() && unpolledCount > 0) {
      findings.addNote(
          "No final read returned messages, so delivery of the last %,d messages is unverified."
              .formatted(unpolledCount));
    }
  }

  /**
   * The operation that starts the final read of all logs. In Minos's histories, this is the last
   * {@code poll-all}. In Jepsen's, it is an assign that seeks to the start of the logs, provided
   * that a non-empty poll follows; Maelstrom 0.2.3 records no such poll.
   */
  private OptionalInt finalRead() {
    int lastNonEmptyPoll =
        history
            .operations()
            .filter(op ->
                history.isOk(op)
                    && steps.messagesOf(op).stream().anyMatch(message -> !message.isSend()))
            .max()
            .orElse(0);
    return history
        .operations()
        .filter(history::isOk)
        .filter(op -> isPollAll(op) || (steps.rewinds(op) && op < lastNonEmptyPoll))
        .max();
  }

  private boolean isPollAll(int operation) {
    return history.f(operation).equals(KafkaSteps.POLL_ALL);
  }

  private void reportNeverReceived(List<Message> unpolled, int finalRead) {
    List<Message> lost = unpolled.stream().filter(it -> isKnownBefore(it, finalRead)).toList();
    if (!lost.isEmpty()) {
      reportLoss("Nobody ever received " + describeMessages(lost), lost.getFirst(), finalRead);
    }
  }

  /**
   * Checks that the final polls return the messages that were polled before. Only {@code poll-all}
   * reads to the end of the logs; the final polls of Jepsen may stop anywhere.
   */
  private void checkRetained(Collection<KafkaLog> logs, int finalRead) {
    Set<List<String>> idsPolledAtEnd = messageIdsInFinalPolls(finalRead);
    for (KafkaLog log : logs) {
      List<Message> lost =
          log.committedMessages().stream()
              .filter(it -> log.isPolled(it) && isKnownBefore(it, finalRead))
              .filter(it -> !idsPolledAtEnd.contains(it.id()))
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
   * Checks that an indeterminate transaction is atomic: if one of its messages was polled, the
   * final polls return all of them. A transaction that commits during the final polls may be partly
   * visible.
   */
  private void checkAtomicity(int finalRead) {
    Set<List<String>> idsPolledAtEnd = messageIdsInFinalPolls(finalRead);
    Set<List<String>> idsPolledEarlier = new HashSet<>();
    history
        .operations()
        .filter(it -> history.f(it).equals(KafkaSteps.POLL) || isPollAll(it))
        .mapToObj(steps::messagesOf)
        .flatMap(List::stream)
        .filter(it -> isKnownBefore(it, finalRead))
        .forEach(it -> idsPolledEarlier.add(it.id()));
    int[] indeterminateCommits =
        history.operationsNamed(KafkaSteps.SEND_COMMIT).filter(history::isUnknown).toArray();
    for (int commit : indeterminateCommits) {
      List<Message> sent = steps.messagesOf(commit);
      Optional<Message> polled =
          sent.stream().filter(it -> idsPolledEarlier.contains(it.id())).findFirst();
      Optional<Message> lost =
          sent.stream().filter(it -> !idsPolledAtEnd.contains(it.id())).findFirst();
      // If the lost message was polled earlier, checkRetained covers it.
      if (polled.isPresent() && lost.isPresent() && !idsPolledEarlier.contains(lost.get().id())) {
        findings.addViolation(
            Reason.format(
                "%s is torn: clients received %s of log %s, but never %s of log %s.",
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
  private Set<List<String>> messageIdsInFinalPolls(int finalRead) {
    int endOfLoad =
        history
            .operations()
            .filter(op -> op < finalRead && !isPollAll(op))
            .map(history::invokedAt)
            .max()
            .orElse(-1);
    Set<List<String>> polled = new HashSet<>();
    for (int poll : history.okOperationsInCompletionOrder(KafkaSteps.POLL_ALL)) {
      if (history.completedAt(poll) > endOfLoad) {
        steps.messagesOf(poll).forEach(message -> polled.add(message.id()));
      }
    }
    return polled;
  }

  /** Whether the message's send or poll succeeded before the final read began. */
  private boolean isKnownBefore(Message message, int finalRead) {
    return history.isOk(message.operation()) && history.precedes(message.operation(), finalRead);
  }

  private void reportLoss(String loss, Message example, int finalRead) {
    findings.addViolation(
        Reason.format(
            "%s. For example, %s %s before %s.",
            loss,
            history.describe(example.operation()),
            example.isSend() ? "was acknowledged" : "returned " + example.payload(),
            history.describe(finalRead)),
        finalRead,
        example.operation());
  }

  private void reportSkipped(List<Message> lost) {
    if (!lost.isEmpty()) {
      int send = lost.getFirst().operation();
      findings.report(
          "Nobody ever received %s, although later ones arrived. The first was acknowledged"
              + " to %s.",
          describeMessages(lost), history.describe(send));
    }
  }

  private static String describeMessages(List<Message> lost) {
    return "%s of log %s"
        .formatted(
            ObjectHistory.summarize(lost.stream().map(Message::payload).toList()),
            lost.getFirst().log());
  }
}
