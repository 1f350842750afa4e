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
 * Parses the sends and polls of an operation. In Minos' own histories an operation is one of them,
 * or a transaction of sends; in Jepsen's and Maelstrom's its value lists them, as {@code [:send log
 * [offset message]]} and {@code [:poll {log [[offset message] ...]}]}.
 */
record KafkaSteps(ObjectHistory part) {
  static final String SEND = "send";
  static final String COMMIT = "send-commit";
  static final String ABORT = "send-abort";
  static final String POLL = "poll";
  static final String POLL_ALL = "poll-all";
  static final String TXN = "txn";

  /**
   * A message that an operation sent or polled.
   *
   * @param offset empty for a send that got no answer
   */
  record Message(int operation, boolean isSent, String log, OptionalLong offset, String text) {
    long at() {
      return offset.orElseThrow();
    }

    List<String> id() {
      return List.of(log, text);
    }
  }

  /** Whether the operation lists its steps as Jepsen does. */
  boolean isOfJepsen(int operation) {
    return part.f(operation).equals(TXN)
        || IndependentTuples.isTransaction(part.argument(operation));
  }

  /** Whether the client reads its logs from their beginning after the operation. */
  boolean rewinds(int operation) {
    return Boolean.TRUE.equals(part.field(operation, KafkaCheck.REWINDS));
  }

  /** The messages in the order in which the operation sent and received them. */
  List<Message> of(int operation) {
    boolean isOk = part.isOk(operation);
    if (isOfJepsen(operation)) {
      return listed(operation, isOk);
    }
    List<Message> messages = new ArrayList<>();
    String f = part.f(operation);
    if (f.equals(SEND)) {
      OptionalLong offset = isOk ? offset(operation, part.result(operation)) : OptionalLong.empty();
      messages.add(sent(operation, part.argument(operation), offset));
    } else if (f.equals(COMMIT) || f.equals(ABORT)) {
      addTransaction(operation, isOk && f.equals(COMMIT), messages);
    } else if (isOk && (f.equals(POLL) || f.equals(POLL_ALL))) {
      addPolled(operation, part.result(operation), messages);
    }
    return messages;
  }

  private void addTransaction(int operation, boolean hasOffsets, List<Message> messages) {
    if (!(part.argument(operation) instanceof List<?> sends)) {
      throw part.wrong(operation, part.f(operation) + " takes a list of [log, message]");
    }
    List<?> offsets =
        hasOffsets && part.result(operation) instanceof List<?> list ? list : List.of();
    if (hasOffsets && offsets.size() != sends.size()) {
      throw part.wrong(operation, COMMIT + " returns an offset for each message");
    }
    for (int i = 0; i < sends.size(); i++) {
      OptionalLong offset = hasOffsets ? offset(operation, offsets.get(i)) : OptionalLong.empty();
      messages.add(sent(operation, sends.get(i), offset));
    }
  }

  /** The messages with offsets that an operation of Jepsen got before it failed or timed out. */
  List<Message> beforeError(int operation) {
    if (part.isOk(operation) || !isOfJepsen(operation)) {
      return List.of();
    }
    try {
      return listed(operation, true).stream().filter(one -> one.offset().isPresent()).toList();
    } catch (IllegalArgumentException e) {
      return List.of(); // Such a completion may have any value, or none.
    }
  }

  /**
   * @param ofCompletion whether to read the completion, which has offsets, or the invocation
   */
  private List<Message> listed(int operation, boolean ofCompletion) {
    Object steps = ofCompletion ? part.result(operation) : part.argument(operation);
    if (!(steps instanceof List<?> list)) {
      throw part.wrong(
          operation, part.f(operation) + " has a list of sends and polls, not " + steps);
    }
    List<Message> messages = new ArrayList<>();
    list.forEach(step -> addStep(operation, step, ofCompletion, messages));
    return messages;
  }

  private void addStep(
      int operation, @Nullable Object step, boolean ofCompletion, List<Message> messages) {
    List<?> parts = step instanceof List<?> list ? list : List.of();
    if (parts.size() == 3 && SEND.equals(parts.getFirst())) {
      List<?> placed =
          parts.getLast() instanceof List<?> pair && pair.size() == 2
              ? pair
              : Arrays.asList(null, parts.getLast());
      OptionalLong offset =
          ofCompletion && placed.getFirst() != null
              ? offset(operation, placed.getFirst())
              : OptionalLong.empty();
      messages.add(sent(operation, parts.get(1), offset, placed.getLast()));
    } else if (parts.isEmpty() || parts.size() > 2 || !POLL.equals(parts.getFirst())) {
      throw part.wrong(
          operation, "a step is [send, log, message] or [poll, messages], not " + step);
    } else if (ofCompletion && parts.size() == 2 && parts.getLast() != null) {
      addPolled(operation, parts.getLast(), messages);
    }
  }

  private Message sent(int operation, @Nullable Object send, OptionalLong offset) {
    if (!(send instanceof List<?> pair) || pair.size() != 2) {
      throw part.wrong(operation, "send takes a log and a message");
    }
    return sent(operation, pair.getFirst(), offset, pair.getLast());
  }

  private static Message sent(
      int operation, @Nullable Object log, OptionalLong offset, @Nullable Object message) {
    return new Message(operation, true, String.valueOf(log), offset, String.valueOf(message));
  }

  private void addPolled(int operation, @Nullable Object polled, List<Message> messages) {
    if (!(polled instanceof Map<?, ?> byLog)) {
      throw part.wrong(operation, "a poll returns a map of logs, not " + polled);
    }
    byLog.forEach((log, pairs) -> {
      for (Object pair : pairs instanceof List<?> list ? list : List.of(String.valueOf(pairs))) {
        if (!(pair instanceof List<?> both) || both.size() != 2) {
          throw part.wrong(operation, "a poll returns pairs of offset and message, not " + pair);
        }
        messages.add(
            new Message(
                operation,
                false,
                String.valueOf(log),
                offset(operation, both.getFirst()),
                String.valueOf(both.getLast())));
      }
    });
  }

  private OptionalLong offset(int operation, @Nullable Object offset) {
    if (offset instanceof Long number) {
      return OptionalLong.of(number);
    }
    throw part.wrong(operation, "an offset is a whole number, not " + offset);
  }
}
