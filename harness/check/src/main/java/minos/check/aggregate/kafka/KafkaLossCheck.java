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
record KafkaLossCheck(ObjectHistory part, KafkaSteps steps, CheckFindings findings) {

  void check(Collection<KafkaLog> logs) {
    if (logs.stream().allMatch(log -> log.messages().isEmpty())) {
      findings.unsure("Not checked: no message was acknowledged or read.");
      return;
    }
    boolean isOfJepsen = part.operations().anyMatch(steps::isOfJepsen);
    OptionalInt last = finalRead();
    int open = 0;
    for (KafkaLog log : logs) {
      List<Message> unseen = log.messages().stream().filter(one -> !log.isPolled(one)).toList();
      open += unseen.size();
      if (last.isPresent()) {
        checkReceived(unseen, last.getAsInt());
        // The final polls wait only for the messages of successful operations.
        checkPassed(
            unseen.stream()
                .filter(one -> !part.isOk(one.operation()) && log.isPassed(one))
                .toList());
      } else if (isOfJepsen) {
        checkPassed(unseen.stream().filter(log::isPassed).toList());
      }
    }
    if (last.isPresent() && isPollAll(last.getAsInt())) {
      checkKept(logs, last.getAsInt());
      checkWhole(last.getAsInt());
    } else if (last.isEmpty() && !isOfJepsen) {
      findings.unsure("Not checked for lost messages: no final read of all logs completed.");
    } else if (last.isEmpty() && open > 0) {
      findings.note(
          "No final read returned messages, so it is open whether the last %,d would have arrived."
              .formatted(open));
    }
  }

  /**
   * The operation with which the last read of all logs began. In Jepsen that is an assign, if the
   * polls after it got any messages; those of Maelstrom 0.2.3 never do.
   */
  private OptionalInt finalRead() {
    int lastPoll =
        part.operations()
            .filter(one ->
                part.isOk(one) && steps.of(one).stream().anyMatch(message -> !message.isSent()))
            .max()
            .orElse(0);
    return part.operations()
        .filter(one -> part.isOk(one) && (isPollAll(one) || (steps.rewinds(one) && one < lastPoll)))
        .max();
  }

  private boolean isPollAll(int operation) {
    return part.f(operation).equals(KafkaSteps.POLL_ALL);
  }

  private void checkReceived(List<Message> unseen, int finalRead) {
    List<Message> lost = unseen.stream().filter(one -> isKnownBefore(one, finalRead)).toList();
    if (!lost.isEmpty()) {
      reportLoss("Nobody ever received " + list(lost), lost.getFirst(), finalRead);
    }
  }

  /**
   * Checks that the final polls return the messages that were polled before. Only {@code poll-all}
   * reads to the end of the logs; the final polls of Jepsen may stop anywhere.
   */
  private void checkKept(Collection<KafkaLog> logs, int finalRead) {
    Set<List<String>> kept = finallyPolled(finalRead);
    for (KafkaLog log : logs) {
      List<Message> lost =
          log.messages().stream()
              .filter(one -> log.isPolled(one) && isKnownBefore(one, finalRead))
              .filter(one -> !kept.contains(one.id()))
              .toList();
      if (!lost.isEmpty()) {
        reportLoss(
            "The final polls lack %s, which clients had received".formatted(list(lost)),
            lost.getFirst(),
            finalRead);
      }
    }
  }

  /**
   * Checks that a transaction of unknown outcome has all of its messages in the end, if one was
   * polled. One that commits during the final polls may be seen in part.
   */
  private void checkWhole(int finalRead) {
    Set<List<String>> kept = finallyPolled(finalRead);
    Set<List<String>> seen = new HashSet<>();
    part.operations()
        .filter(one -> part.f(one).equals(KafkaSteps.POLL) || isPollAll(one))
        .mapToObj(steps::of)
        .flatMap(List::stream)
        .filter(one -> isKnownBefore(one, finalRead))
        .forEach(one -> seen.add(one.id()));
    for (int commit :
        part.operations()
            .filter(one -> part.isUnknown(one) && part.f(one).equals(KafkaSteps.COMMIT))
            .toArray()) {
      List<Message> sent = steps.of(commit);
      Optional<Message> polled = sent.stream().filter(one -> seen.contains(one.id())).findFirst();
      Optional<Message> lost = sent.stream().filter(one -> !kept.contains(one.id())).findFirst();
      if (polled.isPresent() && lost.isPresent() && !seen.contains(lost.get().id())) {
        findings.wrong(
            Reason.of("%s is torn: clients received %s of log %s, but never %s of log %s.")
                .formatted(
                    part.describe(commit),
                    polled.get().text(),
                    polled.get().log(),
                    lost.get().text(),
                    lost.get().log()),
            finalRead,
            commit);
      }
    }
  }

  /**
   * The log and the text of each message that a {@code poll-all} returned after the load. Any of
   * them counts, since a single server may lag behind.
   */
  private Set<List<String>> finallyPolled(int finalRead) {
    int endOfLoad =
        part.operations()
            .filter(one -> one < finalRead && !isPollAll(one))
            .map(part::invoked)
            .max()
            .orElse(-1);
    Set<List<String>> polled = new HashSet<>();
    for (int poll : part.okByEnd(KafkaSteps.POLL_ALL)) {
      if (part.completed(poll) > endOfLoad) {
        steps.of(poll).forEach(message -> polled.add(message.id()));
      }
    }
    return polled;
  }

  private boolean isKnownBefore(Message message, int finalRead) {
    return part.isOk(message.operation())
        && part.completed(message.operation()) < part.invoked(finalRead);
  }

  private void reportLoss(String loss, Message example, int finalRead) {
    findings.wrong(
        Reason.of("%s. For example, %s %s before %s.")
            .formatted(
                loss,
                part.describe(example.operation()),
                example.isSent() ? "was acknowledged" : "returned " + example.text(),
                part.describe(finalRead)),
        finalRead,
        example.operation());
  }

  private void checkPassed(List<Message> lost) {
    if (!lost.isEmpty()) {
      int send = lost.getFirst().operation();
      findings.wrong(
          Reason.of(
                  "Nobody ever received %s, although later ones arrived. The first was acknowledged"
                      + " to %s.")
              .formatted(list(lost), part.describe(send)),
          send);
    }
  }

  private static String list(List<Message> lost) {
    return "%s of log %s"
        .formatted(
            ObjectHistory.some(lost.stream().map(Message::text).toList()), lost.getFirst().log());
  }
}
