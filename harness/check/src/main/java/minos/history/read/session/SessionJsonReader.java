package minos.history.read.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import minos.history.JsonValueNormalizer;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Reads the histories of dbcop, a checker of transaction isolation: an array for each session, with
 * transactions such as {@code {"events": [{"Write": {"variable": 0, "version": 1}}, ["r", 0,
 * null]], "committed": true}}.
 */
public final class SessionJsonReader {
  private final SessionHistoryBuilder transactions;
  private long sessionId;

  public SessionJsonReader(SessionHistoryBuilder transactions) {
    this.transactions = transactions;
  }

  /** Adds the transactions of the next session. */
  public void add(@Nullable Object recorded) {
    if (!(recorded instanceof List<?> session)) {
      throw unexpected(recorded);
    }
    for (Object element : session) {
      if (!(element instanceof Map<?, ?> transaction)
          || !(transaction.get("events") instanceof List<?> events)) {
        throw unexpected(element);
      }
      List<List<@Nullable Object>> steps = new ArrayList<>();
      events.forEach(event -> steps.add(step(JsonValueNormalizer.canonical(event))));
      boolean isAborted = Boolean.FALSE.equals(transaction.get("committed"));
      transactions.add(this.sessionId, steps, /* isCommitted= */ !isAborted);
    }
    this.sessionId++;
  }

  private static List<@Nullable Object> step(@Nullable Object event) {
    if (event instanceof List<?> parts && parts.size() == 3) {
      return new ArrayList<>(parts);
    }
    if (event instanceof Map<?, ?> map && map.size() == 1) {
      Object kind = map.keySet().iterator().next();
      if (map.get(kind) instanceof Map<?, ?> access
          && ("Read".equals(kind) || "Write".equals(kind))) {
        return Arrays.asList(
            "Read".equals(kind) ? "r" : "w", access.get("variable"), access.get("version"));
      }
    }
    throw unexpected(event);
  }

  private static IllegalArgumentException unexpected(@Nullable Object found) {
    return new IllegalArgumentException(
        "found %s, expected sessions of transactions, each with its \"events\""
            .formatted(TextExcerpt.ofJson(found)));
  }
}
