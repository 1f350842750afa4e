package minos.store.client;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minos.cluster.Client;
import minos.cluster.ClientContractViolationException;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * Ends the run at an answer that its client could not read, which may hide a violation, and keeps
 * long texts out of the history.
 */
public final class AnswerGuard implements Client {
  private static final int TEXT_LENGTH_MAX = 1_000;
  private static final int KEPT_LENGTH = 100;

  private final Client client;

  /** Whether any client of the run has sent a long text, which a read may then rightly return. */
  private final AtomicBoolean hasSentLongText;

  private boolean closed;

  private AnswerGuard(Client client, AtomicBoolean hasSentLongText) {
    this.client = client;
    this.hasSentLongText = hasSentLongText;
  }

  /** Returns what guards the clients of one run. */
  public static UnaryOperator<Client> ofRun() {
    AtomicBoolean hasSentLongText = new AtomicBoolean();
    return client -> new AnswerGuard(client, hasSentLongText);
  }

  @Override
  public void invoke(Op op, Consumer<Completion> done) {
    if (op.extra().containsKey(BALLAST) || op.f().equals(STATE)) {
      client.invoke(op, done); // no part of the history
      return;
    }
    if (!Objects.equals(op.value(), shortenedIn(op.value()))) {
      hasSentLongText.set(true);
    }
    client.invoke(op, completion -> end(op, completion, done));
  }

  private void end(Op op, Completion completion, Consumer<Completion> done) {
    Map<String, Object> extra = new TreeMap<>(completion.extra());
    // The answers that arrive after the first must not interrupt the healing of the faults.
    boolean endsRun = extra.remove(UnreadableAnswerException.FIELD) != null && !closed;
    extra.computeIfPresent("error", (name, error) -> shortened(error.toString()));
    Object result =
        completion.type() == Op.Type.OK && completion.value() == null
            ? ofAbsentKey(op)
            : completion.value();
    Object value = mayShorten(op) ? shortenedIn(result) : result;
    done.accept(new Completion(completion.type(), value, extra));
    if (endsRun) {
      throw new ClientContractViolationException(
          "Minos cannot check the answer of %s to %s%s: %s"
              .formatted(
                  extra.get("node"),
                  op.f(),
                  op.key() == null ? "" : " " + op.key(),
                  extra.get("error")));
    }
  }

  /**
   * What a read means that has found nothing. The models of sets, lists and counters take null for
   * an unknown result, so a store that had lost such an object would pass.
   */
  private static @Nullable Object ofAbsentKey(Op op) {
    return switch (op.f() + " " + StoreOperations.object(op)) {
      case "read set", "read list", "read rows" -> List.of();
      case "read counter" -> 0L;
      case "read bank", "read monotonic" -> Map.of();
      default -> null;
    };
  }

  /** Whether a long text is wrong in its result, so that its end cannot change the verdict. */
  private boolean mayShorten(Op op) {
    return StoreOperations.result(op).isRequired()
        && !StoreOperations.object(op).equals("id")
        && !hasSentLongText.get();
  }

  private static @Nullable Object shortenedIn(@Nullable Object value) {
    if (value instanceof List<?> elements) {
      return elements.stream().map(element -> shortenedIn(element)).toList();
    }
    if (value instanceof Map<?, ?> fields) {
      Map<String, @Nullable Object> copy = new TreeMap<>();
      fields.forEach((name, field) -> copy.put(String.valueOf(name), shortenedIn(field)));
      return copy;
    }
    return value instanceof String text ? shortened(text) : value;
  }

  private static String shortened(String text) {
    return text.length() <= TEXT_LENGTH_MAX
        ? text
        : text.substring(0, KEPT_LENGTH) + "... (" + text.length() + " characters)";
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    client.prepare(read, ready);
  }

  @Override
  public void close() {
    closed = true;
    client.close();
  }
}
