package minos.check.aggregate.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import minos.check.aggregate.ObjectHistory;
import minos.history.IndependentTuples;
import org.jspecify.annotations.Nullable;

/**
 * Parses the sends and polls of an operation. In Minos' own histories an operation is one send, one
 * poll, or a transaction of sends. In Jepsen and Maelstrom, its value is a list of {@code [:send
 * log [offset message]]} and {@code [:poll {log [[offset message] ...]}]}.
 */
record KafkaSteps(ObjectHistory history) {
  static final String SEND = "send";
  static final String SEND_COMMIT = "send-commit";
  static final String SEND_ABORT = "send-abort";
  static final String POLL = "poll";
  static final String POLL_ALL = "poll-all";
  static final String TXN = "txn";

  /**
   * A message that an operation sent or polled.
   *
   * @param log the name of the log, which Kafka calls a topic partition
   * @param offset empty for a send that returned no offset
   */
  record Message(int operation, boolean isSend, String log, OptionalLong offset, String payload) {
    long knownOffset() {
      return offset.orElseThrow();
    }

    List<String> id() {
      return List.of(log, payload);
    }
  }

  /** Whether the operation lists its steps as Jepsen does. */
  boolean isJepsenFormat(int operation) {
    return history.f(operation).equals(TXN)
        || IndependentTuples.isTransaction(history.argument(operation));
  }

  /** Whether the operation rewinds the client to the start of its logs. */
  boolean rewinds(int operation) {
    return Boolean.TRUE.equals(history.extraField(operation, KafkaCheck.REWIND_FIELD));
  }

  /** The messages in the order in which the operation sent and received them. */
  List<Message> messagesOf(int operation) {
    boolean isOk = history.isOk(operation);
    if (isJepsenFormat(operation)) {
      return parseJepsenSteps(operation, /* fromCompletion= */ isOk);
    }
    List<Message> messages = new ArrayList<>();
    String f = history.f(operation);
    if (f.equals(SEND)) {
      OptionalLong offset =
          isOk ? parseOffset(operation, history.result(operation)) : OptionalLong.empty();
      messages.add(sentMessage(operation, history.argument(operation), offset));
    } else if (f.equals(SEND_COMMIT) || f.equals(SEND_ABORT)) {
      boolean hasOffsets = isOk && f.equals(SEND_COMMIT);
      addTransaction(operation, hasOffsets, messages);
    } else if (isOk && (f.equals(POLL) || f.equals(POLL_ALL))) {
      addPolled(operation, history.result(operation), messages);
    }
    return messages;
  }

  private void addTransaction(int operation, boolean hasOffsets, List<Message> messages) {
    if (!(history.argument(operation) instanceof List<?> sends)) {
      throw history.badInput(operation, history.f(operation) + " takes a list of [log, message]");
    }
    List<?> offsets =
        hasOffsets && history.result(operation) instanceof List<?> list ? list : List.of();
    if (hasOffsets && offsets.size() != sends.size()) {
      throw history.badInput(operation, SEND_COMMIT + " returns an offset for each message");
    }
    for (int i = 0; i < sends.size(); i++) {
      OptionalLong offset =
          hasOffsets ? parseOffset(operation, offsets.get(i)) : OptionalLong.empty();
      messages.add(sentMessage(operation, sends.get(i), offset));
    }
  }

  /**
   * The messages that a failed or timed-out operation sent or polled, as far as their offsets are
   * known. Jepsen format only.
   */
  List<Message> messagesBeforeError(int operation) {
    if (history.isOk(operation) || !isJepsenFormat(operation)) {
      return List.of();
    }
    try {
      return parseJepsenSteps(operation, /* fromCompletion= */ true).stream()
          .filter(it -> it.offset().isPresent())
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of(); // A fail or info completion may have any value, or none.
    }
  }

  /** Parses either the completion, which has offsets, or the invocation. */
  private List<Message> parseJepsenSteps(int operation, boolean fromCompletion) {
    Object steps = fromCompletion ? history.result(operation) : history.argument(operation);
    if (!(steps instanceof List<?> list)) {
      throw history.badInput(
          operation, history.f(operation) + " has a list of sends and polls, not " + steps);
    }
    List<Message> messages = new ArrayList<>();
    list.forEach(step -> addStep(operation, step, fromCompletion, messages));
    return messages;
  }

  private void addStep(
      int operation, @Nullable Object step, boolean fromCompletion, List<Message> messages) {
    List<?> parts = step instanceof List<?> list ? list : List.of();
    boolean isSend = parts.size() == 3 && SEND.equals(parts.getFirst());
    boolean isPoll = (parts.size() == 1 || parts.size() == 2) && POLL.equals(parts.getFirst());
    if (isSend) {
      // The last part is [offset, message], or only the message.
      List<?> offsetAndMessage =
          parts.getLast() instanceof List<?> pair && pair.size() == 2
              ? pair
              : Arrays.asList(null, parts.getLast());
      OptionalLong offset =
          fromCompletion && offsetAndMessage.getFirst() != null
              ? parseOffset(operation, offsetAndMessage.getFirst())
              : OptionalLong.empty();
      messages.add(sentMessage(operation, parts.get(1), offset, offsetAndMessage.getLast()));
    } else if (!isPoll) {
      throw history.badInput(
          operation, "a step is [send, log, message] or [poll, messages], not " + step);
    } else if (fromCompletion && parts.size() == 2 && parts.getLast() != null) {
      addPolled(operation, parts.getLast(), messages);
    }
  }

  private Message sentMessage(int operation, @Nullable Object send, OptionalLong offset) {
    if (!(send instanceof List<?> pair) || pair.size() != 2) {
      throw history.badInput(operation, "send takes a log and a message");
    }
    return sentMessage(operation, pair.getFirst(), offset, pair.getLast());
  }

  private static Message sentMessage(
      int operation, @Nullable Object log, OptionalLong offset, @Nullable Object message) {
    return new Message(
        operation, /* isSend= */ true, String.valueOf(log), offset, String.valueOf(message));
  }

  private void addPolled(int operation, @Nullable Object polled, List<Message> messages) {
    if (!(polled instanceof Map<?, ?> byLog)) {
      throw history.badInput(operation, "a poll returns a map of logs, not " + polled);
    }
    byLog.forEach((log, pairs) -> {
      // Anything but a list becomes one malformed pair, which the loop rejects.
      List<?> pairList = pairs instanceof List<?> list ? list : List.of(String.valueOf(pairs));
      for (Object pair : pairList) {
        if (!(pair instanceof List<?> entry) || entry.size() != 2) {
          throw history.badInput(
              operation, "a poll returns pairs of offset and message, not " + pair);
        }
        messages.add(
            new Message(
                operation,
                /* isSend= */ false,
                String.valueOf(log),
                parseOffset(operation, entry.getFirst()),
                String.valueOf(entry.getLast())));
      }
    });
  }

  private OptionalLong parseOffset(int operation, @Nullable Object offset) {
    if (offset instanceof Long number) {
      return OptionalLong.of(number);
    }
    throw history.badInput(operation, "an offset is a whole number, not " + offset);
  }
}
