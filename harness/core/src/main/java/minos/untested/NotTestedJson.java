package minos.untested;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/** Reads and writes the {@code notTested} field in run and suite files. */
public final class NotTestedJson {
  private static final String FIELD = "notTested";

  private NotTestedJson() {}

  public static void write(List<NotTested> entries, ObjectNode parent) {
    ArrayNode array = parent.putArray(FIELD);
    for (NotTested entry : entries) {
      array
          .addObject()
          .put("kind", entry.kind().name().toLowerCase(Locale.ROOT))
          .put("importance", entry.importance().name().toLowerCase(Locale.ROOT))
          .put("what", entry.subject())
          .put("reason", entry.reason())
          .put("remedy", entry.remedy());
    }
  }

  /** Reads the entries; a file of an earlier version has none. */
  public static List<NotTested> read(JsonNode parent) {
    return parent
        .path(FIELD)
        .valueStream()
        .map(node ->
            new NotTested(
                NotTested.Kind.valueOf(node.path("kind").asText().toUpperCase(Locale.ROOT)),
                NotTested.Importance.valueOf(
                    node.path("importance").asText().toUpperCase(Locale.ROOT)),
                node.path("what").asText(),
                node.path("reason").asText(),
                node.path("remedy").asText()))
        .toList();
  }
}
