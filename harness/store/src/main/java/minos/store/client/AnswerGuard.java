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
 * Wraps a client, and ends the run if the client cannot parse an answer, since that answer may hide
 * a violation. Also keeps long strings out of the history.
 */
public final class AnswerGuard implements Client {
  private static final int STRING_LENGTH_MAX = 1_000;
  private static final int KEPT_LENGTH = 100;

  private final Client client;

  /**
   * Whether any client of the run has sent a long string, which a read may then legitimately
   * return.
   */
  private final AtomicBoolean hasSentLongString;

  private boolean closed;

  private AnswerGuard(Client client, AtomicBoolean hasSentLongString) {
    this.client = client;
    this.hasSentLongString = hasSentLongString;
  }

  /** Returns a function that wraps each client of one run in a guard. */
  public static UnaryOperator<Client> wrapperForRun() {
    AtomicBoolean hasSentLongString = new AtomicBoolean();
    return client -> new AnswerGuard(client, hasSentLongString);
  }

  @Override
  public void invoke(Op op, Consumer<Completion> done) {
    if (op.extra().containsKey(BALLAST) || op.f().equals(STATE)) {
      // Background writes (ballast) and state queries are not recorded in the history.
      client.invoke(op, done);
      return;
    }
    boolean containsLongString = !Objects.equals(op.value(), shortenStrings(op.value()));
    if (containsLongString) {
      hasSentLongString.set(true);
    }
    client.invoke(op, completion -> complete(op, completion, done));
  }

  private void complete(Op op, Completion completion, Consumer<Completion> done) {
    Map<String, Object> extra = new TreeMap<>(completion.extra());
    boolean isUnreadable = extra.remove(UnreadableAnswerException.MARKER_FIELD) != null;
    if (isSetForCounter(op, completion)) {
      isUnreadable = true;
      extra.put("error", "a list, but a counter has a number; for a set, give --workload set");
    }
    // Do not throw after close: more unreadable answers would interrupt fault healing.
    boolean endsRun = isUnreadable && !closed;
    extra.computeIfPresent("error", (name, error) -> shortened(error.toString()));
    Object result =
        (completion.type() == Op.Type.OK && completion.value() == null)
                || extra.containsKey(Op.MAYBE_ABSENT)
            ? absentKeyValue(op)
            : completion.value();
    Object value = mayShorten(op) ? shortenStrings(result) : result;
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

  /** A description has 'read' and 'add' for either, and the default is the counter. */
  private static boolean isSetForCounter(Op op, Completion completion) {
    return op.f().equals("read")
        && StoreOperations.objectKind(op).equals("counter")
        && String.valueOf(completion.value()).startsWith("[");
  }

  /**
   * What to record if a read finds that its key does not exist: an empty collection or zero. The
   * models of these objects treat null as an unknown result, so with null, a lost object would go
   * undetected.
   */
  private static @Nullable Object absentKeyValue(Op op) {
    return switch (op.f() + " " + StoreOperations.objectKind(op)) {
      case "read set", "read list", "read rows" -> List.of();
      case "read counter" -> 0L;
      case "read bank", "read monotonic" -> Map.of();
      default -> null;
    };
  }

  /**
   * Whether long strings in the result can be shortened without changing the verdict. If no client
   * has written a long string, such a result is wrong either way. Generated ids and free-form
   * results may rightly be long.
   */
  private boolean mayShorten(Op op) {
    return StoreOperations.resultKind(op).isRequired()
        && !StoreOperations.objectKind(op).equals("id")
        && !hasSentLongString.get();
  }

  private static @Nullable Object shortenStrings(@Nullable Object value) {
    if (value instanceof List<?> elements) {
      return elements.stream().map(element -> shortenStrings(element)).toList();
    }
    if (value instanceof Map<?, ?> fields) {
      Map<String, @Nullable Object> copy = new TreeMap<>();
      fields.forEach((name, field) -> copy.put(String.valueOf(name), shortenStrings(field)));
      return copy;
    }
    return value instanceof String text ? shortened(text) : value;
  }

  private static String shortened(String text) {
    return text.length() <= STRING_LENGTH_MAX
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
