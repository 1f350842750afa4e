package minos.check.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * Builds a history from text, one event a line: {@code 0 add 1} invokes; {@code 0 ok}, {@code 0 ok
 * [1, 2]}, {@code 0 fail} and {@code 0 info} complete. A missing value is that of the invocation.
 */
final class HistoryScript {
  private static final ObjectMapper JSON = new ObjectMapper();

  private HistoryScript() {}

  static History history(String... lines) {
    List<Op> ops = new ArrayList<>();
    Map<Integer, Op> open = new HashMap<>();
    for (String line : lines) {
      String[] words = line.split(" ", 3);
      int process = Integer.parseInt(words[0]);
      boolean ends = List.of("ok", "fail", "info").contains(words[1]);
      Op begun = ends ? Objects.requireNonNull(open.remove(process)) : null;
      Object value = words.length == 3 ? value(words[2]) : begun == null ? null : begun.value();
      Map<String, Object> extra = Map.of();
      if (ends && value instanceof Map<?, ?> fields && fields.containsKey("extra")) {
        extra =
            Map.of(String.valueOf(fields.get("extra")), Objects.requireNonNull(fields.get("is")));
        value = null;
      }
      Op op =
          new Op(
              ops.size(),
              ops.size(),
              process,
              ends ? Op.Type.valueOf(words[1].toUpperCase(Locale.ROOT)) : Op.Type.INVOKE,
              begun == null ? words[1] : begun.f(),
              null,
              value,
              extra);
      if (!ends) {
        open.put(process, op);
      }
      ops.add(op);
    }
    return new History(ops);
  }

  private static @Nullable Object value(String json) {
    try {
      return JSON.readValue(json, Object.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(json, e);
    }
  }
}
