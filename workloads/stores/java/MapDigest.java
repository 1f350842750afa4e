import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** A short text by which replicas of a map are compared. */
final class MapDigest {
  private MapDigest() {}

  static String of(Map<?, ?> values) {
    // Sorted, since the order of a hash table depends on its history.
    byte[] content = new TreeMap<>(values).toString().getBytes(StandardCharsets.UTF_8);
    return "keys=" + values.size() + " digest=" + UUID.nameUUIDFromBytes(content);
  }
}
