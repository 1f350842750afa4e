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
 * Parses the sends and polls of an operation. In Minos' own histories an operation is one of them;
 * in Jepsen's and Maelstrom's its value lists them, as {@code [:send log [offset message]]} and
 * {@code [:poll {log [[offset message] ...]}]}.
 */
record KafkaSteps(ObjectHistory part) {
  static final String SEND = "send";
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
    List<Message> messages = new ArrayList<>();
    boolean isOk = part.isOk(operation);
    String f = part.f(operation);
    if (isOfJepsen(operation)) {
      Object steps = isOk ? part.result(operation) : part.argument(operation);
      if (!(steps instanceof List<?> list)) {
        throw part.wrong(operation, f + " has a list of sends and polls, not " + steps);
      }
      list.forEach(step -> addStep(operation, step, messages));
    } else if (f.equals(SEND)) {
      if (!(part.argument(operation) instanceof List<?> sent) || sent.size() != 2) {
        throw part.wrong(operation, "send takes a log and a message");
      }
      messages.add(sent(operation, sent.getFirst(), part.result(operation), sent.getLast()));
    } else if (isOk && (f.equals(POLL) || f.equals(POLL_ALL))) {
      addPolled(operation, part.result(operation), messages);
    }
    return messages;
  }

  private void addStep(int operation, @Nullable Object step, List<Message> messages) {
    List<?> parts = step instanceof List<?> list ? list : List.of();
    if (parts.size() == 3 && SEND.equals(parts.getFirst())) {
      List<?> placed =
          parts.getLast() instanceof List<?> pair && pair.size() == 2
              ? pair
              : Arrays.asList(null, parts.getLast());
      messages.add(
          placed.getFirst() == null
              ? new Message(
                  operation,
                  true,
                  String.valueOf(parts.get(1)),
                  OptionalLong.empty(),
                  String.valueOf(placed.getLast()))
              : sent(operation, parts.get(1), placed.getFirst(), placed.getLast()));
    } else if (parts.isEmpty() || parts.size() > 2 || !POLL.equals(parts.getFirst())) {
      throw part.wrong(
          operation, "a step is [send, log, message] or [poll, messages], not " + step);
    } else if (part.isOk(operation) && parts.size() == 2 && parts.getLast() != null) {
      addPolled(operation, parts.getLast(), messages);
    }
  }

  private Message sent(
      int operation, @Nullable Object log, @Nullable Object offset, @Nullable Object message) {
    return new Message(
        operation,
        true,
        String.valueOf(log),
        part.isOk(operation) ? offset(operation, offset) : OptionalLong.empty(),
        String.valueOf(message));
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
