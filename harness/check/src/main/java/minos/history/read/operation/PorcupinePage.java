package minos.history.read.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations in porcupine's HTML visualization. The page embeds JSON with each
 * operation's times and description, grouped by partition: an independently checked part of the
 * history, usually one key.
 */
public final class PorcupinePage {
  /** Matches {@code const data =} if a JSON array or object follows. */
  private static final Pattern DATA = Pattern.compile("const\\s+data\\s*=\\s*(?=[\\[{])");

  private PorcupinePage() {}

  /** The offset of the JSON in a page; empty if the page is not porcupine's. */
  public static OptionalInt dataStart(String page) {
    Matcher data = DATA.matcher(page);
    return data.find() ? OptionalInt.of(data.end()) : OptionalInt.empty();
  }

  /**
   * Converts the data of a page to records with the fields of porcupine's {@code Operation}.
   *
   * @param toStandardName translates the recorder's name of an operation
   * @throws IllegalArgumentException if the data or a description has an unexpected form
   */
  public static List<Map<String, @Nullable Object>> records(
      @Nullable Object data, UnaryOperator<String> toStandardName) {
    // Before porcupine 1.0, the data was just the partition list.
    List<?> partitions = requireList(data instanceof Map<?, ?> map ? map.get("Partitions") : data);
    List<Map<String, @Nullable Object>> records = new ArrayList<>();
    for (int partition = 0; partition < partitions.size(); partition++) {
      for (Object operation : requireList(requireField(partitions.get(partition), "History"))) {
        Map<String, @Nullable Object> record =
            OperationDescription.parse(
                String.valueOf(requireField(operation, "Description")),
                /* defaultKey= */ partitions.size() == 1 ? null : partition,
                toStandardName);
        record.put("ClientId", requireField(operation, "ClientId"));
        record.put("Call", requireField(operation, "Start"));
        record.put("Return", requireField(operation, "End"));
        records.add(record);
      }
    }
    return records;
  }

  private static Object requireField(@Nullable Object object, String name) {
    Object value = object instanceof Map<?, ?> map ? map.get(name) : null;
    if (value != null) {
      return value;
    }
    throw new IllegalArgumentException("the data of the page lack the field " + name);
  }

  private static List<?> requireList(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list;
    }
    throw new IllegalArgumentException("the data of the page have no partitions with operations");
  }
}
